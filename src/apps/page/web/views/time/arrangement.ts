/** Where the nodes of a recording are drawn: x to the right, y down, in any unit. */
import type { RecordedNetwork } from '../../../../../base/gen/gossip/v1/recording_pb.ts';
import { ticks } from '../../charts/axis.ts';
import { boundsOf, type Places } from '../../graph/geometry.ts';
import type { Scene } from './scene.ts';
import { timeText } from './words.ts';

/** A circle that explains the places: around a region, or at a time of arrival. */
export interface Guide {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  readonly label: string;
}

/** The places of nodes, and what explains them. */
export interface Arrangement extends Places {
  readonly guides: readonly Guide[];
}

/** The ways to arrange nodes, by their names in the URL. */
export const ARRANGEMENTS = {
  regions: 'by region',
  map: 'on their coordinates',
  arrival: 'by time of arrival',
  links: 'by their links',
  disc: 'evenly',
} as const;

export type ArrangementName = keyof typeof ARRANGEMENTS;

/** From this mean degree on, a layout by links shows little. */
const DENSE = 8;

/** Returns the arrangements that suit all scenes, the best first. */
export function arrangementsOf(scenes: readonly Scene[]): ArrangementName[] {
  const all = (fits: (network: RecordedNetwork) => boolean) =>
    scenes.every(({ recording }) => fits(recording.network!));
  const hasLinks = all(({ sources }) => sources.length > 0);
  const isSparse = all(({ sources, names }) => 2 * sources.length < DENSE * names.length);
  const names = [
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
 * Arranges the nodes of a scene. By links, they are even until a worker has laid them out.
 *
 * @param latest the time of the outermost first copy, which scenes beside each other share
 */
export function arrange(name: ArrangementName, scene: Scene, latest: number): Arrangement {
  const network = scene.recording.network!;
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

/** The angle between two seeds of a sunflower, which fill a disc evenly (Vogel, 1979). */
const GOLDEN_ANGLE = Math.PI * (3 - Math.sqrt(5));

function inGroups(groupOf: readonly number[], labels: readonly string[]): Arrangement {
  const members = labels.map(() => [] as number[]);
  for (const [node, group] of groupOf.entries()) members[group].push(node);
  const groups = [...members.entries()].filter(([, { length }]) => length > 0);
  const largest = Math.sqrt(Math.max(...members.map(({ length }) => length))) + 1;
  const ring = groups.length === 1 ? 0 : (1.45 * largest) / Math.sin(Math.PI / groups.length);
  const [x, y] = [new Float64Array(groupOf.length), new Float64Array(groupOf.length)];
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
  const [south, north] = boundsOf(latitudes);
  const narrowing = Math.cos(((south + north) * Math.PI) / 360);
  const x = longitudes.map((longitude) => longitude * narrowing);
  return { x, y: latitudes.map((latitude) => -latitude), guides: [] };
}

/** The distance from the center is the time of the first copy, and each branch of the tree has a sector. */
function byArrival({ recording: { hops }, hopOf, names }: Scene, latest: number): Arrangement {
  const sizes = hops.map(() => 1);
  for (let at = hops.length - 1; at >= 0; at--) {
    const { before } = hops[at];
    if (before !== undefined) sizes[before] += sizes[at];
  }
  const [x, y] = [new Float64Array(names.length), new Float64Array(names.length)];
  const place = (node: number, turn: number, radius: number) => {
    x[node] = radius * Math.sin(2 * Math.PI * turn);
    y[node] = -radius * Math.cos(2 * Math.PI * turn);
  };
  /** By hop, where the sector of its next branch begins; the last entry is for hops without one before. */
  const free = [...hops.map(() => 0), 0];
  for (const [at, { node, time, before = hops.length }] of hops.entries()) {
    free[at] = free[before] + 0.5;
    place(node, (free[before] + sizes[at] / 2) / hops.length, time / latest);
    free[before] += sizes[at];
  }
  const missed = [...names.keys()].filter((node) => hopOf[node] === undefined);
  for (const [at, node] of missed.entries()) place(node, (at + 0.5) / missed.length, 1.15);
  const circle = (radius: number, label: string) => ({ x: 0, y: 0, radius, label });
  const guides = ticks(0, latest, 5).map((time) => circle(time / latest, timeText(time, true)));
  return {
    x,
    y,
    guides: [...guides.slice(1), missed.length > 0 ? circle(1.15, 'no copy') : circle(1, '')],
  };
}
