/**
 * Detects the end of a timed run of an exchange protocol, and computes its outcomes. As in a simulation in rounds, the
 * run ends when all running nodes agree, but not before the last node has joined.
 *
 * The outcomes are those of a broadcast, with the final value (the true minimum, maximum or mean) as the only item. A
 * minimum or maximum counts as delivered to each surviving node that holds it at the end but did not start with it. The
 * delivery time is when the node last acquired that value. A mean counts as delivered to all surviving nodes at the
 * moment when they agree.
 */
import { spread } from '../../model/node/aggregate.ts';
import type { RunStart } from '../../model/node/progress.ts';
import { createDeliveries } from './deliveries.ts';
import type { Spread, TimedMeasurements } from './measurements.ts';
import type { RunContext } from './run-context.ts';

/**
 * Watches the values of the nodes, and stops the driver when they agree. Times are microseconds since the nodes
 * started.
 */
export interface Agreement {
  /** The current values, indexed by node. The workload modifies this array. */
  readonly values: Float64Array;
  /**
   * Returns the hop count to put in a message in which this node forwards the final value (the true minimum or
   * maximum). Returns 0 if the node does not hold the final value, or if the aggregate is the mean.
   */
  hopsFrom(node: number): number;
  /**
   * Records that a node has received a datagram with the given hop count. `hasChanged` is whether the datagram changed
   * the node's value.
   */
  receive(node: number, hops: number, hasChanged: boolean): void;
  /** Records that a node has been reset to its start value. */
  restart(node: number): void;
  /**
   * Records that a message with the final value (the correct result) is in transit and will arrive at `time`. Until it
   * arrives, agreement on a different value does not end the run, even if every node that holds the final value is
   * down.
   */
  expect(time: number): void;
  end(): Pick<TimedMeasurements, 'spread' | 'value' | 'meanError'>;
}

/** The part of the driver that an `Agreement` needs. */
interface Clock {
  now(): number;
  at(time: number, action: (argument: number) => void, argument: number): void;
  stop(): void;
}

/** Creates an `Agreement` that watches `values`, which the caller modifies. */
export function createAgreement(
  { configuration, time, faults }: RunContext,
  driver: Clock,
  values: Float64Array,
  { values: start, final, allowed }: RunStart,
): Agreement {
  const isMean = configuration.aggregate === 'mean';
  const tolerance = isMean ? allowed : 0;
  /**
   * Arrays indexed by node. `paths` is 1 + the number of hops that the final value took to reach the node, or 0 if the
   * node does not hold that value. `since` is when the node's value last changed. `duplicates` counts the redundant
   * copies of the final value that the node has received.
   */
  const paths = Uint32Array.from(start, (value) => +(!isMean && value === final));
  const since = new Float64Array(values.length);
  const duplicates = new Uint32Array(values.length);
  /**
   * The nodes that had the lowest and highest values at the last scan of all nodes. As long as these two nodes
   * disagree, there is no agreement, so no new scan is needed. A node's value changes only about once per gossip
   * period, so the scans take amortized constant time per turn.
   */
  let low = 0;
  let high = 0;
  let isCheckDue = false;
  let expected = 0;
  let agreedAt: number | null = null;

  const isUp = (node: number, when: number) =>
    !faults.hasOutages || !(faults.isAbsent(node, when) || faults.isPaused(node, when));
  const areClose = () => values[high] - values[low] <= tolerance;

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
      // NaN never agrees with any value.
      if (values[node] > values[high] || Number.isNaN(values[node])) high = node;
    }
    if (found === 0 || !areClose()) return;
    if (values[low] !== final && now < expected) checkAt(expected);
    else {
      agreedAt = now;
      driver.stop();
    }
  }

  /**
   * Schedules a check for agreement. The check runs after the other events that are due at the same time, so that it
   * sees the effect of all crashes, pauses and recoveries at that instant.
   */
  function checkAt(when: number): void {
    isCheckDue ||= when === driver.now();
    driver.at(when, check, 0);
  }

  const changes: number[] = [time.warmUp];
  faults.forEachChange((_, when) => changes.push(when));
  const instants = Float64Array.from(changes).sort();

  /** Checks for agreement at the end of the warm-up and whenever nodes stop or recover. */
  function onInstant(index: number): void {
    check();
    let next = index + 1;
    while (instants[next] === instants[index]) next++;
    if (next < instants.length) driver.at(instants[next], onInstant, next);
  }
  driver.at(time.warmUp, onInstant, 0);

  function computeSpread(end: number): Spread {
    const survivors = Array.from(values.keys()).filter((node) => faults.goneAt[node] > end);
    const pairs = survivors.filter((node) => isMean || start[node] !== final);
    const reached = pairs.filter((node) => (isMean ? agreedAt !== null : paths[node] > 0));
    const times = Float64Array.from(reached, (node) => (isMean ? end : since[node])).sort();
    // Reuse `Deliveries` to compute the quantiles and the curve of the delivery times. It does not matter who sent the
    // value, so record all deliveries as coming from a dummy node 0.
    const goneAt = new Float64Array(pairs.length + 1).fill(Infinity);
    const deliveries = createDeliveries(
      goneAt.length,
      { ...faults, hasOutages: false, goneAt },
      time,
    );
    // A value was never published if all nodes that start with it were down from the start and never passed it on.
    const isPublished =
      isMean ||
      reached.length > 0 ||
      start.some((value, node) => value === final && !faults.isCrashed(node, time.warmUp));
    deliveries.publish([0], time.warmUp);
    for (const [index, when] of times.entries()) deliveries.deliver(index + 1, 0, 0, when);
    const mean = reached.reduce((sum, node) => sum + paths[node] - 1, 0) / reached.length;
    const max = reached.reduce((maxHops, node) => Math.max(maxHops, paths[node] - 1), 0);
    const copies = survivors.reduce((sum, node) => sum + duplicates[node], 0);
    // If the nodes agreed while none was down, nothing would have changed in the rest of the run.
    const isSettled = agreedAt === null || survivors.every((node) => isUp(node, end));
    const { queued: _, ...delivered } = deliveries.end(
      isSettled ? time.warmUp + time.duration : end,
    );
    return {
      ...delivered,
      ...(!isPublished && { published: 0, delays: { arrived: [], missing: [] } }),
      hops: max > 0 ? { mean, max } : null,
      duplicates: copies,
      firstDuplicates: copies,
    };
  }

  return {
    values,
    hopsFrom: (node) => paths[node],
    receive(node, hops, hasChanged) {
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
        spread: computeSpread(end),
        value: agreedAt === null ? null : isMean ? mean : values[low],
        meanError: isMean && Number.isFinite(error) ? error : null,
      };
    },
  };
}
