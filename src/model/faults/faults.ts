import { keyOf, Purpose } from '../../base/random/index.ts';
import type { HostConfiguration } from '../configuration.ts';
import { hasReplies, PLAIN } from '../node/settings.ts';
import { createLosses, isLost } from './message-loss.ts';
import { createOutage, select } from './outages.ts';

/** What happens to the messages of an exchange. A reply can only be lost if the partner sends one. */
export type Fate = 'delivered' | 'request lost' | 'reply lost';

/** The faults of one round. */
export interface RoundFaults {
  isDown(node: number): boolean;
  /** Whether a node is down for good. */
  isGone(node: number): boolean;
  /** Whether a node may get its start value back in a later round. */
  mayForget(node: number): boolean;
  /** Whether a node gets its start value back in this round. Another outage may still keep it down. */
  isRestarted(node: number): boolean;
  /** Whether a node is among the selected nodes of a partition that is in effect. */
  isCutOff(node: number): boolean;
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

/** The bits of a node's state in a round. */
const DOWN = 1;
const GONE = 2;
const RESTARTED = 4;
const MAY_FORGET = 8;

/** Creates the faults of a simulation; null if it has none. */
export function createFaults(simulation: FaultsConfiguration): Faults | null {
  if (simulation.faults === undefined) return null;
  const { loss, outages, partitions } = simulation.faults;
  const { nodeCount } = simulation.graph;
  const canLoseReplies = hasReplies(simulation.behavior ?? PLAIN);
  const states = outages.map((outage) => createOutage(outage, nodeCount));
  /** By partition, whether each node is selected. */
  const sides = partitions.map(() => new Uint8Array(nodeCount));
  const losses = createLosses(loss, simulation);
  let run = 1;
  /** The round that the states are in; 0: the start. */
  let current = 0;

  function beginOutages(): void {
    current = 0;
    for (const [index, state] of states.entries()) {
      state.begin(keyOf(simulation, Purpose.outage, run, index));
    }
  }

  /** Brings the states to a round. Nodes that restarted in an earlier round do not count as restarted. */
  function goTo(round: number): void {
    if (round <= current) beginOutages();
    if (round - 1 > current) for (const state of states) state.advance(round - 1);
    for (const state of states) state.advance(round);
    current = round;
  }

  return {
    begin(repetition) {
      losses.begin(repetition);
      run = repetition;
      beginOutages();
      for (const [index, side] of sides.entries()) {
        const key = keyOf(simulation, Purpose.partition, repetition, index);
        side.fill(0);
        for (const node of select(partitions[index].nodes, nodeCount, key)) side[node] = 1;
      }
    },
    ofRound(round) {
      const key = losses.keyOf(round);
      const bits = new Uint8Array(nodeCount);
      goTo(round);
      for (const [index, state] of states.entries()) {
        const { forgets } = outages[index];
        for (let node = 0; node < nodeCount; node++) {
          if (state.isDown(node)) bits[node] |= state.willChange(node) ? DOWN : DOWN | GONE;
          if (!forgets) continue;
          if (state.isRestarted(node)) bits[node] |= RESTARTED;
          if (state.willChange(node)) bits[node] |= MAY_FORGET;
        }
      }
      const cuts = partitions.flatMap(({ from, until, isOneWay }, index) =>
        round >= from && round < until ? [{ side: sides[index], isOneWay }] : [],
      );
      const isCut = (sender: number, receiver: number) =>
        cuts.some(({ side, isOneWay }) =>
          isOneWay ? side[sender] > side[receiver] : side[sender] !== side[receiver],
        );
      return {
        isDown: (node) => (bits[node] & DOWN) !== 0,
        isGone: (node) => (bits[node] & GONE) !== 0,
        mayForget: (node) => (bits[node] & MAY_FORGET) !== 0,
        isRestarted: (node) => (bits[node] & RESTARTED) !== 0,
        isCutOff: (node) => cuts.some(({ side }) => side[node] === 1),
        fateOf(place, initiator, partner) {
          const isDown = (bits[partner] & DOWN) !== 0;
          if (isDown || isCut(initiator, partner) || isLost(losses, key, place, 0)) {
            return 'request lost';
          }
          if (!canLoseReplies) return 'delivered';
          return isCut(partner, initiator) || isLost(losses, key, place, 1)
            ? 'reply lost'
            : 'delivered';
        },
      };
    },
  };
}
