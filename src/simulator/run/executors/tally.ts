import type { Damage } from '../../model/index.ts';
import type { Counts } from '../../model/node/counters.ts';
import type { Measurements } from '../../record/outcomes.ts';

/** The result of a round-based run. */
export interface RunResult extends Measurements {
  readonly converged: boolean;
  /**
   * The value that all running nodes hold at the end (for `mean`, the mean of their values); null if they do not agree.
   */
  readonly value: number | null;
  /**
   * The progress of the run, with one entry per round (see `Curve`). Each entry is the number of nodes that hold the
   * final value. If the aggregate is `mean`, each entry is instead the largest node value minus the smallest, to 4
   * significant digits.
   */
  readonly curve: readonly number[];
  /** The curves of `Progress.active` and of `meanError`. Each is valid only if the run has that measurement. */
  readonly activeNodes: readonly number[];
  readonly meanErrors: readonly number[];
  /** The run's wall-clock timing. Present only if the nodes ran in other processes. */
  readonly timing?: RunTiming;
}

/**
 * The measured costs of a run whose nodes were in other processes. These numbers vary each time the run is repeated,
 * and no simulation result depends on them.
 */
export interface RunTiming {
  /** Processes that held the nodes. */
  readonly processes: number;
  readonly nodesPerHost: number;
  /** Maximum number of runs that share the processes at a time. */
  readonly runsAtOnce: number;
  /** Duration of the run in seconds, excluding the startup and configuration of the processes. */
  readonly wallSeconds: number;
  readonly exchangesPerSecond: number;
  /**
   * The p50 and p99 latency of exchanges between hosts, in milliseconds. The values may be up to 9% too high. They
   * include the time spent waiting for the partner's turn. Null if every exchange was between nodes on the same host.
   */
  readonly latencyP50: number | null;
  readonly latencyP99: number | null;
  /** Bytes that hosts sent each other in the rounds of this run, without TCP's overhead. */
  readonly bytes: number;
  /** Exchanges that were retried. */
  readonly retries: number;
  /** How often the whole run was repeated after a failure. */
  readonly replays: number;
}

/** The state of a run at its end. */
interface RunEnd extends Pick<RunResult, 'converged' | 'value'> {
  /** The counters, summed over all rounds. */
  readonly counts: Counts;
  /** The number of exchanges that the busiest node took part in. */
  readonly busiest: number;
  readonly damage?: Damage;
  /** The number of nodes that are cut off; see `Progress.cutOff`. */
  readonly cutOff?: number;
  /** See `Measurements.forgetful`. */
  readonly forgetful?: number;
}

/** Measures a run round by round. */
export interface RunTally {
  /** Number of rounds so far. */
  readonly rounds: number;
  /**
   * Adds a round.
   *
   * @param holding the number of nodes that hold the final value after the round
   * @param height the round's value in the curve (see `RunResult.curve`)
   */
  add(holding: number, height: number): void;
  /** Records the number of active nodes after a round of an epidemic. */
  addActive(active: number): void;
  /** Records the error of the mean after a round. It is not finite if no node is up, and the curve then stays level. */
  addMeanError(error: number): void;
  /**
   * Records the exact time at which 50%, 90%, 99% or 100% of the nodes held the final value, if that happened in the
   * round that was just added. Used only if nodes have their own clocks.
   *
   * @param arrivals the turns in which a node received the final value, as indices into the round's sequence of turns
   * @param timeOf returns the time of the turn with such an index
   */
  addTimes(arrivals: readonly number[], timeOf: (place: number) => Promise<number>): Promise<void>;
  end(end: RunEnd): RunResult;
}

/** Creates the tally of a run. `holding` and `height` are the values before round 1; see `RunTally.add`. */
export function createTally(nodes: number, holding: number, height: number): RunTally {
  const half = Math.ceil(0.5 * nodes);
  const ninetyPercent = Math.ceil(0.9 * nodes);
  const nearlyAll = Math.ceil(0.99 * nodes);
  let t50 = holding >= half ? 0 : null;
  let t90 = holding >= ninetyPercent ? 0 : null;
  let t99 = holding >= nearlyAll ? 0 : null;
  let times: (number | null)[] | null =
    t50 === null ? null : [t50, t90, t99, holding === nodes ? 0 : null];
  let tLast = 0;
  const curve = createCurve();
  curve.add(height);
  let peak = holding;
  const activeNodes = createCurve();
  activeNodes.add(holding);
  let meanError: number | null = null;
  const meanErrors = createCurve();
  meanErrors.add(0);
  // A getter for `rounds` would make this object many times slower to create.
  const tally: RunTally & { rounds: number } = {
    rounds: 0,
    add(now, next) {
      const rounds = ++tally.rounds;
      if (now >= half) t50 ??= rounds;
      if (now >= ninetyPercent) t90 ??= rounds;
      if (now >= nearlyAll) t99 ??= rounds;
      if (now > holding) tLast = rounds;
      holding = now;
      curve.add(next);
    },
    addActive(active) {
      peak = Math.max(peak, active);
      activeNodes.add(active);
    },
    addMeanError(error) {
      meanError = Number.isFinite(error) ? error : null;
      meanErrors.add(meanError === null ? meanErrors.values.at(-1)! : roundError(meanError));
    },
    async addTimes(arrivals, timeOf) {
      // The number of nodes that held the final value at the start of this round. Subtracting the arrivals is enough,
      // because nodes can forget the value only between rounds.
      const before = holding - arrivals.length;
      times ??= [null, null, null, null];
      for (const [index, size] of [half, ninetyPercent, nearlyAll, nodes].entries()) {
        if (holding >= size) times[index] ??= await timeOf(arrivals[size - before - 1]);
      }
    },
    end: ({ converged, value, counts, busiest, damage, cutOff = 0, forgetful = 0 }) => ({
      rounds: tally.rounds,
      converged,
      value,
      nodes,
      holding,
      cutOff,
      t50,
      t90,
      t99,
      tLast,
      times,
      maxLoad: busiest / tally.rounds,
      forgetful,
      peak,
      meanError,
      curve: curve.values,
      activeNodes: activeNodes.values,
      meanErrors: meanErrors.values,
      sums: damage ? computeSums(damage) : null,
      counts,
    }),
  };
  return tally;
}

/** A smaller error of the mean comes from rounding, and is 0 in a stored row too. */
const MIN_MEAN_ERROR = 5e-13;

function roundError(error: number): number {
  return error < MIN_MEAN_ERROR ? 0 : Number(error.toPrecision(4));
}

/**
 * Adds up how much of the sum of all values is held by nodes that are up, held by nodes that are down, or lost. The
 * values are added in node index order, so that rounding does not depend on how the nodes are distributed over hosts.
 */
function computeSums({ isDown, sums }: Damage): Measurements['sums'] {
  if (sums === null) return null;
  const total = { up: 0, down: 0, missing: 0 };
  for (let node = 0; node < sums.held.length; node++) {
    total[isDown(node) ? 'down' : 'up'] += sums.held[node];
    total.missing += sums.missing[node];
  }
  return total;
}

/** Maximum number of rounds in a curve. The curves of longer runs are truncated. */
const MAX_CURVE_ROUNDS = 100_000;

/** Collects one number per round that shows how far a value has spread. */
interface Curve {
  /** Adds the number for the next round. The first call receives the number before round 1. */
  add(value: number): void;
  /**
   * One number per round, from round 0 up to the last round in which the number changed. The last entry also applies to
   * all remaining rounds. There are at most 100,001 entries.
   */
  readonly values: readonly number[];
}

/** Creates an empty curve. Trailing rounds without a change take no memory. */
export function createCurve(): Curve {
  const values: number[] = [];
  let round = 0;
  return {
    values,
    add(value) {
      const last = values.at(-1);
      if (value !== last && round <= MAX_CURVE_ROUNDS) {
        while (values.length < round) values.push(last!);
        values.push(value);
      }
      round++;
    },
  };
}
