import { inputError, type Place } from '../../base/errors/index.ts';
import { formatCount, quoted } from '../../base/text/index.ts';
import { type Label, parseIntegerLabel } from '../builder.ts';
import type { Collector } from './collector.ts';
import { checkLabel } from './label.ts';
import { isNumeric } from './numeric-attributes.ts';
import { formatPosition } from './position-names.ts';
import { quotedList } from './tables/cells.ts';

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

/** An edge between the ids of two nodes. */
export interface ListedEdge {
  readonly source: string;
  readonly target: string;
  readonly isArc: boolean;
  /** Whether the file gives the ends as positions in its list of nodes. Another number is then an error, not a new node. */
  readonly isByPosition?: boolean;
  readonly values: Values;
  readonly place: Place;
}

/** Matches the names of attributes that only identify an edge, which are skipped. */
const IDS = /^(id|key|suid|channel_id)$/i;

/**
 * Passes nodes and edges to a collector. Nodes are named by their labels if the labels are unique, otherwise by their
 * ids. A repeated id, and an edge to a node that is not listed, get a warning.
 *
 * @returns the name of the format, followed by the reason if the nodes' labels could not be used as names
 * @throws GossipError `input` if the edges do not seem to refer to the nodes by their ids
 */
export function collectListed(
  into: Collector,
  format: string,
  listed: readonly ListedNode[],
  edges: Iterable<ListedEdge>,
): string {
  const nodes = dropRepeats(listed, into);
  const labels = new Set(nodes.map(({ label }) => label));
  const isByLabel = labels.size === nodes.length && !labels.has(undefined);
  const names = new Map<string, Label>();
  for (const { id, label, values, place } of nodes) {
    const name = checkLabel(isByLabel ? label! : id, place);
    // The collector handles numbers faster than numeric strings.
    const integer = parseIntegerLabel(name);
    names.set(id, integer < 0 ? name : integer);
    into.node(name);
    if (isByLabel) into.nodeAttribute(name, 'id', id);
    for (const [key, value] of values) into.nodeAttribute(name, key, formatValue(key, value));
  }

  const unlisted = new Map<string, Mention>();
  const ends: Ends = { count: 0, unlisted: 0, low: Infinity, high: -1, hasPositions: false };
  const resolveEndpoint = (edge: ListedEdge, end: Mention['end']): Label => {
    const id = edge[end];
    const name = names.get(id);
    const position = isByLabel || typeof name !== 'number' ? parseIntegerLabel(id) : name;
    ends.count++;
    ends.low = Math.min(ends.low, position);
    ends.high = Math.max(ends.high, position);
    if (name !== undefined) return name;
    if (isByLabel && labels.has(id))
      throw unlistedError({ edge, end }, 'refer to nodes by id, not by label');
    ends.unlisted++;
    if (!unlisted.has(id)) unlisted.set(checkLabel(id, edge.place), { edge, end });
    return id;
  };
  for (const edge of edges) {
    ends.hasPositions ||= edge.isByPosition === true;
    into.edge(resolveEndpoint(edge, 'source'), resolveEndpoint(edge, 'target'), edge.isArc);
    for (const [name, value] of edge.values) {
      if (IDS.test(name)) continue;
      if (isNumeric(value)) into.edgeAttribute(name, Number(value));
      else if (typeof value === 'string' || typeof value === 'boolean')
        into.edgeText(name, `${value}`);
    }
  }
  reportUnlisted(unlisted, ends, listed.length, into);
  if (isByLabel || nodes.every(({ label }) => label === undefined)) return format;
  return `${format}, nodes named by id because ${labels.has(undefined) ? 'some have no label' : 'labels repeat'}`;
}

/** The first edge that names a node. */
interface Mention {
  readonly edge: ListedEdge;
  readonly end: 'source' | 'target';
}

/** Counts the ends of edges. `low` and `high` are the range of their ids, in which any other text is -1. */
interface Ends {
  count: number;
  unlisted: number;
  low: number;
  high: number;
  hasPositions: boolean;
}

/** Warns of the nodes that only edges name, or throws if the edges may mean other nodes than their ids say. */
function reportUnlisted(
  unlisted: ReadonlyMap<string, Mention>,
  ends: Ends,
  nodeCount: number,
  { warn }: Collector,
): void {
  const ids = [...unlisted.keys()];
  if (ids.length === 0) return;
  const refuse = (id: string, fix: string) => unlistedError(unlisted.get(id)!, fix);
  if (2 * ends.unlisted >= ends.count || unlisted.has(''))
    throw refuse(unlisted.has('') ? '' : ids[0], 'list the nodes under the ids that the edges use');
  const number = ids.find((id) => parseIntegerLabel(id) >= 0);
  const mayBePositions = ends.low >= 0 && ends.high - Math.min(ends.low, 1) < nodeCount;
  if (number !== undefined && (ends.hasPositions || mayBePositions))
    throw refuse(
      number,
      'the edges may give positions in the list of nodes. Write ids in the edges, and list each node',
    );
  warn(
    `added ${formatCount(ids.length, 'node')} that only edges name, first in ${describePlace(unlisted.get(ids[0])!.edge.place)}: ${quotedList(ids)}.`,
  );
}

function unlistedError({ edge, end }: Mention, fix: string): Error {
  return inputError(
    `the ${end} of this edge is ${quoted(edge[end])}, but no node has this id: ${fix}`,
    { place: edge.place },
  );
}

function describePlace({ line, field }: Place): string {
  return field ?? (line === undefined ? 'the file' : `line ${line}`);
}

/** Keeps the first node of each id. */
function dropRepeats(nodes: readonly ListedNode[], { warn }: Collector): readonly ListedNode[] {
  const ids = new Set<string>();
  const repeats = new Set(nodes.filter(({ id }) => ids.size === ids.add(id).size));
  for (const { place } of repeats.values().take(1)) {
    const repeated = [...new Set(repeats.values().map(({ id }) => id))];
    warn(
      `${formatCount(repeated.length, 'node id is', 'node ids are')} repeated, first in ${describePlace(place)}: ${quotedList(repeated)}. Each id is one node, with the attributes that it has first.`,
    );
  }
  return repeats.size === 0 ? nodes : nodes.filter((node) => !repeats.has(node));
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

/** Returns the nodes that only the edges name. Throws GossipError `input` if an edge lacks one. */
export function listOtherNodes(edges: Iterable<ListedEdge>, ids: readonly string[]): ListedNode[] {
  const known = new Set(ids);
  const nodes: ListedNode[] = [];
  for (const { source, target, place } of edges) {
    for (const id of [source, target]) {
      if (id === '')
        throw inputError('this edge lacks a node: name it, or remove the edge', { place });
      if (!known.has(id)) nodes.push({ id, values: [], place });
      known.add(id);
    }
  }
  return nodes;
}
