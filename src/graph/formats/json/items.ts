/** Reads the items of a JSON file's lists as nodes and edges. */
import { inputError, type Place } from '../../../base/errors/index.ts';
import { isObject, isRecord, toRecord, type UnknownRecord } from '../../../base/schema/record.ts';
import { findLatencyNames } from '../latency-names.ts';
import type { ListedEdge, ListedNode } from '../listed-graph.ts';
import { isNumeric } from '../numeric-attributes.ts';
import { ID } from '../trees/peers.ts';
import { ENDS, type Lists } from './lists.ts';

/** Reads the nodes. If no field tells them apart, their 0-based positions in the list are their ids. */
export function readNodes(lists: Lists, file: string): ListedNode[] {
  const { nodes, edges, field, label, ends = ENDS } = lists;
  if (nodes === undefined) {
    const ids = edges.flatMap((edge, index) =>
      ends.map((end) => readId(edge, end, { file, field: `${field}[${index}]` })),
    );
    return Array.from(new Set(ids), (id) => ({ id, values: [], place: { file } }));
  }
  const key = lists.id ?? findIdField(nodes, edges, ends);
  return nodes.map((item, index) => {
    const place = { file, field: `nodes[${index}]` };
    if (typeof item === 'string' || Number.isSafeInteger(item))
      return { id: String(item), values: [], place };
    if (!isObject(item))
      throw inputError('a node must be an id, or an object such as {"id": "ann"}', { place });
    const name = label && (item as UnknownRecord)[label];
    return {
      id: key === undefined ? String(index) : readId(item, key, place),
      // Ignore a display name that is not a valid label: it may be empty or span several lines.
      label: typeof name === 'string' && /^\P{Cc}{1,1000}$/u.test(name) ? name : undefined,
      values: Object.entries(item).filter(([name]) => name !== key),
      place,
    };
  });
}

/** Returns the field that identifies the nodes: `id`, `name`, or else one such as `node_id` that an edge refers to. */
function findIdField(
  nodes: readonly unknown[],
  edges: readonly unknown[],
  ends: readonly string[],
): string | undefined {
  const valuesOf = (key: string) => nodes.map((node) => toRecord(node)[key]);
  const endsOf = (edge: unknown) => ends.map((end) => toRecord(edge)[end]);
  const key = ['id', 'name'].find((name) => valuesOf(name).some((id) => id !== undefined));
  if (key === undefined) {
    const named = edges
      .slice(0, 100)
      .flatMap(endsOf)
      .filter((id) => typeof id === 'string' && !isNumeric(id));
    const isNamed = (name: string) =>
      ID.test(name) && !new Set(valuesOf(name)).isDisjointFrom(new Set(named));
    return Object.keys(toRecord(nodes[0])).find(isNamed);
  }
  const ids = valuesOf(key);
  // Two nodes with the same name stay two if the edges give positions.
  const areRepeatedNames =
    new Set(ids).size < ids.length && ids.every((id) => typeof id === 'string' && !isNumeric(id));
  const isByPosition = (edge: unknown) => endsOf(edge).every((end) => typeof end === 'number');
  return areRepeatedNames && edges.length > 0 && edges.every(isByPosition) ? undefined : key;
}

/**
 * Reads the edges, which refer to nodes by id. If the node ids are strings, a numeric endpoint is instead an index into
 * the node list, as in d3 and in version 1 of networkx. Such an index is rejected as ambiguous if it is also the id of
 * a different node.
 */
export function* readEdges(
  lists: Lists,
  nodes: readonly ListedNode[],
  file: string,
): Generator<ListedEdge> {
  const { edges, field, ends = ENDS, isArc } = lists;
  const hasPositions =
    lists.id === undefined &&
    lists.nodes?.every((node) => typeof (isObject(node) ? node.id : node) !== 'number');
  const ids = new Set(hasPositions ? nodes.map(({ id }) => id) : []);
  const find = (edge: UnknownRecord, end: string, place: Place): string => {
    const id = readId(edge, end, place);
    const atPosition =
      hasPositions && typeof edge[end] === 'number' ? nodes[Number(id)]?.id : undefined;
    if (atPosition === undefined || atPosition === id || !ids.has(id)) return atPosition ?? id;
    throw inputError(
      `${id} is ambiguous, because it is both the id of one node and the list index of another: put ids in quotes`,
      {
        place: within(place, end),
      },
    );
  };
  const areNumbered = nodes.every(({ id }, index) => id === `${index}`);
  const nested = findNestedFields(lists);
  for (const [index, item] of edges.entries()) {
    const edge = toRecord(item);
    const place = { file, field: `${field}[${index}]` };
    const [source, target] = ends.map((end) => find(edge, end, place));
    const values = Object.entries(edge).filter(([name]) => name !== ends[0] && name !== ends[1]);
    yield {
      source,
      target,
      isArc: isArc?.(edge) ?? false,
      isByPosition:
        hasPositions &&
        typeof edge[ends[0]] === 'number' &&
        (areNumbered || source !== `${edge[ends[0]]}`),
      values:
        nested.size > 0
          ? values.flatMap((pair) => (nested.has(pair[0]) ? flattenField(pair) : [pair]))
          : values,
      place,
    };
  }
}

/**
 * Returns the objects on edges whose fields become attributes. None do if they would compete with a plain latency. Beside a
 * list of nodes only those with a latency do, because exports such as lnd's have more details than a graph has attributes.
 */
function findNestedFields({ edges, nodes }: Lists): Set<string> {
  const plainNames = new Set<string>();
  const nestedNames = new Map<string, Set<string>>();
  for (const item of edges) {
    const edge = toRecord(item);
    for (const name in edge) {
      const value = edge[name];
      if (!isRecord(value)) {
        plainNames.add(name);
        continue;
      }
      if (!nestedNames.has(name)) nestedNames.set(name, new Set());
      for (const key in value) nestedNames.get(name)!.add(key);
    }
  }
  if (findLatencyNames([...plainNames]).length > 0) return new Set();
  const hasLatency = (name: string) =>
    findLatencyNames(Array.from(nestedNames.get(name)!, (key) => `${name}.${key}`)).length > 0;
  return new Set(nestedNames.keys().filter((name) => nodes === undefined || hasLatency(name)));
}

/** Names the fields of a nested object as the columns of a table are named: "rtt.avg". */
function flattenField([name, value]: [string, unknown]): [string, unknown][] {
  if (!isRecord(value)) return [[name, value]];
  return Object.entries(value).map(([key, nested]) => [`${name}.${key}`, nested]);
}

/**
 * Returns an id as a string. networkx names the nodes of a grid with tuples and writes them as arrays, so [0, 1] is
 * converted back to "(0, 1)".
 */
function readId(item: unknown, key: string, place: Place): string {
  const id = toRecord(item)[key];
  if (typeof id === 'string' || Number.isSafeInteger(id)) return String(id);
  if (Array.isArray(id) && id.length > 1 && id.every(Number.isSafeInteger))
    return `(${id.join(', ')})`;
  throw inputError(
    id === undefined ? 'this field is missing' : 'it must be a string or an integer',
    {
      place: within(place, key),
    },
  );
}

function within(place: Place, key: string): Place {
  return { ...place, field: `${place.field}.${key}` };
}
