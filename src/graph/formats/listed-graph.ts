import { inputError, type Place } from '../../base/errors/index.ts';
import { quoted } from '../../base/text/index.ts';
import { type Label, parseIntegerLabel } from '../builder.ts';
import type { Collector } from './collector.ts';
import { checkLabel } from './label.ts';
import { isNumeric } from './numeric-attributes.ts';
import { formatPosition } from './position-names.ts';

/** The attributes of a node or an edge. Only strings, numbers, booleans and a node's pair of coordinates count as values. */
export type Values = Iterable<readonly [name: string, value: unknown]>;

/** A node of a format that lists nodes and edges separately. */
export interface ListedNode {
  /** The id that edges refer to. */
  readonly id: string;
  /** The node's label. It becomes the node's name only if all nodes have distinct labels. */
  readonly label?: string | undefined;
  readonly values: Values;
  /** The position in the file, for messages. */
  readonly place: Place;
}

/** An edge between the ids of two listed nodes. */
export interface ListedEdge {
  readonly source: string;
  readonly target: string;
  readonly isArc: boolean;
  readonly values: Values;
  readonly place: Place;
}

/** Matches the names of attributes that only identify an edge, which are skipped. */
const IDS = /^(id|key|suid|channel_id)$/i;

/**
 * Passes nodes and edges to a collector. Nodes are named by their labels if the labels are unique, otherwise by their
 * ids.
 *
 * @returns the name of the format, followed by the reason if the nodes' labels could not be used as names
 * @throws GossipError `input` if two nodes have the same id, or an edge ends at a node that is not listed
 */
export function collectListed(
  into: Collector,
  format: string,
  nodes: readonly ListedNode[],
  edges: Iterable<ListedEdge>,
): string {
  const labels = new Set(nodes.map(({ label }) => label));
  const isByLabel = labels.size === nodes.length && !labels.has(undefined);
  const names = new Map<string, Label>();
  for (const { id, label, values, place } of nodes) {
    if (names.has(id)) throw inputError(`duplicate node id ${quoted(id)}`, { place });
    const name = checkLabel(isByLabel ? label! : id, place);
    // The collector handles numbers faster than numeric strings.
    const integer = parseIntegerLabel(name);
    names.set(id, integer < 0 ? name : integer);
    into.node(name);
    if (isByLabel) into.nodeAttribute(name, 'id', id);
    for (const [key, value] of values) into.nodeAttribute(name, key, formatValue(key, value));
  }

  const resolveEndpoint = (edge: ListedEdge, end: 'source' | 'target'): Label => {
    const name = names.get(edge[end]);
    if (name !== undefined) return name;
    throw inputError(`the ${end} of this edge is ${quoted(edge[end])}, but no node has this id`, {
      place: edge.place,
    });
  };
  for (const edge of edges) {
    into.edge(resolveEndpoint(edge, 'source'), resolveEndpoint(edge, 'target'), edge.isArc);
    for (const [name, value] of edge.values) {
      if (IDS.test(name)) continue;
      if (isNumeric(value)) into.edgeAttribute(name, Number(value));
      else if (typeof value === 'string') into.edgeDuration(name, value);
    }
  }
  if (isByLabel || nodes.every(({ label }) => label === undefined)) return format;
  return `${format}, nodes named by id because ${labels.has(undefined) ? 'some have no label' : 'labels repeat'}`;
}

function formatValue(name: string, value: unknown): string {
  if (Array.isArray(value)) return formatPosition(name, value) ?? '';
  return typeof (value ?? null) === 'object' ? '' : String(value);
}

/**
 * Sets the value of an attribute. If the attribute is set more than once, as happens in graphs that change over time,
 * its value becomes null.
 */
export function addValue(values: Map<string, unknown>, name: string, value: unknown): void {
  values.set(name, values.has(name) ? null : value);
}
