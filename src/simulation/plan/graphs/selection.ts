/**
 * Selections of nodes, for the source and for faults: `class=home`, `region=east-us+west-europe`, `name=ann+bob`, or with
 * `!=` all the others.
 */
import { inputError, quoted } from '../../../base/errors/index.ts';
import { isNumeric } from '../../../graph/formats/numeric-attributes.ts';
import { type GraphSource, labelOf } from '../../../graph/index.ts';
import {
  attributeTexts,
  findAttribute,
  listAttributes,
} from '../../../graph/node-data/attributes.ts';
import { nodeNamesOf } from '../../../graph/node-names.ts';
import { parseSelection } from '../../../model/faults/selection.ts';
import { createRegionSearch, regionKey } from '../../../model/time/regions.ts';
import { REGION } from '../latency/regions.ts';
import { oncePerSource } from './per-source.ts';

/** A graph, with what its latencies add to the attributes of its nodes. */
export interface Selectable extends GraphSource {
  /** If the latency is by regions: their names, and the region of each node, also where no attribute gives it. */
  readonly placement?: { readonly names: readonly string[]; readonly regionOf: Uint32Array };
}

/** Finds nodes by their names. The lookup of a graph builds its index once. */
export const namesOf = oncePerSource(nodeNamesOf);

/** Returns the attribute that a selection reads; undefined if it goes by name, or if the graph lacks the attribute. */
export function selectedAttribute(source: GraphSource, selection: string): string | undefined {
  const { attribute } = parseSelection(selection)!;
  if (attribute === 'name') return undefined;
  if (source.attributes?.has(attribute) || source.numericAttributes?.has(attribute))
    return attribute;
  return findAttribute(source, { test: (name) => name.toLowerCase() === attribute.toLowerCase() });
}

/**
 * Returns the selected nodes in ascending order.
 *
 * @param field the path of the selection in the spec, such as faults.crash.where
 * @throws GossipError `input` if no node has the attribute or one of the values, or if none is selected
 */
export function selectNodes(source: Selectable, selection: string, field: string): number[] {
  const refuse = (problem: string) =>
    inputError(`${field}: ${problem}`, { field: `spec.${field}` });
  const { attribute, values, isNegated } = parseSelection(selection)!;
  const find =
    attribute === 'name' ? nameSearch(source) : attributeSearch(source, selection, refuse);
  const isMatched = new Uint8Array(source.graph.nodeCount);
  for (const value of splitValues(values, find.nodes)) {
    const nodes = find.nodes(value);
    if (nodes.length === 0) throw refuse(find.problem(value));
    for (const node of nodes) isMatched[node] = 1;
  }
  const selected = [...isMatched.keys()].filter((node) => (isMatched[node] === 0) === isNegated);
  if (selected.length > 0) return selected;
  throw refuse(`${selection} selects no node of the graph ${source.name}: exclude fewer`);
}

/** Returns a selection by name with the labels of its nodes, which are all that stored graphs have; any other as it is. */
export function withSelectedLabels(source: GraphSource, selection: string, field: string): string {
  const { attribute, values, isNegated } = parseSelection(selection)!;
  if (attribute !== 'name') return selection;
  const labels = selectNodes(source, `name=${values}`, field).map((node) =>
    labelOf(source.graph, node),
  );
  return `name${isNegated ? '!=' : '='}${labels.join('+')}`;
}

/** Finds the nodes that have a value. */
interface Search {
  nodes(value: string): readonly number[];
  /** Says why a value has none, and what to write. */
  problem(value: string): string;
}

function nameSearch(source: GraphSource): Search {
  const { find, problemOf } = namesOf(source);
  return { nodes: find, problem: (name) => `${quoted(name)} ${problemOf(name)}` };
}

function attributeSearch(
  source: Selectable,
  selection: string,
  refuse: (problem: string) => Error,
): Search {
  const { attribute } = parseSelection(selection)!;
  const { placement } = source;
  const isRegion = REGION.test(attribute);
  const name = selectedAttribute(source, selection);
  const texts =
    isRegion && placement
      ? Array.from(placement.regionOf, (region) => placement.names[region])
      : name && attributeTexts(source, name);
  if (!texts) {
    const fix = isRegion ? 'use --latency regions, or add it' : 'add it';
    throw refuse(
      `the nodes have no attribute ${quoted(attribute)}: ${listAttributes(source, false)}. To select by it, ${fix} with --node-table FILE; to select by name, write name=A+B`,
    );
  }
  const keyOf: (text: string) => unknown = !isRegion
    ? storedValue
    : placement
      ? createRegionSearch(placement.names)
      : regionKey;
  const byText = Map.groupBy(texts.keys(), (node) => texts[node]);
  const byKey = Map.groupBy(byText.keys(), keyOf);
  const known = [...byText.keys()].filter(Boolean);
  return {
    nodes(value) {
      const alike = byKey.get(keyOf(value)) ?? [];
      if (isRegion || alike.length < 2) return alike.flatMap((text) => byText.get(text)!);
      // The versions 1.1 and 1.10 are one number in a stored graph, but a node table keeps its texts.
      if (alike.includes(value) && source.nodeTable?.columns.includes(name!))
        return byText.get(value)!;
      throw refuse(
        `${quoted(value)} may mean ${alike.map(quoted).join(' or ')}: give the nodes their ${attribute} with --node-table FILE, and write it as there`,
      );
    },
    problem: (value) =>
      `no node of the graph ${source.name} has the ${attribute} ${quoted(value)}: choose from ${known.slice(0, 20).map(quoted).join(', ')}${known.length > 20 ? ' …' : ''}`,
  };
}

/** Returns a value as a stored graph would have it, so that it selects the same nodes there. */
function storedValue(text: string): string {
  return isNumeric(text) ? String(Number(text)) : text.trim().replaceAll(',', ';');
}

/** Maximum number of pieces between plus signs in one value. */
const MAX_PIECES = 4;

/** Splits a+b at its plus signs, except at those within a value that some node has, such as "Townsville,+Australia". */
function splitValues(text: string, nodesWith: Search['nodes']): string[] {
  const pieces = text.split('+');
  const values: string[] = [];
  for (let start = 0, end = 0; start < pieces.length; start = end) {
    end = Math.min(pieces.length, start + MAX_PIECES);
    while (end > start + 1 && nodesWith(pieces.slice(start, end).join('+')).length === 0) end--;
    values.push(pieces.slice(start, end).join('+'));
  }
  return values;
}
