import { deriveKey, integer, type Key, log, pow, unit } from '../../base/random/index.ts';
import type { Duration, Outage, Selection } from './settings.ts';

/** Which nodes an outage affects in the current run, round by round. */
export interface OutageState {
  /** Begins a run; the key identifies its draws. */
  begin(key: Key): void;
  /** Goes to a round (from 1), which must not be before the last one. */
  advance(round: number): void;
  isDown(node: number): boolean;
  /** Whether a node will go down or come back in a later round. */
  willChange(node: number): boolean;
  /** Whether a node came back in this round and has forgotten its state. */
  isRestarted(node: number): boolean;
}

/**
 * Creates the state of an outage in a graph of `nodeCount` nodes. A node is up or down for whole rounds: a change during
 * a round applies to all of it.
 */
export function createOutage(outage: Outage, nodeCount: number): OutageState {
  const { down, up, first, forgets, nodes } = outage;
  /** By node: the time of the next change, and the number of changes so far. It is down after an odd number. */
  const next = new Float64Array(nodeCount);
  const changes = new Uint32Array(nodeCount);
  const restarted = new Uint8Array(nodeCount);
  let lengths: Key = { k0: 0, k1: 0 };

  const lengthOf = (duration: Duration, node: number, change: number) =>
    drawDuration(duration, unit(lengths.k0, lengths.k1, node, change));

  return {
    begin(key) {
      lengths = deriveKey([0], key);
      next.fill(Infinity);
      changes.fill(0);
      for (const node of select(nodes, nodeCount, deriveKey([1], key))) {
        next[node] = lengthOf(first, node, 0);
      }
    },
    advance(round) {
      for (let node = 0; node < nodeCount; node++) {
        restarted[node] = 0;
        while (next[node] < round) {
          const change = ++changes[node];
          const isUp = change % 2 === 0;
          if (isUp && forgets) restarted[node] = 1;
          next[node] += lengthOf(isUp ? up : down, node, change);
        }
        if (changes[node] % 2 === 1) restarted[node] = 0;
      }
    },
    isDown: (node) => changes[node] % 2 === 1,
    willChange: (node) => next[node] < Infinity,
    isRestarted: (node) => restarted[node] === 1,
  };
}

/** Returns the duration for a uniform draw, by the inverse of its distribution. */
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

/** Returns the selected nodes. The key identifies the draws of random ones. */
export function select(
  selection: Selection,
  nodeCount: number,
  { k0, k1 }: Key,
): readonly number[] | Uint32Array {
  if (selection.kind === 'nodes') return selection.nodes;
  const nodes = Uint32Array.from({ length: nodeCount }, (_, node) => node);
  if (selection.count >= nodeCount) return nodes;
  for (let place = 0; place < selection.count; place++) {
    const other = place + integer(k0, k1, place, nodeCount - place);
    const held = nodes[place];
    nodes[place] = nodes[other];
    nodes[other] = held;
  }
  return nodes.subarray(0, selection.count);
}
