import { deriveStreamKey, Purpose } from '../../../base/random/index.ts';
import type { HostConfiguration } from '../configuration.ts';
import { createFaults, type RoundFaults } from '../faults/faults.ts';
import { type Aggregate, finalValue, spread } from './aggregate.ts';
import { addCounts, type Counts, ZERO_COUNTS } from './counters.ts';
import { startValues } from './start.ts';

/** What happened in one completed round: its counters, and when nodes received the final value. */
export interface RoundActivity extends Readonly<Counts> {
  /**
   * When nodes received the final value, with one entry for each node that received it in this round. Each entry is the
   * position, within the round, of the exchange that delivered the value. Sorted in ascending order. Empty unless the
   * schedule is `asynchronous` and the aggregate is a minimum or maximum.
   */
  readonly arrivals: readonly number[];
}

/** The partial result of a round, covering the exchanges that a subset of the nodes initiated. */
export interface PartialRoundActivity extends RoundActivity {
  /** The number of nodes in the subset that still spread the rumor after the round; 0 if nodes cannot lose interest. */
  readonly spreading: number;
  /** Whether no node in the subset will ever pass the rumor on; see `Behavior.isStuck`. */
  readonly isStuck: boolean;
}

/** Merges the partial results of a round. */
export function mergeRoundActivity(parts: readonly PartialRoundActivity[]): PartialRoundActivity {
  return {
    ...parts.reduce(addCounts, { ...ZERO_COUNTS }),
    spreading: parts.reduce((sum, { spreading }) => sum + spreading, 0),
    isStuck: parts.every(({ isStuck }) => isStuck),
    arrivals: parts.flatMap(({ arrivals }) => arrivals).sort((a, b) => a - b),
  };
}

/** The progress of a run. */
export interface Progress {
  /**
   * Whether the run has converged. Normally this means that all nodes agree. If nodes can lose interest, it means that
   * no node spreads the rumor anymore.
   */
  readonly converged: boolean;
  /**
   * The number of nodes that hold the final value. When computing the mean, any value within the tolerance of the final
   * value counts.
   */
  readonly holding: number;
  /** The number of nodes that spread the rumor. Set only after a round of an epidemic. */
  readonly active?: number;
  /**
   * Set if the run ended because it is cut off: the number of nodes that are permanently down or outside the largest
   * connected component.
   */
  readonly cutOff?: number;
}

/** Whether a run has converged or is cut off. The round limit is not considered. */
export function isOver({ converged, cutOff }: Progress): boolean {
  return converged || cutOff !== undefined;
}

/** The start values of a run, and the target that it converges to. */
export interface RunStart {
  /** The start values by node. */
  readonly values: Float64Array;
  /** The value that all nodes should converge to. */
  readonly final: number;
  /** For the mean: the largest spread (max - min) that counts as converged. */
  readonly allowed: number;
}

/**
 * Computes the start values and target of a repetition (counted from 1). The result does not depend on how nodes are
 * assigned to hosts.
 */
export function computeRunStart(configuration: HostConfiguration, repetition: number): RunStart {
  const { graph, start, aggregate, redraw, tolerance } = configuration;
  const purpose = start.kind === 'source' ? Purpose.source : Purpose.start;
  const draw = redraw === 'run' ? [repetition] : [];
  const key = deriveStreamKey(configuration, purpose, ...draw);
  const values = startValues(graph, start, aggregate, key, findDown(configuration, repetition));
  return { values, final: finalValue(aggregate, values), allowed: tolerance * spread(values) };
}

/** Returns the nodes that are already down when a rumor starts, if it must not start there. */
function findDown(
  configuration: HostConfiguration,
  repetition: number,
): RoundFaults['isDown'] | undefined {
  const { runningFor, start, faults } = configuration;
  if (start.kind !== 'source' || !faults?.outages.length) return undefined;
  if (runningFor === undefined && !start.isUp) return undefined;
  const drawn = createFaults(configuration)!;
  drawn.begin(repetition);
  return drawn.ofRound(1).isDown;
}

/** Returns the `faults` for `computeProgress`. An epidemic waits for the nodes that come back, so only the others count. */
export function excusedNodes(
  { behavior }: Pick<HostConfiguration, 'behavior'>,
  faults: RoundFaults | null,
): Pick<RoundFaults, 'isDown'> | null {
  return faults && typeof behavior?.beta === 'number' ? { isDown: faults.isGone } : faults;
}

/** Upper bound for the rounding error of a mean, relative to the size of the values. */
const ROUNDING = 1e-9;

/**
 * Computes the progress of a run from the current values of its nodes.
 *
 * @param spreading 0 if no node spreads the rumor anymore, otherwise positive; null if nodes cannot lose interest
 * @param faults the faults of the latest round, or null. Nodes that are down are ignored when checking for agreement.
 * @param counted the number of nodes that hold the final value, if the caller already knows it. Only used for a minimum
 * or maximum.
 */
export function computeProgress(
  aggregate: Aggregate,
  values: Float64Array,
  { final, allowed, values: start }: RunStart,
  spreading: number | null = null,
  faults: Pick<RoundFaults, 'isDown'> | null = null,
  counted?: number,
): Progress {
  if (aggregate === 'mean') {
    const holding = countHolding(values, final, allowed);
    const converged = agree(values, allowed, faults);
    if (!converged || faults !== null) return { converged, holding };
    // If the protocol conserves the mean, the exact mean lies within the range of the values, but rounding may have
    // moved `final` outside that range.
    const maxError = allowed + ROUNDING * (Math.abs(final) + spread(start));
    const isMean = countHolding(values, final, maxError) === values.length;
    return { converged, holding: isMean ? values.length : holding };
  }
  const holding = counted ?? countHolding(values, final);
  if (spreading !== null) return { converged: spreading === 0, holding };
  if (faults === null) return { converged: holding === values.length, holding };
  return { converged: agree(values, 0, faults), holding };
}

/**
 * Whether at least one node is up and the values of all running nodes differ by at most `tolerance`. Returns as soon as
 * it finds two values that differ by more.
 */
function agree(
  values: Float64Array,
  tolerance: number,
  faults: Pick<RoundFaults, 'isDown'> | null,
) {
  let low = Infinity;
  let high = -Infinity;
  for (let node = 0, { length } = values; node < length; node++) {
    const value = values[node];
    if ((value >= low && value <= high) || faults?.isDown(node)) continue;
    if (value < low) low = value;
    if (value > high) high = value;
    if (high - low > tolerance) return false;
  }
  return low <= high;
}

/** Counts the nodes whose value is within `tolerance` of the final value. */
export function countHolding(values: Float64Array, final: number, tolerance = 0): number {
  let holding = 0;
  for (let node = 0, { length } = values; node < length; node++) {
    holding += Math.abs(values[node] - final) <= tolerance ? 1 : 0;
  }
  return holding;
}
