import { inputError, type Message, msg, setting } from '../../base/errors/index.ts';
import { excerpt } from '../../base/text/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import { type CompletedGraph, listAttributes } from '../../graph/node-data/attributes.ts';
import { MAX_START_VALUE, withValueAttribute } from '../../graph/node-data/values.ts';
import { RESOURCE_FORMAT } from '../../graph/source.ts';
import type { Start } from '../model/index.ts';
import type { SimulationSpec } from '../model/settings.ts';
import { graphError } from './graph-error.ts';
import { namedSources, sourceSelection } from './named-nodes.ts';
import { oncePerSource } from './per-source.ts';
import { type Selectable, selectNodes } from './selection.ts';

const parseValuesOnce = oncePerSource((source) => parseValues(source, source.valueList!));
const readValues = oncePerSource((source): CompletedGraph => {
  const names = [...(source.numericAttributes?.keys() ?? [])];
  const attribute = names.includes('value') ? 'value' : names.find((name) => /^value$/i.test(name));
  return withValueAttribute(source, attribute ?? 'value') ?? { source, notices: [] };
});

/**
 * Adds start values from the node attribute `value` if the spec has `start: values` and the graph has no `valueList`.
 *
 * @throws GossipError `input` if a node has no numeric value
 */
export function withStartValues(source: GraphSource, spec: SimulationSpec): CompletedGraph {
  const isRead = spec.start === 'values' && source.valueList === null;
  return isRead ? readValues(source) : { source, notices: [] };
}

/** Maximum number of characters that start values may take in a manifest: half of the manifest's size limit. */
const MAX_STORED_VALUES_LENGTH = 2 ** 25;

/**
 * Returns a graph's start values for the manifest, separated by spaces. The manifest stores only values that came from
 * a table or a node attribute, because the graph's file already contains any other values. Returns undefined if there
 * are no such values, or if the list is too long.
 *
 * @param graphs the number of graphs in the manifest
 */
export function storedValues({ hasAddedValues, valueList }: GraphSource, graphs: number) {
  const isStored = hasAddedValues && valueList!.length * graphs <= MAX_STORED_VALUES_LENGTH;
  return isStored ? valueList!.replaceAll(',', ' ') : undefined;
}

function resolveStartKind({ valueList }: GraphSource, spec: SimulationSpec): Start['kind'] {
  const random = spec.randomInitialization ?? valueList === null;
  return spec.start ?? (random ? 'random' : valueList === null ? 'numbers' : 'values');
}

/** Whether the start values or the sources on a graph are random, so that `redraw` has an effect. */
export function hasRandomStart(source: GraphSource, spec: SimulationSpec): boolean {
  // In a timed spec that is not planned yet, sources imply the start.
  const hasSource = (spec.source ?? spec.sources) !== undefined;
  const kind = spec.start ?? (hasSource ? 'source' : resolveStartKind(source, spec));
  return kind === 'random' || (kind === 'source' && (spec.source ?? 'random') === 'random');
}

/**
 * Determines the start values of a graph's nodes. `start` takes precedence over `valueList` and `randomInitialization`,
 * the fields of the original Python implementation. Adds a warning for each field that is ignored.
 *
 * @throws GossipError `input` if the spec does not match the graph
 */
export function resolveStart(source: Selectable, spec: SimulationSpec, warnings: Message[]): Start {
  const { graph, valueList, file, name } = source;
  const kind = resolveStartKind(source, spec);
  if (spec.source !== undefined && kind !== 'source') {
    throw inputError(
      msg`${setting('source')} is set to ${spec.source}, but ${setting('start')} is "${kind}": add ${setting({ start: 'source' })}`,
      { field: 'spec.source' },
    );
  }
  // An explicit `start` overrides the `valueList` on purpose, so it needs no warning.
  if (valueList !== null && kind !== 'values' && spec.start === undefined) {
    warnings.push(
      msg`${name}: its valueList is not used, since ${setting({ randomInitialization: true })} is set`,
    );
  }
  if (kind === 'values') {
    if (valueList !== null) return { kind, values: parseValuesOnce(source) };
    // Clusters have no option `values`, and it does not apply to generated graphs.
    const takesValues = source.read?.format !== RESOURCE_FORMAT && spec.nodes === undefined;
    const other = takesValues
      ? msg`, or take the values from elsewhere with ${setting('values')}`
      : '';
    throw graphError(
      file,
      msg`${setting('start')} is set to "values", but the graph ${name} has no valueList and no node attribute "value": add this attribute with ${setting('nodeTable')}${other}; ${listAttributes(source, true)}`,
      { field: 'spec.start' },
    );
  }
  if (kind !== 'source') return { kind };
  const { sources = 1 } = spec;
  if (sources > graph.nodeCount) {
    throw graphError(
      file,
      msg`${setting('sources')} is set to ${sources}, but the graph ${name} has only ${graph.nodeCount} nodes: choose fewer nodes`,
      { field: 'spec.sources' },
    );
  }
  const given = String(spec.source ?? 'random');
  const selection = sourceSelection(source, spec);
  const nodes =
    selection === undefined ? namedSources(source, spec) : selectNodes(source, selection, 'source');
  const count = Math.max(1, nodes.length);
  if (given !== 'random' && (spec.sources ?? count) !== count) {
    throw inputError(
      msg`${setting('source')} ${excerpt(given)} selects ${count === 1 ? 'one node' : `${count} nodes`}, but ${setting('sources')} is ${sources}: remove one of the two`,
      { field: 'spec.sources' },
    );
  }
  // If the selection has more nodes than there are items, draw the publishers at random. With round-robin order, only
  // the first nodes of the selection would ever publish.
  const isDrawn = selection !== undefined && count > (spec.items ?? Infinity);
  if (isDrawn && count > 1) return { kind, source: { nodes, isDrawn }, count };
  if (nodes.length > 1) return { kind, source: { nodes }, count };
  if (nodes.length === 1) return { kind, source: { node: nodes[0] } };
  if (sources > 1) return { kind, source: 'random', count: sources };
  if (spec.source !== undefined && graph.labels?.includes(given)) {
    warnings.push(
      `${name}: the source "${given}" is a keyword, so it does not select the node with this name`,
    );
  }
  return { kind, source: given === 'random' ? given : 'max-degree' };
}

function parseValues({ graph, file, name }: GraphSource, valueList: string): Float64Array {
  const texts = nodeTexts(valueList);
  if (texts.length !== graph.nodeCount) {
    throw graphError(
      file,
      `spec.valueList of the graph ${name} has ${texts.length} values, but there are ${graph.nodeCount} nodes: give one per node`,
    );
  }
  return Float64Array.from(texts, (text, index) => {
    const value = Number(text);
    if (text === '' || !Number.isFinite(value)) {
      throw graphError(
        file,
        `spec.valueList of the graph ${name}: value ${index + 1}, "${text.slice(0, 40)}", is not a number`,
      );
    }
    if (Math.abs(value) > MAX_START_VALUE) {
      throw graphError(
        file,
        `spec.valueList of the graph ${name}: value ${index + 1}, ${text.slice(0, 40)}, is too large: it must be at most ${MAX_START_VALUE}`,
      );
    }
    return value;
  });
}

/** Splits a comma-separated list that has one entry per node, such as "51,14,98". A trailing comma is allowed. */
export function nodeTexts(list: string): string[] {
  const texts = list.split(',').map((text) => text.trim());
  if (texts.at(-1) === '') texts.pop();
  return texts;
}
