/** A recording, arranged to say quickly what holds at any time. Times are milliseconds since it began. */
import type {
  RecordedChanges,
  RecordedHop,
  Recording,
} from '../../../../../base/gen/gossip/v1/recording_pb.ts';
import { firstAbove } from '../../../../../graph/search.ts';

/** A recording with its indexes. */
export interface Scene {
  readonly recording: Recording;
  readonly names: readonly string[];
  /** By node, its first copy of the item. */
  readonly hopOf: readonly (RecordedHop | undefined)[];
  /** The hops that count, in the order of time. */
  readonly deliveries: readonly RecordedHop[];
  /** For how long each node has used each edge, as parallel lists. */
  readonly edges: Readonly<Record<'nodes' | 'peers' | 'from' | 'until', readonly number[]>>;
  /** Writes the indexes of the messages that are on their way into `flying`, and returns their number. */
  findFlying(time: number): number;
  readonly flying: Uint32Array;
  /** Returns by node whether it is up (0), paused (1) or crashed (2). The array is reused. */
  outagesAt(time: number): Uint8Array;
}

/** The value of a node that has crashed in `outagesAt`. */
export const CRASHED = 2;

/** Returns the number of ascending times that are not after a time. */
export function countUpTo(times: ArrayLike<number>, time: number): number {
  return firstAbove(times, time, 0, times.length);
}

/** Indexes a recording. */
export function sceneOf(recording: Recording): Scene {
  const { names } = recording.network!;
  const { left, arrived } = recording.messages!;
  const outages = recording.outages!;
  const hopOf = Array<RecordedHop | undefined>(names.length);
  for (const hop of recording.hops) hopOf[hop.node] = hop;
  /** By message, when it and all before it have arrived. */
  const landed = Float64Array.from(arrived);
  for (let at = 1; at < landed.length; at++) landed[at] = Math.max(landed[at], landed[at - 1]);
  const flying = new Uint32Array(left.length);
  const states = new Uint8Array(names.length);
  return {
    ...{ recording, names, hopOf, flying, edges: spansOf(recording.edges!, names.length) },
    deliveries: recording.hops.filter(({ counts }) => counts),
    findFlying(time) {
      const end = countUpTo(left, time);
      let count = 0;
      for (let at = countUpTo(landed, time); at < end; at++) {
        if (arrived[at] > time) flying[count++] = at;
      }
      return count;
    },
    outagesAt(time) {
      states.fill(0);
      const end = countUpTo(outages.times, time);
      for (let at = 0; at < end; at++) states[outages.nodes[at]] = outages.values[at];
      return states;
    },
  };
}

function spansOf({ times, nodes, peers, values }: RecordedChanges, count: number): Scene['edges'] {
  const spans = { nodes: [], peers: [], from: [], until: [] } as Record<
    keyof Scene['edges'],
    number[]
  >;
  const open = new Map<number, number>();
  for (const [at, time] of times.entries()) {
    const pair = nodes[at] * count + peers[at];
    if (values[at] === 0) {
      spans.until[open.get(pair)!] = time;
      continue;
    }
    open.set(pair, spans.from.push(time) - 1);
    spans.until.push(Infinity);
    spans.nodes.push(nodes[at]);
    spans.peers.push(peers[at]);
  }
  return spans;
}

/** Returns the hops by which a node got its first copy, from the earliest that is known; none if it got no copy. */
export function pathTo({ recording, hopOf }: Scene, node: number): RecordedHop[] {
  const path: RecordedHop[] = [];
  for (let hop = hopOf[node]; hop !== undefined; hop = recording.hops[hop.before ?? -1]) {
    path.push(hop);
  }
  return path.reverse();
}
