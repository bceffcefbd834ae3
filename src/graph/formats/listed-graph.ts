import { inputError, type Place, placeText } from '../../base/errors/index.ts';
import { createGraphBuilder } from '../builder.ts';
import { createNodeAttributes, mayBeCommunity } from '../communities/attributes.ts';
import type { PairList } from '../pair-list.ts';
import type { GraphSource } from '../source.ts';
import { countUnused, fileSource, type Unused } from './file-source.ts';
import { checkLabel } from './label.ts';
import { createNumericAttributes, isNumeric } from './numeric-attributes.ts';

/** A node of a format that lists nodes and edges separately. */
export interface ListedNode {
  /** The id that edges refer to. */
  readonly id: string;
  /** The display name, if the file has one. */
  readonly label: string | undefined;
  /** Attributes that may be the node's community or are numbers, by name. */
  readonly attributes?: readonly (readonly [name: string, text: string])[];
  /** The position in the file, for messages. */
  readonly place: Place;
}

/**
 * Returns the attributes of a node that may be its community or are numbers. Counts those that cannot be its community as
 * unused, except for its id. A value that is missing, or a list such as overlapping communities, becomes an empty text.
 */
export function nodeAttributes(node: object, unused: Unused, id?: string): [string, string][] {
  const isFound = ([name, value]: [string, unknown]) =>
    mayBeCommunity(name) || (name !== id && isNumeric(value));
  const found = Object.entries(node).filter(isFound);
  countAttributes(unused, 'node', node, [id, ...Object.keys(node).filter(mayBeCommunity)]);
  return found.map(([name, value]) => [
    name,
    typeof (value ?? null) === 'object' ? '' : String(value),
  ]);
}

/** Counts the attributes of a node or an edge as unused, except for the `used` ones. */
export function countAttributes(
  unused: Unused,
  what: 'node' | 'edge',
  item: unknown,
  used: readonly (string | undefined)[] = [],
): void {
  for (const key of Object.keys(Object(item))) {
    if (!used.includes(key)) countUnused(unused, `${what} ${key}`);
  }
}

/**
 * Maps each node's id to its index.
 *
 * @throws GossipError if two nodes have the same id
 */
export function indexNodes(nodes: readonly ListedNode[]): Map<string, number> {
  const indices = new Map<string, number>();
  nodes.forEach(({ id, place }, index) => {
    if (indices.has(id))
      throw inputError(`duplicate node id ${JSON.stringify(id.slice(0, 60))}`, { place });
    indices.set(id, index);
  });
  return indices;
}

/**
 * Creates the source for listed nodes and their edges (pairs of indices). Nodes are named by their labels if these are
 * unique, otherwise by their ids. A warning explains why labels are not used.
 */
export function listedSource(
  file: string,
  nodes: readonly ListedNode[],
  edges: PairList,
  unused: Unused,
): GraphSource {
  const problem = labelProblem(nodes);
  const byLabel = problem === null && nodes.length > 0 && nodes[0].label !== undefined;
  const names = nodes.map(({ id, label, place }) =>
    checkLabel(byLabel ? String(label) : id, place),
  );
  const builder = createGraphBuilder();
  for (const name of names) builder.addNode(name);
  for (const chunk of edges.drain()) {
    for (let i = 0; i < chunk.length; i += 2) builder.addEdge(names[chunk[i]], names[chunk[i + 1]]);
  }
  const attributes = createNodeAttributes();
  const numeric = createNumericAttributes();
  nodes.forEach((node, index) => {
    for (const [name, text] of node.attributes ?? []) {
      if (mayBeCommunity(name)) attributes.add(names[index], name, text);
      numeric.add(index, name, text);
    }
  });
  const built = builder.build();
  const numbers = numeric.finish(built.graph, names);
  const source = fileSource(file, built, unused, attributes.found, numbers);
  if (problem === null) return source;
  return {
    ...source,
    warnings: [`${problem}. Nodes are named by their ids instead.`, ...source.warnings],
  };
}

/** Explains why labels cannot name the nodes. Returns null if they can, or if no node has a label. */
function labelProblem(nodes: readonly ListedNode[]): string | null {
  const known = new Set<string>();
  for (const { label, place } of nodes) {
    if ((label === undefined) !== (nodes[0].label === undefined)) {
      return `${placeText(place)}: some nodes have no label`;
    }
    if (label === undefined) continue;
    if (known.has(label))
      return `${placeText(place)}: several nodes have the label ${JSON.stringify(label.slice(0, 60))}`;
    known.add(label);
  }
  return null;
}
