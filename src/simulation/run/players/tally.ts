import type { Damage } from '../../../model/index.ts';
import type { Counts } from '../../../model/node/counters.ts';
import type { Measurements } from '../../record/outcomes.ts';

/** What a player returns for a run. */
export interface RunResult extends Measurements {
  readonly converged: boolean;
  /**
   * The value that all nodes that are up hold in the end (for mean, the mean of their values); null if they do not agree.
   */
  readonly value: number | null;
  /**
   * Number of nodes that hold the final value, by round (see Curve); for mean, the largest value minus the smallest, to
   * 4 digits.
   */
  readonly curve: readonly number[];
  /** Present if the nodes were in other processes. */
  readonly timing?: RunTiming;
}

/** Measured costs of a run on other processes. They differ each time, and no result depends on them. */
export interface RunTiming {
  /** Processes that held the nodes. */
  readonly processes: number;
  readonly nodesPerHost: number;
  /** Maximum number of runs that share the processes at a time. */
  readonly runsAtOnce: number;
  /** Duration of the run in seconds, without the start and the configuration of the processes. */
  readonly wallSeconds: number;
  readonly exchangesPerSecond: number;
  /**
   * Median and 99th percentile of the latency of exchanges between hosts, in milliseconds, at most 9 % too large. They
   * include the time until it is the partner's turn. null: all partners were on the same host.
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
  /** Participations of the busiest node. */
  readonly busiest: number;
  readonly damage?: Damage;
  /** See Progress. */
  readonly cutOff?: number;
}

/** Measures a run round by round. */
export interface RunTally {
  /** Number of rounds so far. */
  readonly rounds: number;
  /**
   * Adds a round.
   *
   * @param holding number of nodes that hold the final value after it
   * @param height the number for the curve (see RunResult)
   */
  add(holding: number, height: number): void;
  /**
   * Adds the times of the last round, if nodes have clocks.
   *
   * @param arrivals see Played
   * @param timeOf returns the time of a place in the order of the round
   */
  addTimes(arrivals: readonly number[], timeOf: (place: number) => Promise<number>): Promise<void>;
  end(end: RunEnd): RunResult;
}

/** Begins the tally of a run with the numbers of its start; see RunTally.add. */
export function createTally(nodes: number, holding: number, height: number): RunTally {
  const half = Math.ceil(0.5 * nodes);
  const most = Math.ceil(0.9 * nodes);
  const nearlyAll = Math.ceil(0.99 * nodes);
  let t50 = holding >= half ? 0 : null;
  let t90 = holding >= most ? 0 : null;
  let t99 = holding >= nearlyAll ? 0 : null;
  let times: (number | null)[] | null =
    t50 === null ? null : [t50, t90, t99, holding === nodes ? 0 : null];
  let tLast = 0;
  const curve = createCurve();
  curve.add(height);
  // A getter for `rounds` would make this object many times slower to create.
  const tally: RunTally & { rounds: number } = {
    rounds: 0,
    add(now, next) {
      const rounds = ++tally.rounds;
      if (now >= half) t50 ??= rounds;
      if (now >= most) t90 ??= rounds;
      if (now >= nearlyAll) t99 ??= rounds;
      if (now > holding) tLast = rounds;
      holding = now;
      curve.add(next);
    },
    async addTimes(arrivals, timeOf) {
      // Nodes can only forget the value between two rounds.
      const before = holding - arrivals.length;
      times ??= [null, null, null, null];
      for (const [index, size] of [half, most, nearlyAll, nodes].entries()) {
        if (holding >= size) times[index] ??= await timeOf(arrivals[size - before - 1]);
      }
    },
    end: ({ converged, value, counts, busiest, damage, cutOff = 0 }) => ({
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
      curve: curve.values,
      sums: damage ? sumsOf(damage) : null,
      counts,
    }),
  };
  return tally;
}

/** Adds up the balance in the order of nodes, so that the sums are the same wherever the nodes are. */
function sumsOf({ isDown, sums }: Damage): Measurements['sums'] {
  if (sums === null) return null;
  const total = { up: 0, down: 0, missing: 0 };
  for (let node = 0; node < sums.held.length; node++) {
    total[isDown(node) ? 'down' : 'up'] += sums.held[node];
    total.missing += sums.missing[node];
  }
  return total;
}

/** Longer runs keep only the beginning of their curve. */
const MOST_ROUNDS = 100_000;

/** Collects a number per round that shows how far a value has spread. */
interface Curve {
  /** Adds the number after a round. The first call takes the number before round 1. */
  add(value: number): void;
  /** The numbers by round from 0 to the last change: the last one holds until the run ends. At most 100,001 rounds. */
  readonly values: readonly number[];
}

/** Creates an empty curve. Rounds without a change take no memory at its end. */
export function createCurve(): Curve {
  const values: number[] = [];
  let round = 0;
  return {
    values,
    add(value) {
      const last = values.at(-1);
      if (value !== last && round <= MOST_ROUNDS) {
        while (values.length < round) values.push(last!);
        values.push(value);
      }
      round++;
    },
  };
}
