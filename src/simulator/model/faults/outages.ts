import { deriveKey, integer, type Key, log, pow, unit } from '../../../base/random/index.ts';
import { listNodes } from '../schedule/schedule.ts';
import type { Duration, Outage, Selection } from './settings.ts';

/** The bit flags of a node's state in a round; see `RoundFaults`. */
export const DOWN = 1;
export const GONE = 2;
export const RESTARTED = 4;
export const MAY_FORGET = 8;
export const CUT_OFF = 16;

/** Tracks, round by round, which nodes an outage affects in the current run. */
export interface OutageState {
  /** Starts a run. `key` seeds the outage's random draws. */
  begin(key: Key): void;
  /**
   * Advances to a round (counted from 1), which must not precede the current round. Returns false if no node's state
   * has changed.
   */
  advance(round: number): boolean;
  /**
   * Sets the state bits of the affected nodes in `states`. Appends each restarted node to `restarted`, unless another
   * outage has already added it.
   */
  mark(states: Uint8Array, restarted: number[]): void;
}

/**
 * Creates the state of an outage in a graph of `nodeCount` nodes. A node is up or down for whole rounds: if it goes
 * down or comes back partway through a round, the new state applies to that entire round.
 */
export function createOutage(outage: Outage, nodeCount: number): OutageState {
  const { down, up, first, forgets } = outage;
  let nodes: ArrayLike<number> = [];
  /**
   * For each selected node: the time of its next state change, the number of changes so far, and its state bits. A node
   * is down after an odd number of changes.
   */
  let next = new Float64Array(0);
  let changes = new Uint32Array(0);
  let bits = new Uint8Array(0);
  /** No node's state changes up to and including this time, in rounds. `advance` can skip its work until then. */
  let stableUntil = 0;
  let lengths: Key = { k0: 0, k1: 0 };

  const drawLength = (duration: Duration, node: number, change: number) =>
    drawDuration(duration, unit(lengths.k0, lengths.k1, node, change));

  return {
    begin(key) {
      lengths = deriveKey([0], key);
      nodes = select(outage.nodes, nodeCount, deriveKey([1], key));
      next = new Float64Array(nodes.length);
      changes = new Uint32Array(nodes.length);
      bits = new Uint8Array(nodes.length);
      stableUntil = 0;
      for (let at = 0; at < nodes.length; at++) next[at] = drawLength(first, nodes[at], 0);
    },
    advance(round) {
      if (round <= stableUntil) return false;
      let soonest = Infinity;
      for (let at = 0; at < nodes.length; at++) {
        const hasChanged = next[at] < round;
        while (next[at] < round) {
          const change = ++changes[at];
          next[at] += drawLength(change % 2 === 0 ? up : down, nodes[at], change);
        }
        const willChange = next[at] < Infinity;
        const isDown = changes[at] % 2 === 1;
        const isRestarted = forgets && hasChanged && !isDown;
        bits[at] = (isDown ? (willChange ? DOWN : DOWN | GONE) : 0) | (isRestarted ? RESTARTED : 0);
        if (forgets && willChange) bits[at] |= MAY_FORGET;
        soonest = Math.min(soonest, isRestarted ? round : next[at]);
      }
      stableUntil = soonest;
      return true;
    },
    mark(states, restarted) {
      for (let at = 0; at < nodes.length; at++) {
        if ((bits[at] & ~states[nodes[at]] & RESTARTED) !== 0) restarted.push(nodes[at]);
        states[nodes[at]] |= bits[at];
      }
    },
  };
}

/** Maps a uniform random draw to a duration, by inverse transform sampling. */
export function drawDuration(duration: Duration, uniform: number): number {
  const rest = 1 - uniform;
  switch (duration.kind) {
    case 'fixed':
      return duration.rounds;
    case 'exponential':
      return -duration.mean * log(rest);
    case 'weibull':
      return duration.scale * (rest === 1 ? 0 : pow(-log(rest), 1 / duration.shape));
    case 'pareto':
      return duration.minimum * pow(rest, -1 / duration.shape);
  }
}

/** Returns the selected nodes. `key` seeds the draws of a random selection. */
export function select(
  selection: Selection,
  nodeCount: number,
  { k0, k1 }: Key,
): readonly number[] | Uint32Array {
  if (selection.kind === 'nodes') return selection.nodes;
  const nodes = listNodes(new Uint32Array(nodeCount));
  if (selection.count >= nodeCount) return nodes;
  const spared = new Set(selection.spared?.slice(0, nodeCount - selection.count));
  // Skipping a spared node keeps the other nodes of a draw.
  for (let place = 0, taken = 0; taken < selection.count; place++) {
    const other = place + integer(k0, k1, place, nodeCount - place);
    const drawn = nodes[other];
    nodes[other] = nodes[place];
    if (!spared.has(drawn)) nodes[taken++] = drawn;
  }
  return nodes.subarray(0, selection.count);
}
