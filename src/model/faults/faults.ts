import { deriveKey, type Key, keyOf, Purpose, word } from '../../base/random/index.ts';
import type { HostConfiguration } from '../configuration.ts';
import { hasReplies, PLAIN } from '../node/settings.ts';
import { CUT_OFF, createOutage, DOWN, GONE, MAY_FORGET, RESTARTED, select } from './outages.ts';

/** What happens to the messages of an exchange. A reply can only be lost if the partner sends one. */
export type Fate = 'delivered' | 'request lost' | 'reply lost';

/** The faults of one round. */
export interface RoundFaults {
  /** By node, a bit for each of the next five functions; see outages.ts. Rounds with the same bits share the array. */
  readonly states: Uint8Array;
  isDown(node: number): boolean;
  /** Whether a node is down for good. */
  isGone(node: number): boolean;
  /** Whether a node may get its start value back in a later round. */
  mayForget(node: number): boolean;
  /** Whether a node gets its start value back in this round. Another outage may still keep it down. */
  isRestarted(node: number): boolean;
  /** Whether a node is among the selected nodes of a partition that is in effect. */
  isCutOff(node: number): boolean;
  /** The nodes that are restarted. */
  readonly restarted: readonly number[];
  /** The key of the draws for lost messages. Their counter is the place of the exchange; attempt 0 is for its request, and 1 for its reply. */
  readonly lossKey: Key;
  /** Returns the fate of an exchange by its place in the round. Its request is also lost if the partner is down. */
  fateOf(place: number, initiator: number, partner: number): Fate;
}

/** The faults of a run. */
export interface Faults {
  /** Begins a run (repetition counts from 1). */
  begin(repetition: number): void;
  /**
   * Returns the faults of a round (from 1). The result stays valid. Rounds can be asked for in any order, since a host may
   * hear from one that is some rounds ahead; ascending order is fastest.
   */
  ofRound(round: number): RoundFaults;
}

/** The part of a configuration that decides the faults. */
export interface FaultsConfiguration
  extends Pick<HostConfiguration, 'faults' | 'behavior' | 'seed' | 'graphWords'> {
  readonly graph: { readonly nodeCount: number };
}

/** Returns the number below which a 32-bit draw loses a message, for the probability of a loss. */
export function lossLimitOf(loss: number): number {
  return loss * 2 ** 32;
}

/** Creates the faults of a simulation; null if it has none. */
export function createFaults(simulation: FaultsConfiguration): Faults | null {
  if (simulation.faults === undefined) return null;
  const { loss, outages, partitions } = simulation.faults;
  const { nodeCount } = simulation.graph;
  const canLoseReplies = hasReplies(simulation.behavior ?? PLAIN);
  const limit = lossLimitOf(loss);
  const affected = outages.map((outage) => createOutage(outage, nodeCount));
  /** By partition, whether each node is selected. */
  const sides = partitions.map(() => new Uint8Array(nodeCount));
  let run = 1;
  let losses: Key = { k0: 0, k1: 0 };
  /** The round that the outages are in (0: the start), and the nodes in it. */
  let current = 0;
  let marked = { states: new Uint8Array(nodeCount), restarted: [] as number[] };

  function beginOutages(): void {
    current = 0;
    for (const [index, outage] of affected.entries()) {
      outage.begin(keyOf(simulation, Purpose.outage, run, index));
    }
  }

  const cutsOf = (round: number) =>
    partitions.flatMap(({ from, until, isOneWay }, index) =>
      round >= from && round < until ? [{ side: sides[index], isOneWay }] : [],
    );

  /** Brings the outages to a round. Nodes that restarted in an earlier round do not count as restarted. */
  function goTo(round: number): void {
    if (round <= current) beginOutages();
    const skips = round - 1 > current;
    let isNew = skips || partitions.some(({ from, until }) => [1, from, until].includes(round));
    for (const outage of affected) {
      if (skips) outage.advance(round - 1);
      isNew = outage.advance(round) || isNew;
    }
    current = round;
    if (!isNew) return;
    marked = { states: new Uint8Array(nodeCount), restarted: [] };
    for (const outage of affected) outage.mark(marked.states, marked.restarted);
    for (const { side } of cutsOf(round)) {
      for (let node = 0; node < nodeCount; node++) marked.states[node] |= side[node] * CUT_OFF;
    }
  }

  return {
    begin(repetition) {
      losses = keyOf(simulation, Purpose.loss, repetition);
      run = repetition;
      beginOutages();
      for (const [index, side] of sides.entries()) {
        const key = keyOf(simulation, Purpose.partition, repetition, index);
        side.fill(0);
        for (const node of select(partitions[index].nodes, nodeCount, key)) side[node] = 1;
      }
    },
    ofRound(round) {
      goTo(round);
      const { states, restarted } = marked;
      const lossKey = deriveKey([round], losses);
      const cuts = cutsOf(round);
      const isCut = (sender: number, receiver: number) =>
        cuts.some(({ side, isOneWay }) =>
          isOneWay ? side[sender] > side[receiver] : side[sender] !== side[receiver],
        );
      const isLost = (sender: number, receiver: number, place: number, attempt: number) =>
        (cuts.length > 0 && isCut(sender, receiver)) ||
        (limit > 0 && word(lossKey.k0, lossKey.k1, place, attempt) < limit);
      return {
        states,
        restarted,
        lossKey,
        isDown: (node) => (states[node] & DOWN) !== 0,
        isGone: (node) => (states[node] & GONE) !== 0,
        mayForget: (node) => (states[node] & MAY_FORGET) !== 0,
        isRestarted: (node) => (states[node] & RESTARTED) !== 0,
        isCutOff: (node) => (states[node] & CUT_OFF) !== 0,
        fateOf(place, initiator, partner) {
          const isDown = (states[partner] & DOWN) !== 0;
          if (isDown || isLost(initiator, partner, place, 0)) return 'request lost';
          return canLoseReplies && isLost(partner, initiator, place, 1)
            ? 'reply lost'
            : 'delivered';
        },
      };
    },
  };
}
