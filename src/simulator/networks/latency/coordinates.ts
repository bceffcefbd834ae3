/** Derives latencies from the geographic distances between nodes. */

import { type Message, msg, setting } from '../../../base/errors/index.ts';
import { quoted } from '../../../base/text/index.ts';
import { isNumeric } from '../../../graph/formats/numeric-attributes.ts';
import {
  EITHER_FIRST,
  LATITUDE,
  LATITUDE_FIRST,
  LONGITUDE,
  LONGITUDE_FIRST,
} from '../../../graph/formats/position-names.ts';
import { MISSING } from '../../../graph/formats/tables/cells.ts';
import { type Graph, type GraphSource, labelOf } from '../../../graph/index.ts';
import {
  attributeTexts,
  findAttribute,
  listAttributes,
} from '../../../graph/node-data/attributes.ts';
import type { Latency } from '../../model/time/settings.ts';
import { graphError } from '../../networks/graph-error.ts';
import { FIELD } from './form.ts';

/** The attribute names of each coordinate, and its limit in degrees. */
const COORDINATES = [
  { what: 'latitude', names: LATITUDE, max: 90 },
  { what: 'longitude', names: LONGITUDE, max: 180 },
] as const;

const DRAWING =
  'If the pairs are positions in a drawing, they give no distances, so use another latency';

const RADIANS = Math.PI / 180;

/** Returns the names of the attributes that the coordinates are read from, if the graph has them. */
export function listCoordinateAttributes(source: GraphSource): (string | undefined)[] {
  const joined = findJoined(source);
  return joined ? [joined] : COORDINATES.map(({ names }) => findAttribute(source, names));
}

function findJoined(source: GraphSource): string | undefined {
  const isSeparate = COORDINATES.some(({ names }) => findAttribute(source, names));
  if (isSeparate) return undefined;
  // A "location" may also be the name of a city.
  const hasPairs = (name: string) => listPairs(source, name).length > 0;
  return (
    findAttribute(source, LATITUDE_FIRST) ??
    findAttribute(source, LONGITUDE_FIRST) ??
    findAttribute(source, { test: (name) => EITHER_FIRST.test(name) && hasPairs(name) })
  );
}

/** Returns the values of an attribute that are pairs of numbers. */
function listPairs(source: GraphSource, name: string): number[][] {
  const pairs = attributeTexts(source, name)?.map(splitPair) ?? [];
  return pairs.flatMap((pair) => (pair?.every(isNumeric) ? [pair.map(Number)] : []));
}

/**
 * Returns the order of the coordinates in an attribute that holds both. It follows from the name, or from a number that
 * is too large for a latitude.
 *
 * @throws GossipError `input` if neither shows the order, and the name has no customary one
 */
function findOrder(source: GraphSource, name: string, warnings: Message[]): readonly Coordinate[] {
  const reversed = COORDINATES.toReversed();
  if (LONGITUDE_FIRST.test(name)) return reversed;
  if (/^lat/i.test(name)) return COORDINATES;
  const pairs = listPairs(source, name);
  const possible = [COORDINATES, reversed].filter((order) =>
    pairs.every((pair) => pair.every((degrees, at) => Math.abs(degrees) <= order[at].max)),
  );
  const fix =
    'rename it to "lon_lat" if the longitude is first, or to "lat_lon" if the latitude is';
  if (possible.length !== 1 && EITHER_FIRST.test(name)) {
    const problem =
      possible.length === 0
        ? 'are too large for degrees: give the nodes the attributes "latitude" and "longitude"'
        : `could be in either order: ${fix}. ${DRAWING}`;
    throw graphError(
      source.file,
      msg`${setting({ latency: 'distance' })} needs coordinates, but the pairs in the node attribute ${quoted(name)} ${problem}`,
      FIELD,
    );
  }
  const [order = COORDINATES] = possible;
  warnings.push(
    `${source.name}: ${quoted(name)} is read as the ${order[0].what} and then the ${order[1].what}; ${possible.length === 1 ? 'the other order would give a latitude beyond 90 degrees' : `to state the order, ${fix}`}`,
  );
  if (/^pos/i.test(name))
    warnings.push(`${source.name}: ${quoted(name)} is read as degrees. ${DRAWING}`);
  return order;
}

/**
 * Returns a distance-based latency model with the coordinates of all nodes.
 *
 * @param hasRealEdges whether a node's location can be inferred from its neighbors; false for a random graph
 * @throws GossipError `input` if a coordinate is invalid, or if a node has no coordinates and they cannot be inferred
 * from its neighbors
 */
export function distanceLatency(
  source: GraphSource,
  hasRealEdges: boolean,
  warnings: Message[],
): Latency {
  const { graph, name } = source;
  const joined = findJoined(source);
  const order = joined === undefined ? COORDINATES : findOrder(source, joined, warnings);
  const [latitudes, longitudes] = COORDINATES.map((coordinate) =>
    readDegrees(source, coordinate, joined, order),
  );
  const unlocated = [...latitudes.keys()].filter((node) =>
    Number.isNaN(latitudes[node] + longitudes[node]),
  );
  // A node with only one of its two coordinates indicates an error in the data.
  const partlyLocated = unlocated.find(
    (node) => !(Number.isNaN(latitudes[node]) && Number.isNaN(longitudes[node])),
  );
  if (hasRealEdges && partlyLocated === undefined)
    placeByNeighbors(graph, latitudes, longitudes, unlocated);
  const unplaced = partlyLocated ?? unlocated.find((node) => Number.isNaN(latitudes[node]));
  if (unplaced !== undefined) {
    const coordinate = COORDINATES[Number.isNaN(latitudes[unplaced]) ? 0 : 1];
    const why =
      hasRealEdges && partlyLocated === undefined
        ? ', and is not connected to a node with coordinates'
        : '';
    throw createCoordinateError(source, coordinate, unplaced, `none${why}`);
  }
  if (unlocated.length > 0) {
    const shown = unlocated.slice(0, 3).map((node) => quoted(labelOf(graph, node)));
    warnings.push(
      `${name}: ${unlocated.length} of its ${graph.nodeCount} nodes ${unlocated.length === 1 ? 'has' : 'have'} no coordinates, and ${unlocated.length === 1 ? 'is' : 'are'} placed at the geographic center of the neighboring nodes: ${shown.join(', ')}${unlocated.length > 3 ? ' …' : ''}`,
    );
  }
  return { kind: 'distance', latitudes, longitudes };
}

type Coordinate = (typeof COORDINATES)[number];

function createCoordinateError(
  source: GraphSource,
  { what, names, max }: Coordinate,
  node: number,
  has: string,
): Error {
  const joined = findJoined(source);
  const pair = LATITUDE_FIRST.test(joined ?? '')
    ? 'latitude and longitude in degrees, as in "48.85,2.35"'
    : 'two coordinates in degrees';
  const fix = joined
    ? `${joined} to its ${pair}`
    : `${findAttribute(source, names)} to a number of degrees from -${max} to ${max}`;
  return graphError(
    source.file,
    msg`${setting({ latency: 'distance' })} needs the ${what} of each node, but node ${quoted(labelOf(source.graph, node))} of the graph ${source.name} has ${has}: set its attribute ${fix}`,
    FIELD,
  );
}

/** Returns the given coordinate of each node, or NaN where it is missing. */
function readDegrees(
  source: GraphSource,
  coordinate: Coordinate,
  joined: string | undefined,
  order: readonly Coordinate[],
): Float64Array {
  const name = joined ?? findAttribute(source, coordinate.names);
  if (name === undefined) {
    throw graphError(
      source.file,
      msg`${setting({ latency: 'distance' })} needs the ${coordinate.what} of each node, but ${listAttributes(source, true)}: give the nodes the attributes "latitude" and "longitude" in degrees, or use another value for ${setting('latency')}`,
      FIELD,
    );
  }
  const texts = attributeTexts(source, name) ?? new Array<string>(source.graph.nodeCount).fill('');
  return Float64Array.from(texts, (whole, node) => {
    if (whole === '' || MISSING.includes(whole)) return Number.NaN;
    const text = joined ? splitPair(whole)?.[order.indexOf(coordinate)] : whole;
    if (text === undefined) throw createCoordinateError(source, coordinate, node, quoted(whole));
    if (isNumeric(text) && Math.abs(Number(text)) <= coordinate.max) return Number(text);
    throw createCoordinateError(source, coordinate, node, isNumeric(text) ? text : quoted(text));
  });
}

/** Returns the two parts of "48.85,2.35", "48,85; 2,35" or "(48.85 2.35)", or null if there are not two. */
function splitPair(text: string): string[] | null {
  const inner = text.replace(/^[([]|[)\]]$/g, '').trim();
  const parts = inner.includes(';')
    ? inner.replaceAll(',', '.').split(/ *; */)
    : inner.split(/[, ]+/);
  return parts.length === 2 ? parts : null;
}

/**
 * Places each node without coordinates at the spherical center of its already placed neighbors. Nodes are placed in
 * breadth-first order, starting from the nodes that have coordinates.
 *
 * For example, a node whose only neighbors are two cities is placed on the great circle between those cities. The route
 * via that node is then no longer than the direct route.
 */
function placeByNeighbors(
  { offsets, neighbors }: Graph,
  latitudes: Float64Array,
  longitudes: Float64Array,
  unlocated: readonly number[],
): void {
  const neighborsOf = (node: number) => [...neighbors.subarray(offsets[node], offsets[node + 1])];
  const isPlaced = (node: number) => !Number.isNaN(latitudes[node]);

  function computeCenter(nodes: readonly number[]): number[] {
    let x = 0;
    let y = 0;
    let z = 0;
    for (const node of nodes) {
      const latitude = latitudes[node] * RADIANS;
      const longitude = longitudes[node] * RADIANS;
      x += Math.cos(latitude) * Math.cos(longitude);
      y += Math.cos(latitude) * Math.sin(longitude);
      z += Math.sin(latitude);
    }
    // Round to about 11 m, because trigonometric functions may differ in the last bit between runtimes.
    return [Math.atan2(z, Math.hypot(x, y)), Math.atan2(y, x)].map(
      (angle) => Math.round((angle / RADIANS) * 1e4) / 1e4,
    );
  }

  let wave = unlocated.filter((node) => neighborsOf(node).some(isPlaced));
  while (wave.length > 0) {
    const centers = wave.map((node) => computeCenter(neighborsOf(node).filter(isPlaced)));
    for (const [at, node] of wave.entries()) [latitudes[node], longitudes[node]] = centers[at];
    wave = [...new Set(wave.flatMap(neighborsOf))].filter((node) => !isPlaced(node));
  }
}
