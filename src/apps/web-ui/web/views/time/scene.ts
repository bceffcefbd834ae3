/**
 * Indexes a recording so that its state at any time can be looked up quickly. Times are in milliseconds since the start
 * of the recording.
 */
import type {
  RecordedChanges,
  RecordedHop,
  RecordedMessages,
  RecordedNetwork,
  Recording,
} from '../../../../../base/gen/gossip/v1/recording_pb.ts';
import { firstAbove } from '../../../../../graph/search.ts';

/** A recording with its lookup structures. */
export interface Scene {
  readonly recording: Recording;
  /** The parts that every recording has, although protobuf declares them as optional. */
  readonly network: RecordedNetwork;
  readonly messages: RecordedMessages;
  readonly outages: RecordedChanges;
  readonly names: readonly string[];
  /** For each node, the hop that delivered its first copy of the item. */
  readonly hopOf: readonly (RecordedHop | undefined)[];
  /**
   * The hops that count as deliveries, in chronological order. A hop counts if its receiver is included in
   * `RecordedItem.reached`, the number of nodes that the item reached.
   */
  readonly deliveries: readonly RecordedHop[];
  /**
   * The overlay edges and their lifetimes, as parallel arrays. Edge `i` leads from `nodes[i]` to `peers[i]`, and exists
   * from time `from[i]` to time `until[i]`.
   */
  readonly edges: Readonly<Record<'nodes' | 'peers' | 'from' | 'until', readonly number[]>>;
  /** Writes the indices of the messages that are in flight at `time` into `flying`, and returns their count. */
  findFlying(time: number): number;
  readonly flying: Uint32Array;
  /** Returns each node's status at `time`, as in `Recording.outages`. The array is reused between calls. */
  outagesAt(time: number): Uint8Array;
}

/** Returns how many entries of the sorted array `times` are at most `time`. */
export function countUpTo(times: ArrayLike<number>, time: number): number {
  return firstAbove(times, time, 0, times.length);
}

/** Indexes a recording. */
export function createScene(recording: Recording): Scene {
  const network = recording.network!;
  const messages = recording.messages!;
  const outages = recording.outages!;
  const { names } = network;
  const { left, arrived } = messages;
  const hopOf = Array<RecordedHop | undefined>(names.length);
  for (const hop of recording.hops) hopOf[hop.node] = hop;
  /** For each message, the earliest time at which that message and all earlier messages have arrived. */
  const landed = Float64Array.from(arrived);
  for (let at = 1; at < landed.length; at++) landed[at] = Math.max(landed[at], landed[at - 1]);
  const flying = new Uint32Array(left.length);
  const states = new Uint8Array(names.length);
  return {
    recording,
    network,
    messages,
    outages,
    names,
    hopOf,
    flying,
    edges: computeEdgeSpans(recording.edges!, names.length),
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

function computeEdgeSpans(
  { times, nodes, peers, values }: RecordedChanges,
  count: number,
): Scene['edges'] {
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

/**
 * Returns the hops along which a node received its first copy, starting with the earliest known hop. The path is empty
 * if the node received no copy.
 */
export function pathTo({ recording, hopOf }: Scene, node: number): RecordedHop[] {
  return traceBack(recording.hops, hopOf[node]);
}

/** Returns the path that ends with `last`, which is one of `hops`. */
export function traceBack(hops: readonly RecordedHop[], last?: RecordedHop): RecordedHop[] {
  const path: RecordedHop[] = [];
  for (let hop = last; hop !== undefined; hop = hops[hop.before ?? -1]) path.push(hop);
  return path.reverse();
}
