/**
 * The end of a run of exchanges, and its outcomes. As in rounds, it ends when the nodes that are up agree, but not before
 * the last has joined. A minimum or maximum is the one item. It is delivered to a live node that holds it at the end and
 * did not start with it, at the time from which the node has held it. A mean is delivered to all live nodes at once, by
 * the agreement.
 */
import { spread } from '../../model/node/aggregate.ts';
import type { Beginning } from '../../model/node/progress.ts';
import { createDeliveries } from './deliveries.ts';
import type { Spread, TimedMeasurements } from './measurements.ts';
import type { RunContext } from './post.ts';

/** Watches the values of nodes, and stops the driver. Times are microseconds since the nodes started. */
export interface Agreement {
  /** By node. The workload changes them. */
  readonly values: Float64Array;
  /** Returns the length of the final value's path if a node sends it on; 0 if it does not hold it, and for a mean. */
  hopsFrom(node: number): number;
  /** Notes that a node has heard a datagram with these hops. */
  hear(node: number, hops: number, hasChanged: boolean): void;
  /** Notes that a node has its start value. */
  restart(node: number): void;
  /** Notes that the final value arrives at a time. Until then, nodes do not agree on another, even if no holder is up. */
  expect(time: number): void;
  end(): Pick<TimedMeasurements, 'spread' | 'value' | 'meanError'>;
}

/** What it needs of the driver. */
interface Clock {
  now(): number;
  at(time: number, action: (argument: number) => void, argument: number): void;
  stop(): void;
}

/** Creates the agreement on these values, which the caller changes. */
export function createAgreement(
  { configuration, time, faults }: RunContext,
  driver: Clock,
  values: Float64Array,
  { values: start, final, allowed }: Beginning,
): Agreement {
  const isMean = configuration.aggregate === 'mean';
  const most = isMean ? allowed : 0;
  /** By node: 1 + the length of the path on which the final value came, or 0 without it; since when; further copies. */
  const paths = Uint32Array.from(start, (value) => +(!isMean && value === final));
  const since = new Float64Array(values.length);
  const duplicates = new Uint32Array(values.length);
  /**
   * The nodes with the least and the greatest value at the last search. As long as these two disagree, nobody else
   * matters. A node changes about once a period, so searches take a constant time for each turn.
   */
  let [low, high] = [0, 0];
  let isCheckDue = false;
  let expected = 0;
  let agreedAt: number | null = null;

  const isUp = (node: number, when: number) =>
    !faults.hasOutages || !(faults.isCrashed(node, when) || faults.isPaused(node, when));
  const areClose = () => values[high] - values[low] <= most;

  function check(): void {
    const now = driver.now();
    isCheckDue = false;
    if (now < faults.lastJoin) return;
    if (!areClose() && isUp(low, now) && isUp(high, now)) return;
    let found = 0;
    for (let node = 0; node < values.length; node++) {
      if (!isUp(node, now)) continue;
      if (found++ === 0) low = high = node;
      if (values[node] < values[low]) low = node;
      // A value that is not a number agrees with none.
      if (values[node] > values[high] || Number.isNaN(values[node])) high = node;
    }
    if (found === 0 || !areClose()) return;
    if (values[low] !== final && now < expected) checkAt(expected);
    else {
      agreedAt = now;
      driver.stop();
    }
  }

  /** A check waits for the events that are due at its time, so that it sees all nodes that stop or come back at once. */
  function checkAt(when: number): void {
    isCheckDue ||= when === driver.now();
    driver.at(when, check, 0);
  }

  const changes: number[] = [time.warmUp];
  faults.forEachChange((_, when) => changes.push(when));
  const instants = Float64Array.from(changes).sort();

  /** Checks at the start and whenever nodes stop or come back. */
  function onInstant(index: number): void {
    check();
    let next = index + 1;
    while (instants[next] === instants[index]) next++;
    if (next < instants.length) driver.at(instants[next], onInstant, next);
  }
  driver.at(time.warmUp, onInstant, 0);

  function spreadBy(end: number): Spread {
    const live = Array.from(values.keys()).filter((node) => faults.goneAt[node] > end);
    const pairs = live.filter((node) => isMean || start[node] !== final);
    const reached = pairs.filter((node) => (isMean ? agreedAt !== null : paths[node] > 0));
    const times = Float64Array.from(reached, (node) => (isMean ? end : since[node])).sort();
    // Only the times matter for the quantiles and the curve, so a node 0 delivers to one node after the other.
    const deliveries = createDeliveries(pairs.length + 1, {
      ...faults,
      hasOutages: false,
      goneAt: new Float64Array(pairs.length + 1).fill(Infinity),
    });
    deliveries.publish([0], time.warmUp);
    for (const [index, when] of times.entries()) deliveries.deliver(index + 1, 0, 0, when);
    const mean = reached.reduce((sum, node) => sum + paths[node] - 1, 0) / reached.length;
    const max = reached.reduce((longest, node) => Math.max(longest, paths[node] - 1), 0);
    const copies = live.reduce((sum, node) => sum + duplicates[node], 0);
    return {
      ...deliveries.end(),
      hops: max > 0 ? { mean, max } : null,
      ...{ duplicates: copies, firstDuplicates: copies },
    };
  }

  return {
    values,
    hopsFrom: (node) => paths[node],
    hear(node, hops, hasChanged) {
      if (hops > 0 && paths[node] > 0) duplicates[node]++;
      if (!hasChanged) return;
      paths[node] = !isMean && values[node] === final ? 1 + Math.max(1, hops) : 0;
      since[node] = driver.now();
      if (!isCheckDue) checkAt(driver.now());
    },
    restart(node) {
      paths[node] = +(!isMean && values[node] === final);
    },
    expect(when) {
      expected = Math.max(expected, when);
    },
    end() {
      const end = agreedAt ?? time.warmUp + time.duration - 1;
      const up = Array.from(values.keys()).filter((node) => isUp(node, end));
      const mean = up.reduce((sum, node) => sum + values[node], 0) / up.length;
      const range = spread(start);
      const error = Math.abs(mean - final) / (range || 1);
      return {
        spread: spreadBy(end),
        value: agreedAt === null ? null : isMean ? mean : values[low],
        meanError: isMean && Number.isFinite(error) ? error : null,
      };
    },
  };
}
