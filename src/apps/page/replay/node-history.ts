import type { ExplainedPick, RoundExchanges, Steps } from '../../../engine/index.ts';

/** The history of one node up to a round. */
export interface NodeStory {
  /** The values by round, from the start. */
  readonly values: readonly number[];
  readonly participations: number;
  /** The weights for its next pick, one per neighbor. */
  readonly weights: Float64Array;
  /** The neighbors that it has exchanged with, ascending. */
  readonly meetings: readonly Meeting[];
  /** Its last pick; null before the first. */
  readonly choice: ExplainedPick | null;
}

/** The exchanges between a node and one neighbor. */
export interface Meeting {
  readonly node: number;
  /** Number of exchanges initiated by the node, and by the neighbor. */
  readonly initiated: number;
  readonly answered: number;
  readonly lastRound: number;
}

/** Collects the story of one node during a run. */
export interface StoryTeller {
  readonly node: number;
  /** Must be called after each round. */
  hear(round: number): void;
  tell(nameOf: (node: number) => string): NodeStory;
}

/** Creates the teller for a run that has just begun. `steps` must record the picks of this node. */
export function createStoryTeller(steps: Steps, node: number): StoryTeller {
  const values = [steps.values[node]];
  const met = new Map<number, { initiated: number; answered: number; lastRound: number }>();

  function meetingWith(other: number, round: number) {
    const meeting = met.get(other) ?? { initiated: 0, answered: 0, lastRound: round };
    meeting.lastRound = round;
    met.set(other, meeting);
    return meeting;
  }

  function meet({ initiators, partners, fates }: RoundExchanges, round: number): void {
    for (let turn = 0; turn < initiators.length; turn++) {
      if (initiators[turn] === node) meetingWith(partners[turn], round).initiated++;
      // A partner whose request was lost knows of nothing.
      else if (partners[turn] === node && fates[turn] !== 'request lost')
        meetingWith(initiators[turn], round).answered++;
    }
  }

  return {
    node,
    hear(round) {
      values.push(steps.values[node]);
      meet(steps.exchanges(), round);
    },
    tell(nameOf) {
      const meetings = Array.from(met, ([other, meeting]) => ({ node: other, ...meeting }));
      return {
        values: [...values],
        participations: steps.participations[node],
        weights: steps.weightsOf(node),
        meetings: meetings.sort((a, b) => a.node - b.node),
        choice: steps.explain(nameOf),
      };
    },
  };
}
