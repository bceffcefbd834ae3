/**
 * Computes the positions at which the nodes of a recording are drawn. x points right and y points down; the unit is
 * arbitrary.
 */
import type { RecordedNetwork } from '../../../../../base/gen/gossip/v1/recording_pb.ts';
import { ticks } from '../../charts/axis.ts';
import { computeBounds, type NodePositions } from '../../graph/geometry.ts';
import { tickText } from '../../playback/scales.ts';
import type { Scene } from './scene.ts';

/** A labeled circle drawn with the nodes. It encloses a region or marks an arrival time. */
export interface Guide {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  readonly label: string;
}

/** The positions of the nodes, and the guide circles that go with them. */
export interface Arrangement extends NodePositions {
  readonly guides: readonly Guide[];
}

/** The labels of the available arrangements, keyed by their names in the URL. */
export const ARRANGEMENTS = {
  rows: 'in rows over time',
  regions: 'by region',
  map: 'by their coordinates',
  arrival: 'by time of arrival',
  links: 'by their links',
  disc: 'evenly',
} as const;

export type ArrangementName = keyof typeof ARRANGEMENTS;

/**
 * A graph counts as dense if its mean degree is at least this high. Laying out a dense graph by its edges reveals
 * little structure.
 */
const DENSE_MEAN_DEGREE = 8;

/** Returns the arrangements that all scenes support, best first. */
export function listArrangements(scenes: readonly Scene[]): ArrangementName[] {
  const all = (fits: (network: RecordedNetwork) => boolean) =>
    scenes.every(({ network }) => fits(network));
  const hasLinks = all(({ sources }) => sources.length > 0);
  const isSparse = all(
    ({ sources, names }) => 2 * sources.length < DENSE_MEAN_DEGREE * names.length,
  );
  const names = [
    scenes.every(({ recording }) => recording.membership) && 'rows',
    all(({ regions }) => regions.length > 0) && 'regions',
    all(({ latitudes }) => latitudes.length > 0) && 'map',
    hasLinks && isSparse && 'links',
    scenes.every(({ deliveries }) => (deliveries.at(-1)?.time ?? 0) > 0) && 'arrival',
    'disc',
    hasLinks && !isSparse && 'links',
  ] as const;
  return names.filter((name) => name !== false);
}

/**
 * Computes the node positions of a scene. The `links` layout is computed in a worker, so for `links` this function
 * returns evenly spread positions as a placeholder.
 *
 * @param latest the latest arrival time, which the `arrival` layout draws at radius 1. Scenes that are shown side by
 * side use the same value, so that they have the same scale
 */
export function arrange(name: ArrangementName, scene: Scene, latest: number): Arrangement {
  const { network } = scene;
  if (name === 'arrival') return byArrival(scene, latest);
  if (name === 'map') return onMap(network);
  if (name === 'regions') return inGroups(network.regionOf, network.regions);
  return {
    ...inGroups(
      scene.names.map(() => 0),
      [''],
    ),
    guides: [],
  };
}

/** The angle between consecutive points of a sunflower spiral, which fills a disc evenly (Vogel, 1979). */
const GOLDEN_ANGLE = Math.PI * (3 - Math.sqrt(5));

function inGroups(groupOf: readonly number[], labels: readonly string[]): Arrangement {
  const members = labels.map(() => [] as number[]);
  for (const [node, group] of groupOf.entries()) members[group].push(node);
  const groups = [...members.entries()].filter(([, { length }]) => length > 0);
  const largest = Math.sqrt(Math.max(...members.map(({ length }) => length))) + 1;
  const ring = groups.length === 1 ? 0 : (1.45 * largest) / Math.sin(Math.PI / groups.length);
  const x = new Float64Array(groupOf.length);
  const y = new Float64Array(groupOf.length);
  const guides = groups.map(([group, nodes], at): Guide => {
    const angle = Math.PI * (1 + (2 * at + +(groups.length > 2) / 3) / groups.length);
    const center = { x: 1.2 * ring * Math.cos(angle), y: ring * Math.sin(angle) };
    for (const [seed, node] of nodes.entries()) {
      x[node] = center.x + Math.sqrt(seed + 0.5) * Math.cos(seed * GOLDEN_ANGLE);
      y[node] = center.y + Math.sqrt(seed + 0.5) * Math.sin(seed * GOLDEN_ANGLE);
    }
    return { ...center, radius: Math.sqrt(nodes.length) + 1, label: labels[group] };
  });
  return { x, y, guides };
}

/** An equirectangular projection that is true to scale at the middle latitude. */
function onMap({ latitudes, longitudes }: RecordedNetwork): Arrangement {
  const [south, north] = computeBounds(latitudes);
  const narrowing = Math.cos(((south + north) * Math.PI) / 360);
  const x = longitudes.map((longitude) => longitude * narrowing);
  return { x, y: latitudes.map((latitude) => -latitude), guides: [] };
}

/**
 * Lays out the delivery tree radially. A node's distance from the center is proportional to the time at which it first
 * received the item. Each subtree gets its own angular sector.
 */
function byArrival({ recording: { hops }, hopOf, names }: Scene, latest: number): Arrangement {
  const sizes = hops.map(() => 1);
  for (let at = hops.length - 1; at >= 0; at--) {
    const { before } = hops[at];
    if (before !== undefined) sizes[before] += sizes[at];
  }
  const x = new Float64Array(names.length);
  const y = new Float64Array(names.length);
  const place = (node: number, turn: number, radius: number) => {
    x[node] = radius * Math.sin(2 * Math.PI * turn);
    y[node] = -radius * Math.cos(2 * Math.PI * turn);
  };
  /**
   * For each hop, the angular offset at which the sector of its next child begins. Root hops have no parent, so an
   * extra entry at the end holds the offset for the next root hop.
   */
  const free = [...hops.map(() => 0), 0];
  for (const [at, { node, time, before = hops.length }] of hops.entries()) {
    free[at] = free[before] + 0.5;
    place(node, (free[before] + sizes[at] / 2) / hops.length, time / latest);
    free[before] += sizes[at];
  }
  const missed = [...names.keys()].filter((node) => hopOf[node] === undefined);
  for (const [at, node] of missed.entries()) place(node, (at + 0.5) / missed.length, 1.15);
  const circle = (radius: number, label: string) => ({ x: 0, y: 0, radius, label });
  const guides = ticks(0, latest, 5).map((time) => circle(time / latest, tickText(time)));
  return {
    x,
    y,
    guides: [...guides.slice(1), missed.length > 0 ? circle(1.15, 'no copy') : circle(1, '')],
  };
}
