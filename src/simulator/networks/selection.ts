/**
 * Evaluates node selections for sources and faults, such as `class=home`, `region=east-us+west-europe` and
 * `name=ann+bob`. With `!=` in place of `=`, a selection contains the nodes that do not match.
 */
import { fieldError, type Message, msg, setting } from '../../base/errors/index.ts';
import { quoted } from '../../base/text/index.ts';
import { isNumeric } from '../../graph/formats/numeric-attributes.ts';
import { type GraphSource, labelOf } from '../../graph/index.ts';
import { attributeTexts, findAttribute, listAttributes } from '../../graph/node-data/attributes.ts';
import { createNodeNames } from '../../graph/node-names.ts';
import { parseSelection } from '../model/faults/selection.ts';
import { createRegionSearch, regionKey } from '../model/time/regions.ts';
import { REGION } from './latency/regions.ts';
import { oncePerSource } from './per-source.ts';

/** A graph, plus the node information that its latency model adds. */
export interface Selectable extends GraphSource {
  /**
   * The region names and each node's region index. Present only if latencies come from a table of regions. Every node
   * has a region index here, even a node without a region attribute.
   */
  readonly placement?: { readonly names: readonly string[]; readonly regionOf: Uint32Array };
}

/** Returns a graph's lookup for finding nodes by name. The index is built once per graph. */
export const getNameLookup = oncePerSource(createNodeNames);

/**
 * Returns the attribute that a selection reads. Returns undefined if the selection is by name, or if the graph lacks
 * the attribute.
 */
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
 * @throws GossipError `input` if no node has the attribute, if a listed value matches no node, or if no node is
 * selected
 */
export function selectNodes(source: Selectable, selection: string, field: string): number[] {
  const createError = (problem: Message) => fieldError(field, problem);
  const { attribute, values, isNegated } = parseSelection(selection)!;
  const find =
    attribute === 'name' ? nameSearch(source) : attributeSearch(source, selection, createError);
  const isMatched = new Uint8Array(source.graph.nodeCount);
  for (const value of splitValues(values, find.nodes)) {
    const nodes = find.nodes(value);
    if (nodes.length === 0) throw createError(find.problem(value));
    for (const node of nodes) isMatched[node] = 1;
  }
  const selected = [...isMatched.keys()].filter((node) => (isMatched[node] === 0) === isNegated);
  if (selected.length > 0) return selected;
  throw createError(
    `${selection} selects no node of the graph ${source.name}: exclude fewer values`,
  );
}

/**
 * Rewrites a selection such as name=ann+bob so that it lists node labels, because a stored graph identifies its nodes
 * only by label. A selection by attribute is returned unchanged.
 */
export function withSelectedLabels(source: GraphSource, selection: string, field: string): string {
  const { attribute, values, isNegated } = parseSelection(selection)!;
  if (attribute !== 'name') return selection;
  const labels = selectNodes(source, `name=${values}`, field).map((node) =>
    labelOf(source.graph, node),
  );
  return `name${isNegated ? '!=' : '='}${labels.join('+')}`;
}

/** Finds the nodes that have a given attribute value or name. */
interface Search {
  nodes(value: string): readonly number[];
  /** Explains why no node matches a value, and suggests what to write instead. */
  problem(value: string): string;
}

function nameSearch(source: GraphSource): Search {
  const { find, findProblem } = getNameLookup(source);
  return { nodes: find, problem: (name) => `${quoted(name)} ${findProblem(name)}` };
}

function attributeSearch(
  source: Selectable,
  selection: string,
  createError: (problem: Message) => Error,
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
    const fix = isRegion ? msg`use ${setting({ latency: 'regions' })}, or add it` : 'add it';
    throw createError(
      msg`the nodes have no attribute ${quoted(attribute)}: ${listAttributes(source, false)}. To select by this attribute, ${fix} with ${setting('nodeTable')}; to select by name, write name=A+B`,
    );
  }
  const toKey: (text: string) => unknown = !isRegion
    ? storedValue
    : placement
      ? createRegionSearch(placement.names)
      : regionKey;
  const byText = Map.groupBy(texts.keys(), (node) => texts[node]);
  const byKey = Map.groupBy(byText.keys(), toKey);
  const known = [...byText.keys()].filter(Boolean);
  return {
    nodes(value) {
      const candidates = byKey.get(toKey(value)) ?? [];
      if (isRegion || candidates.length < 2) return candidates.flatMap((text) => byText.get(text)!);
      // Several values match. For example, the versions 1.1 and 1.10 become the same number in a stored graph. They can
      // be told apart only if they come from a node table, which preserves the original strings.
      if (candidates.includes(value) && source.nodeTable?.columns.includes(name!))
        return byText.get(value)!;
      throw createError(
        msg`${quoted(value)} may mean ${candidates.map(quoted).join(' or ')}: provide the attribute ${attribute} in a table with ${setting('nodeTable')}, and write the value exactly as in that table`,
      );
    },
    problem: (value) =>
      `no node of the graph ${source.name} has the value ${quoted(value)} for the attribute ${attribute}: choose from ${known.slice(0, 20).map(quoted).join(', ')}${known.length > 20 ? ' …' : ''}`,
  };
}

/**
 * Normalizes an attribute value to the form that it has in a stored graph. A selection then matches the same nodes in
 * the original graph and in the stored copy.
 */
function storedValue(text: string): string {
  return isNumeric(text) ? String(Number(text)) : text.trim().replaceAll(',', ';');
}

/** The maximum number of `+`-separated pieces that a single value can span. */
const MAX_PIECES = 4;

/**
 * Splits a list such as a+b at its plus signs. A plus sign is kept if it belongs to an existing attribute value or node
 * name, as in "Townsville,+Australia".
 */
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
