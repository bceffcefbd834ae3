/**
 * The large lists of a recording, such as its messages. Each list has a maximum length. If a list fills up, its `cutAt`
 * holds the time from which entries are missing. Times are microseconds since the nodes started.
 */
import type { MessageInitShape } from '@bufbuild/protobuf';
import {
  MessageFate,
  type RecordedChangesSchema,
  type RecordedMessagesSchema,
} from '../../../../base/gen/gossip/v1/recording_pb.ts';

/** Maximum length of a list. An entry takes up to 16 bytes on the wire. */
const MAX_ENTRIES = 400_000;

/** Returns a list's entries up to time `end`. `ms` converts a time to milliseconds on the recording's timeline. */
type Until<List> = (end: number, ms: (time: number) => number) => List;

/** The messages of a recording. */
export interface Messages {
  /**
   * Adds a message. Must be called when the message leaves its sender. Returns the index of the message, or -1 if it is
   * not recorded.
   */
  add(
    from: number,
    to: number,
    kind: number,
    left: number,
    arrived: number,
    isLost: boolean,
  ): number;
  /**
   * Records whether a message carried the first copy of an item to its receiver, or a duplicate. A message that carried
   * both is marked as a first copy.
   */
  mark(index: number, fate: MessageFate): void;
  /** Corrects the arrival time of a message. */
  arrive(index: number, time: number): void;
  readonly until: Until<MessageInitShape<typeof RecordedMessagesSchema>>;
}

/** Creates a list that records the messages that arrive at or after `begin`. */
export function createMessages(begin: number): Messages {
  const senders: number[] = [];
  const receivers: number[] = [];
  const kinds: number[] = [];
  const lefts: number[] = [];
  const arrivals: number[] = [];
  const fates: number[] = [];
  let cutAt = Infinity;
  return {
    add(from, to, kind, left, arrived, isLost) {
      if (arrived < begin) return -1;
      if (senders.length === MAX_ENTRIES) {
        cutAt = Math.min(cutAt, left);
        return -1;
      }
      receivers.push(to);
      kinds.push(kind);
      lefts.push(left);
      arrivals.push(arrived);
      fates.push(isLost ? MessageFate.LOST : MessageFate.UNSPECIFIED);
      return senders.push(from) - 1;
    },
    mark(index, fate) {
      if (index >= 0) fates[index] = Math.max(fates[index], fate);
    },
    arrive(index, time) {
      arrivals[index] = time;
    },
    until(end, ms) {
      const truncate = upTo(lefts, end);
      return {
        senders: truncate(senders),
        receivers: truncate(receivers),
        kinds: truncate(kinds),
        fates: truncate(fates) as MessageFate[],
        left: truncate(lefts).map(ms),
        arrived: truncate(arrivals).map(ms),
        cutAt: cutAt < end ? ms(cutAt) : undefined,
      };
    },
  };
}

/** A time-ordered list of changes to per-node state, such as edges, beliefs or outages. */
interface Changes {
  /** Appends a change. Returns false if the list is full. */
  add(time: number, node: number, peer: number, value: number): boolean;
  readonly until: Until<MessageInitShape<typeof RecordedChangesSchema>>;
}

/** Creates an empty list of changes. */
export function createChanges(): Changes {
  const times: number[] = [];
  const nodes: number[] = [];
  const peers: number[] = [];
  const values: number[] = [];
  let cutAt = Infinity;
  return {
    add(time, node, peer, value) {
      if (times.length === MAX_ENTRIES) {
        cutAt = Math.min(cutAt, time);
        return false;
      }
      times.push(time);
      nodes.push(node);
      peers.push(peer);
      values.push(value);
      return true;
    },
    until(end, ms) {
      const truncate = upTo(times, end);
      return {
        times: truncate(times).map(ms),
        nodes: truncate(nodes),
        peers: truncate(peers),
        values: truncate(values),
        cutAt: cutAt < end ? ms(cutAt) : undefined,
      };
    },
  };
}

/**
 * Returns a function that removes the entries after time `end` from a list. `times` contains the time of each entry of
 * that list, in ascending order.
 */
function upTo(times: readonly number[], end: number): (list: number[]) => number[] {
  const length = times.findLastIndex((time) => time <= end) + 1;
  return (list) => list.slice(0, length);
}

type PeerLookup = (node: number) => Iterable<number>;

/** Tracks the overlay edges that a protocol reports. */
export interface Edges {
  /**
   * Must be called before each protocol handler runs. The first call after recording has started records the initial
   * edges of all nodes.
   */
  beginEdges(time: number, peersOf: PeerLookup): void;
  /** Records the edges that a node has added or removed in the handler that has just run. */
  updateEdges(time: number, node: number, peersOf: PeerLookup): void;
  readonly changes: Changes;
}

/** Creates an edge tracker for `nodeCount` nodes that starts recording at `begin`. */
export function createEdges(nodeCount: number, begin: number): Edges {
  const changes = createChanges();
  const known: Set<number>[] = [];
  let hasRoom = true;

  function updateEdges(time: number, node: number, peersOf: PeerLookup): void {
    const previousPeers = known[node];
    if (previousPeers === undefined || !hasRoom) return;
    let kept = 0;
    for (const peer of peersOf(node)) kept += previousPeers.has(peer) ? 1 : Infinity;
    if (kept === previousPeers.size) return;
    known[node] = new Set(peersOf(node));
    for (const peer of previousPeers) if (!known[node].has(peer)) changes.add(time, node, peer, 0);
    for (const peer of known[node]) {
      if (peer >>> 0 !== peer || peer >= nodeCount) {
        throw new Error(
          `drawing.edges contains ${peer}, but must contain only node indices from 0 to ${nodeCount - 1}`,
        );
      }
      if (!previousPeers.has(peer)) hasRoom = changes.add(time, node, peer, 1);
    }
  }

  return {
    changes,
    updateEdges,
    beginEdges(time, peersOf) {
      if (time < begin || known.length > 0) return;
      for (let node = 0; node < nodeCount; node++) {
        known.push(new Set());
        updateEdges(begin, node, peersOf);
      }
    },
  };
}
