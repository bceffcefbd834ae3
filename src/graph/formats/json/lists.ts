/** Finds the lists of nodes and edges in the JSON of the programs that Gossip knows. */
import { inputError, msg, setting } from '../../../base/errors/index.ts';
import { isRecord, toRecord, type UnknownRecord } from '../../../base/schema/record.ts';
import type { Collector } from '../collector.ts';
import { ATTRIBUTE, findNamedEndpoints } from '../lists/names.ts';
import { isNumeric } from '../numeric-attributes.ts';
import { quotedList } from '../tables/cells.ts';

/** The default names of an edge's endpoint fields. */
export const ENDS = ['source', 'target'] as const;

/** The node and edge lists in a JSON file, and the field names and conventions of the program that wrote it. */
export interface Lists {
  readonly format: string;
  /** Absent if the nodes are defined only by the endpoints of the edges. */
  readonly nodes?: readonly unknown[];
  readonly edges: readonly unknown[];
  /** The name of the field that holds the edges, for messages. */
  readonly field: string;
  /** The names of a node's id and label fields. The id defaults to `id` or `name`; by default there is no label. */
  readonly id?: string;
  readonly label?: string;
  /** The names of an edge's two endpoint fields. */
  readonly ends?: readonly [string, string];
  /** Absent if the file does not say whether edges are directed. */
  readonly isArc?: ((edge: UnknownRecord) => boolean) | undefined;
  /** The name of the edge field that is used as the weight by default. */
  readonly weight?: string;
}

/** Detects which program wrote the JSON, and returns its node and edge lists. */
export function findLists(json: UnknownRecord, file: string): Lists | null {
  const { nodes, directed, channels = toRecord(json.result).channels } = json;
  if (directed !== undefined && typeof directed !== 'boolean')
    throw inputError('it must be true or false', { place: { file, field: 'directed' } });
  const isArc = directed === undefined ? undefined : () => directed;
  const field = json.links === undefined ? 'edges' : 'links';
  const edges = json[field];

  if (
    Array.isArray(nodes) &&
    Array.isArray(edges) &&
    (has(edges, 'source') || !has(edges, 'data'))
  ) {
    if (json.links !== undefined && json.edges !== undefined)
      throw inputError('the file has both "links" and "edges"; remove one of them', {
        place: file,
      });
    if (has(nodes, 'pub_key') && !has(edges, 'source') && !has(nodes, 'id')) {
      const ends = ['node1_pub', 'node2_pub'] as const;
      return {
        format: 'channel graph of lnd',
        nodes,
        edges,
        field,
        id: 'pub_key',
        ends,
        ...CHANNELS,
      };
    }
    const isByKey = has(nodes, 'key') && !has(nodes, 'id') && !has(nodes, 'name');
    if (!isByKey || typeof toRecord(edges[0]).source === 'number')
      return {
        format: 'node-link JSON',
        nodes,
        edges: arePairs(edges) ? edges.map(toEdge) : edges,
        field,
        isArc,
        ...inferEndpointFields(edges),
      };
    const flat = (item: unknown) => {
      const { attributes, ...rest } = toRecord(item);
      return { ...toRecord(attributes), ...rest };
    };
    return {
      format: 'JSON of graphology',
      nodes: nodes.map(flat),
      edges: edges.map(flat),
      field,
      id: 'key',
      isArc: (edge) => toRecord(json.options).type !== 'undirected' && edge.undirected !== true,
    };
  }
  if (Array.isArray(nodes) && Array.isArray(json.adjacency)) {
    const arcs = json.adjacency.flatMap((peers, node) =>
      [peers].flat().map((peer) => {
        const { id: target, ...values } = toRecord(peer);
        return { ...values, source: toRecord(nodes[node]).id, target };
      }),
    );
    return {
      format: 'adjacency data of networkx',
      nodes,
      edges: arcs,
      field: 'adjacency',
      id: 'id',
    };
  }
  const elements = toRecord(json.elements ?? json);
  const all: unknown[] = Array.isArray(elements)
    ? elements
    : [elements.nodes ?? [], elements.edges ?? []].flat();
  if (has(all, 'data') && !has(all, 'source')) {
    const items = all.map((element) => toRecord(toRecord(element).data));
    const isEdge = (item: UnknownRecord) => item.source !== undefined && item.target !== undefined;
    // If the file has a separate node list, use the length of that list to tell which items are nodes. This is safer
    // than `isEdge`, because a node may have an attribute named "source".
    const count = Array.isArray(elements.nodes) ? elements.nodes.length : undefined;
    return {
      format: 'JSON of Cytoscape',
      field: 'edges',
      id: 'id',
      label: 'name',
      isArc,
      nodes: count === undefined ? items.filter((item) => !isEdge(item)) : items.slice(0, count),
      edges: count === undefined ? items.filter(isEdge) : items.slice(count),
    };
  }
  if (has(channels, 'destination')) {
    const ends = ['source', 'destination'] as const;
    return {
      format: 'channels of Core Lightning',
      edges: deduplicateChannels(channels as unknown[]),
      field: 'channels',
      ends,
      ...CHANNELS,
    };
  }
  const list = Array.isArray(json) ? json : nodes === undefined && edges;
  const plain = { format: 'JSON list of edges', field: list === edges ? field : '', isArc };
  if ((has(list, 'source') && has(list, 'target')) || (has(list, 'from') && has(list, 'to')))
    return { ...plain, edges: list as unknown[], ...inferEndpointFields(list) };
  return Array.isArray(list) && arePairs(list) ? { ...plain, edges: list.map(toEdge) } : null;
}

function inferEndpointFields(list: unknown): Pick<Lists, 'ends'> {
  if (has(list, 'source')) return {};
  if (has(list, 'from')) return { ends: ['from', 'to'] };
  const names = Object.keys(toRecord(toRecord(list)[0]));
  const ends = findNamedEndpoints([{ cells: names }]);
  return ends === null ? {} : { ends: [names[ends[0]], names[ends[1]]] };
}

/**
 * Lets the option `columns` choose the fields that hold the ends of edges. The order of fields is arbitrary, so
 * numbers do not overrule fields that were recognized.
 *
 * @throws GossipError `input` if neither the option nor the format finds the ends
 */
export function withColumns(lists: Lists, { file, reading, warn }: Collector): Lists {
  const { columns = [], isEarlier } = reading;
  const { edges, field, format, ends = ENDS } = lists;
  const fields = isRecord(edges[0]) ? Object.keys(edges[0]) : [];
  const isKnown = fields.length < 2 || ends.some((end) => fields.includes(end));
  const chosen = columns.map((column) =>
    isKnown || fields.includes(`${column}`) ? `${column}` : fields[Number(column) - 1],
  );
  if (chosen.length === 2 && chosen.every((name) => fields.includes(name)) && !isEarlier) {
    const [source, target] = chosen;
    const named = `${format}, fields ${quotedList(chosen, ' and ')}`;
    return { ...lists, format: named, ends: [source, target] };
  }
  if (!isKnown)
    throw inputError(
      msg`the edges have the fields ${quotedList(fields)}, but no "source" and "target": name the two that hold their ends, as in ${setting({ columns: fields.filter((name) => !ATTRIBUTE.test(name)).slice(0, 2) })}`,
      { place: { file, field } },
    );
  if (columns.length > 0)
    warn(msg`${setting({ columns })} has no effect: it must name two fields of the edges.`);
  return lists;
}

function toEdge([source, target, more]: readonly unknown[]): UnknownRecord {
  return { ...(typeof more === 'object' ? more : { weight: more }), source, target };
}

/** Checks whether the first item of a list has a field. */
function has(list: unknown, key: string): boolean {
  return Array.isArray(list) && toRecord(list[0])[key] !== undefined;
}

/** Defaults for Lightning Network channels. Payments flow in both directions, and the capacity is in satoshis. */
const CHANNELS = { isArc: () => false, weight: 'capacity' };

/**
 * Keeps one entry per channel. Core Lightning lists a channel once for each direction, with the fees for that
 * direction.
 */
function deduplicateChannels(channels: readonly unknown[]): UnknownRecord[] {
  const found = new Map<unknown, UnknownRecord>();
  for (const channel of channels) {
    const { source, destination, short_channel_id: id, satoshis, amount_msat } = toRecord(channel);
    // Older versions write "1000msat".
    const msat = typeof amount_msat === 'string' ? Number.parseInt(amount_msat, 10) : amount_msat;
    const capacity = typeof msat === 'number' ? msat / 1000 : satoshis;
    if (!found.has(id)) found.set(id ?? {}, { source, destination, capacity });
  }
  return [...found.values()];
}

/**
 * Checks whether the rows are unambiguously edges. A row of three numbers could be an adjacency list, and two rows of
 * two numbers could be a matrix.
 */
function arePairs(rows: readonly unknown[]): rows is unknown[][] {
  const isEdge = (row: unknown) =>
    Array.isArray(row) &&
    (row.length === 2 ||
      (row.length === 3 &&
        (typeof row[2] === 'object' || (!isNumeric(row[0]) && isNumeric(row[2])))));
  const isSquare = rows.length === 2 && rows.flat().every(isNumeric);
  return rows.length > 0 && !isSquare && rows.every(isEdge);
}

/** Returns the lists in the file that the nodes and edges come from. */
export function findUsedLists(json: UnknownRecord, { field, nodes }: Lists): unknown[] {
  const holders = [json, json.result, json.elements].map(toRecord);
  const inside = holders.flatMap((holder) => [holder[field], nodes && holder.nodes]);
  return [json, json.elements, ...inside].filter(Array.isArray);
}
