/** Resolves the nodes that a Simulation refers to by name: its sources, and the nodes affected by its faults. */

import {
  fieldError,
  inputError,
  type Message,
  msg,
  type Place,
  setting,
} from '../../base/errors/index.ts';
import { excerpt } from '../../base/text/index.ts';
import { type GraphSource, labelOf } from '../../graph/index.ts';
import { changeFaults, type FaultOf, type ListedFault } from '../model/faults/fault-list.ts';
import { MAX_SELECTION_LENGTH, parseSelection } from '../model/faults/selection.ts';
import { MAX_SOURCE_LENGTH, type SimulationSpec } from '../model/settings.ts';
import type { SimulationSource } from '../requests/simulation.ts';
import { graphError } from './graph-error.ts';
import { getNameLookup, withSelectedLabels } from './selection.ts';
import { commonNodeTable } from './with-node-table.ts';

/** The maximum number of nodes listed in a notice. */
const MAX_SHOWN = 5;

/**
 * Resolves a node id or name to a node index.
 *
 * @param field the path of the name in the spec, such as faults.crash.nodes
 * @param place where the spec comes from
 * @throws GossipError `input` if the name matches no node, or more than one
 */
export function namedNode(
  source: GraphSource,
  text: string,
  field: string,
  place?: Place | string,
): number {
  const names = getNameLookup(source);
  const nodes = names.find(text);
  if (nodes.length === 1) return nodes[0];
  const problem = `${excerpt(text) || '""'} ${names.findProblem(text)}`;
  if (field !== 'source') throw fieldError(field, problem, place);
  const keywords =
    nodes.length === 0
      ? '. Use node ids or names, a selection (such as class=home), or one of the keywords "random" and "max-degree"'
      : '';
  throw graphError(source.file, msg`${setting('source')} ${problem}${keywords}`, {
    field: 'spec.source',
  });
}

/**
 * Returns the named nodes at which a Simulation starts its rumor. The result is empty unless the spec has `start:
 * source`. It is also empty if the `source` setting is `random`, `max-degree` or a selection.
 *
 * @throws GossipError `input` if a name matches no node, or more than one
 */
export function namedSources(source: GraphSource, spec: SimulationSpec): number[] {
  return [...new Set(sourceTexts(source, spec).map((text) => namedNode(source, text, 'source')))];
}

/**
 * Returns a Simulation's `source` setting if it is a node selection such as class=home, and undefined otherwise. A
 * string that is also the name of a node does not count as a selection.
 */
export function sourceSelection(source: GraphSource, spec: SimulationSpec): string | undefined {
  const text = String(spec.source);
  if (spec.start !== 'source' || parseSelection(text) === null || parseJsonList(text) !== null)
    return undefined;
  const { split, find } = getNameLookup(source);
  return split(text).every((name) => find(name).length > 0) ? undefined : text;
}

/** Lists the node selections of a fault, each with the name of its field. */
export function faultSelections({ fault }: ListedFault): [field: string, selection: string][] {
  return Object.entries(fault).filter(
    (entry): entry is [string, string] =>
      ['where', 'peers'].includes(entry[0]) && entry[1] !== undefined && entry[1] !== 'all',
  );
}

function sourceTexts(source: GraphSource, spec: SimulationSpec): readonly string[] {
  const text = String(spec.source ?? 'random');
  if (spec.start !== 'source' || text === 'random' || text === 'max-degree') return [];
  if (sourceSelection(source, spec) !== undefined) return [];
  const names = getNameLookup(source);
  const texts =
    (text[0] === '[' && names.find(text).length === 0 && parseJsonList(text)) || names.split(text);
  return texts.length === 0 ? [text] : texts;
}

/** Parses a JSON list, which is how the schema encodes a list of sources. Returns null for any other string. */
function parseJsonList(text: string): string[] | null {
  try {
    const items: unknown[] = JSON.parse(text);
    return items.some((item) => typeof item === 'object') ? null : items.map(String);
  } catch {
    return null;
  }
}

/**
 * Rewrites a spec so that it refers to nodes by their labels (their ids in the graph) instead of by alternative names.
 * Returns the new spec, and a notice for each field in which names were replaced.
 *
 * Stored graphs and Graph resources have only labels. Also, a simulation's id must not depend on which names the user
 * chose.
 *
 * @throws GossipError `input` if a name matches no node or more than one, or resolves to different labels in different
 * graphs
 */
export function withNodeLabels({ spec, place }: SimulationSource, graphs: readonly GraphSource[]) {
  const notices: Message[] = [];

  function resolveLabels(
    field: string,
    getNames: (source: GraphSource) => readonly string[],
  ): string[] {
    const all = graphs.map((source) =>
      getNames(source).map((text) => labelOf(source.graph, namedNode(source, text, field, place))),
    );
    const [labels] = all;
    const other = all.findIndex((graphLabels) => graphLabels.join('\n') !== labels.join('\n'));
    if (other >= 0) {
      const [here, there] = [0, other].map(
        (at) => `${excerpt(all[at].join())} in ${graphs[at].name}`,
      );
      throw inputError(
        msg`${setting(field)} refers to ${here}, but to ${there}. A simulation must use the same node ids on all its graphs: simulate each graph separately`,
        { place, field: `spec.${field}` },
      );
    }
    const renamed = getNames(graphs[0]).flatMap((text, at) =>
      text === labels[at] ? [] : `${excerpt(text)} is the node ${labels[at]}`,
    );
    const more = renamed.length > MAX_SHOWN ? ' …' : '';
    if (renamed.length > 0)
      notices.push(msg`${setting(field)}: ${renamed.slice(0, MAX_SHOWN).join(', ')}${more}`);
    return labels;
  }

  if (graphs.length === 0) return { spec, notices };
  const nodeTable = commonNodeTable(graphs);
  const labeled = { ...spec, ...(nodeTable && { nodeTable }) };
  const sources = [
    ...new Set(resolveLabels('source', (source) => sourceTexts(source, spec))),
  ].sort();
  if (sources.length > 0 && (sources.length > 1 || sources[0] !== String(spec.source))) {
    // A comma-separated list of labels could be misread as a single label or as a keyword. If the list is ambiguous in
    // this way, use a JSON list instead.
    const isClear = (graph: GraphSource) =>
      sourceTexts(graph, { ...spec, source: sources.join() }).join('\n') === sources.join('\n');
    labeled.source = graphs.every(isClear) ? sources.join() : JSON.stringify(sources);
    if (labeled.source.length > MAX_SOURCE_LENGTH) {
      throw inputError(
        `the ids of the source nodes have more than ${MAX_SOURCE_LENGTH} characters in total: list fewer nodes`,
        { place, field: 'spec.source' },
      );
    }
  }
  labeled.faults = changeFaults(spec.faults, ({ fault, path }) => {
    const { nodes, contact } = fault as Partial<FaultOf<'join'>>;
    return {
      ...(nodes && { nodes: resolveLabels(`${path}.nodes`, () => nodes) }),
      ...(contact !== undefined && {
        contact: resolveLabels(`${path}.contact`, () => [contact])[0],
      }),
    };
  });
  // With the `nodes` setting, the graph and its node names can be regenerated from the spec. Selections such as
  // name=ann+bob therefore need not be rewritten.
  return {
    spec: spec.nodes === undefined ? withSelectionLabels(labeled, graphs, place) : labeled,
    notices,
  };
}

/** Rewrites each selection of the form name=ann+bob in a spec so that it lists node labels instead of names. */
function withSelectionLabels(
  spec: SimulationSpec,
  graphs: readonly GraphSource[],
  place: Place | string,
): SimulationSpec {
  function relabel(selection: string, field: string): string {
    const [text, ...others] = new Set(
      graphs.map((graph) => withSelectedLabels(graph, selection, field)),
    );
    if (others.length === 0 && text.length <= MAX_SELECTION_LENGTH) return text;
    const problem =
      others.length > 0
        ? 'names nodes whose ids differ between the graphs: simulate each graph separately'
        : `names nodes whose ids have more than ${MAX_SELECTION_LENGTH} characters in total: select the nodes by an attribute instead`;
    throw fieldError(field, `${excerpt(selection)} ${problem}`, place);
  }
  const source = sourceSelection(graphs[0], spec);
  const labeled = { ...spec, ...(source && { source: relabel(source, 'source') }) };
  const faults = changeFaults(spec.faults, (listed) =>
    Object.fromEntries(
      faultSelections(listed).map(([field, text]) => [
        field,
        relabel(text, `${listed.path}.${field}`),
      ]),
    ),
  );
  return { ...labeled, faults };
}
