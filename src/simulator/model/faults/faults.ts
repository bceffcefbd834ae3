import { deriveKey, deriveStreamKey, type Key, Purpose, word } from '../../../base/random/index.ts';
import type { HostConfiguration } from '../configuration.ts';
import { hasReplies, PLAIN } from '../node/settings.ts';
import { CUT_OFF, createOutage, DOWN, GONE, MAY_FORGET, RESTARTED, select } from './outages.ts';

/** What happens to the messages of an exchange. A reply can only be lost if the partner sends one. */
export type DeliveryResult = 'delivered' | 'request lost' | 'reply lost';

/** The faults of one round. */
export interface RoundFaults {
  /**
   * Each node's state as bit flags (defined in outages.ts), with one bit for each of the five predicates below.
   * Consecutive rounds share the same array if no bit changes.
   */
  readonly states: Uint8Array;
  isDown(node: number): boolean;
  /** Whether a node is permanently down. */
  isGone(node: number): boolean;
  /** Whether a node may be reset to its start value in a later round. */
  mayForget(node: number): boolean;
  /**
   * Whether a node is reset to its start value in this round. The node can still be down, if a second outage also
   * affects it.
   */
  isRestarted(node: number): boolean;
  /** Whether a node is among the nodes that an active partition separates from the rest of the network. */
  isCutOff(node: number): boolean;
  /** The nodes that restart in this round. */
  readonly restarted: readonly number[];
  /**
   * The key of the random draws that decide which messages are lost. The counter of a draw is the exchange's position
   * in the round. The attempt number of a draw is 0 for the request and 1 for the reply. An epidemic uses the sender
   * and the receiver instead, so that its loop can skip the turns of idle nodes.
   */
  readonly lossKey: Key;
  /**
   * Returns what happens to the messages of the exchange at position `place` in the round. A request to a partner that
   * is down counts as lost.
   */
  drawFate(place: number, initiator: number, partner: number): DeliveryResult;
}

/** The faults of a run. */
export interface Faults {
  /** Starts a run. `repetition` counts from 1. */
  begin(repetition: number): void;
  /**
   * Returns the faults of a round (counted from 1). Later calls do not invalidate the result. Rounds can be requested
   * in any order, because a host may receive messages from another host that is several rounds ahead. Ascending order
   * is fastest. The earlier rounds of a running cluster, which are numbered up to 0, have the outages and partitions of
   * round 1, and lose messages of their own.
   */
  ofRound(round: number): RoundFaults;
}

/** The fields of a configuration that determine the faults. */
export interface FaultsConfiguration
  extends Pick<HostConfiguration, 'faults' | 'behavior' | 'seed' | 'graphWords' | 'runningFor'> {
  readonly graph: { readonly nodeCount: number };
}

/** Converts a loss probability to a threshold: a message is lost if its 32-bit random draw is below the threshold. */
export function toLossThreshold(loss: number): number {
  return loss * 2 ** 32;
}

/** Creates the faults of a simulation. Returns null if the simulation has none. */
export function createFaults(simulation: FaultsConfiguration): Faults | null {
  if (simulation.faults === undefined) return null;
  const { loss, outages, partitions } = simulation.faults;
  const { nodeCount } = simulation.graph;
  const { behavior = PLAIN } = simulation;
  const canLoseReplies = hasReplies(behavior);
  const drawsByEdge = behavior.beta !== null;
  const limit = toLossThreshold(loss);
  const affected = outages.map((outage) => createOutage(outage, nodeCount));
  /** For each partition, an array with 1 for every selected node. */
  const sides = partitions.map(() => new Uint8Array(nodeCount));
  let run = 1;
  let losses: Key = { k0: 0, k1: 0 };
  /**
   * `current` is the round to which the outages have advanced, or 0 before the first round. `marked` holds the node
   * states for that round.
   */
  let current = 0;
  let marked = { states: new Uint8Array(nodeCount), restarted: [] as number[] };

  function beginOutages(): void {
    current = 0;
    for (const [index, outage] of affected.entries()) {
      outage.begin(deriveStreamKey(simulation, Purpose.outage, run, index));
    }
  }

  const listActivePartitions = (round: number) =>
    partitions.flatMap(({ from, until, isOneWay }, index) =>
      round >= from && round < until ? [{ side: sides[index], isOneWay }] : [],
    );

  /**
   * Advances the outages to `round`. If the outages have already passed that round, they are recomputed from the start
   * of the run. If rounds are skipped, nodes that restarted in those rounds are not reported as restarted.
   */
  function seekToRound(round: number): void {
    if (round === current) return;
    if (round < current) beginOutages();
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
    for (const { side } of listActivePartitions(round)) {
      for (let node = 0; node < nodeCount; node++) marked.states[node] |= side[node] * CUT_OFF;
    }
  }

  return {
    begin(repetition) {
      losses = deriveStreamKey(simulation, Purpose.loss, repetition);
      run = repetition;
      beginOutages();
      for (const [index, side] of sides.entries()) {
        const key = deriveStreamKey(simulation, Purpose.partition, repetition, index);
        side.fill(0);
        for (const node of select(partitions[index].nodes, nodeCount, key)) side[node] = 1;
      }
    },
    ofRound(round) {
      seekToRound(Math.max(1, round));
      const { states, restarted } = marked;
      const lossKey = deriveKey([round], losses);
      const cuts = listActivePartitions(current);
      const isCut = (sender: number, receiver: number) =>
        cuts.some(({ side, isOneWay }) =>
          isOneWay ? side[sender] > side[receiver] : side[sender] !== side[receiver],
        );
      const draw = (counter: number, attempt: number) =>
        word(lossKey.k0, lossKey.k1, counter, attempt);
      const isLost = (sender: number, receiver: number, place: number, attempt: number) =>
        (cuts.length > 0 && isCut(sender, receiver)) ||
        (limit > 0 && (drawsByEdge ? draw(sender, receiver) : draw(place, attempt)) < limit);
      return {
        states,
        restarted,
        lossKey,
        isDown: (node) => (states[node] & DOWN) !== 0,
        isGone: (node) => (states[node] & GONE) !== 0,
        mayForget: (node) => (states[node] & MAY_FORGET) !== 0,
        isRestarted: (node) => (states[node] & RESTARTED) !== 0,
        isCutOff: (node) => (states[node] & CUT_OFF) !== 0,
        drawFate(place, initiator, partner) {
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
