import type { Played, Progress } from '../../../model/index.ts';
import { createCurve } from './curve.ts';
import type { FurtherNumbers } from './further-numbers.ts';
import type { RunTiming } from './run-timing.ts';

/** The outcome of a run. */
export interface RunResult {
  readonly rounds: number;
  readonly converged: boolean;
  /**
   * The value that all nodes that are up hold in the end (for mean, the mean of their values); null if they do not agree.
   */
  readonly value: number | null;
  readonly exchanges: number;
  /** Exchanges that changed a value. */
  readonly useful: number;
  /** The first round in which 50, 90, 99 % of the nodes hold the final value; null: never. */
  readonly t50: number | null;
  readonly t90: number | null;
  readonly t99: number | null;
  /** Participations per round of the busiest node. */
  readonly maxLoad: number;
  /**
   * Number of nodes that hold the final value, by round (see Curve); for mean, the largest value minus the smallest, to
   * 4 digits.
   */
  readonly curve: readonly number[];
  readonly further: FurtherNumbers;
  /** Present if the nodes were in other processes. */
  readonly timing?: RunTiming;
}

/** Collects the numbers of a run by round. */
export interface Tally {
  /** Number of rounds so far. */
  readonly rounds: number;
  /**
   * Adds a round.
   *
   * @param height the number for the curve (see RunResult)
   */
  add(played: Pick<Played & Progress, 'exchanges' | 'useful' | 'holding'>, height: number): void;
  /**
   * Returns the outcome of the run.
   *
   * @param busiest participations of the busiest node
   */
  end(
    busiest: number,
    rest: Pick<RunResult, 'converged' | 'value' | 'further'>,
  ): Omit<RunResult, 'timing'>;
}

/**
 * Begins the tally of a run.
 *
 * @param holding number of nodes that hold the final value at the start
 * @param height the first number of the curve
 */
export function createTally(nodeCount: number, holding: number, height: number): Tally {
  const half = Math.ceil(0.5 * nodeCount);
  const most = Math.ceil(0.9 * nodeCount);
  const nearlyAll = Math.ceil(0.99 * nodeCount);
  let t50 = holding >= half ? 0 : null;
  let t90 = holding >= most ? 0 : null;
  let t99 = holding >= nearlyAll ? 0 : null;
  const curve = createCurve();
  curve.add(height);
  let exchanges = 0;
  let useful = 0;
  // A getter for `rounds` would make this object many times slower to create.
  const tally: Tally & { rounds: number } = {
    rounds: 0,
    add(played, next) {
      const rounds = ++tally.rounds;
      exchanges += played.exchanges;
      useful += played.useful;
      if (played.holding >= half) t50 ??= rounds;
      if (played.holding >= most) t90 ??= rounds;
      if (played.holding >= nearlyAll) t99 ??= rounds;
      curve.add(next);
    },
    end: (busiest, { converged, value, further }) => ({
      rounds: tally.rounds,
      converged,
      value,
      exchanges,
      useful,
      t50,
      t90,
      t99,
      maxLoad: busiest / tally.rounds,
      curve: curve.values,
      further,
    }),
  };
  return tally;
}
