import { keyOf, Purpose } from '../../base/random/index.ts';
import type { HostConfiguration } from '../configuration.ts';
import type { RoundFaults } from '../faults/faults.ts';
import { type Aggregate, finalValue, spread } from './aggregate.ts';
import { addCounts, type Counts, NO_COUNTS } from './counters.ts';
import { startValues } from './start.ts';

/** The exchanges of one round. */
export interface Played extends Readonly<Counts> {
  /**
   * With the schedule asynchronous: for each node that came to hold the final value, the place of its exchange in the
   * order of the round, ascending. Empty with other schedules, and for a mean.
   */
  readonly arrivals: readonly number[];
}

/** A part of the exchanges of a round: those that some of the nodes initiated. */
export interface PlayedPart extends Played {
  /** Number of these nodes that spread a rumor after the round; 0 if nodes cannot lose interest. */
  readonly spreading: number;
  /** Whether the rumor is stuck at all of these nodes; see Behavior. */
  readonly isStuck: boolean;
}

/** Adds up the parts of a round. */
export function addParts(parts: readonly PlayedPart[]): PlayedPart {
  return {
    ...parts.reduce(addCounts, { ...NO_COUNTS }),
    spreading: parts.reduce((sum, { spreading }) => sum + spreading, 0),
    isStuck: parts.every(({ isStuck }) => isStuck),
    arrivals: parts.flatMap(({ arrivals }) => arrivals).sort((a, b) => a - b),
  };
}

/** The progress of a run. */
export interface Progress {
  /** Whether the run is over: all nodes agree, or, if they can lose interest, none spreads the rumor any more. */
  readonly converged: boolean;
  /** Number of nodes that hold the final value; for mean, of nodes within the tolerance. */
  readonly holding: number;
  /** Present if the run is over because it is cut off: the number of nodes that are gone or outside the largest part. */
  readonly cutOff?: number;
}

/** Checks whether a run is over, whatever its limit of rounds. */
export function isOver({ converged, cutOff }: Progress): boolean {
  return converged || cutOff !== undefined;
}

/** The start of a run and the values at which it ends. */
export interface Beginning {
  /** The start values by node. */
  readonly values: Float64Array;
  /** The value that all nodes hold in the end. */
  readonly final: number;
  /** For mean: the maximum of max - min at the end. */
  readonly allowed: number;
}

/** Returns the beginning of a repetition (from 1). It does not depend on where the nodes are. */
export function beginningOf(configuration: HostConfiguration, repetition: number): Beginning {
  const { graph, start, aggregate, redraw, tolerance } = configuration;
  const purpose = start.kind === 'source' ? Purpose.source : Purpose.start;
  const draw = redraw === 'run' ? [repetition] : [];
  const key = keyOf(configuration, purpose, ...draw);
  const values = startValues(graph, start, aggregate, key);
  return { values, final: finalValue(aggregate, values), allowed: tolerance * spread(values) };
}

/** Upper bound for the rounding error of a mean, relative to the size of the values. */
const ROUNDING = 1e-9;

/**
 * Returns the progress of a run whose nodes hold these values.
 *
 * @param spreading 0 if no node spreads the rumor any more; null if nodes cannot lose interest
 * @param faults the faults of the last round; null: none. Nodes that are down need not agree.
 * @param counted for a minimum or maximum, the number of nodes that hold the final value, if it is known
 */
export function progressOf(
  aggregate: Aggregate,
  values: Float64Array,
  { final, allowed, values: start }: Beginning,
  spreading: number | null = null,
  faults: Pick<RoundFaults, 'isDown'> | null = null,
  counted?: number,
): Progress {
  if (aggregate === 'mean') {
    const holding = countHolding(values, final, allowed);
    const converged = agree(values, allowed, faults);
    if (!converged || faults !== null) return { converged, holding };
    // If the protocol keeps the mean, it is between the values, but `final` may have been rounded to a number outside.
    const most = allowed + ROUNDING * (Math.abs(final) + spread(start));
    const isMean = countHolding(values, final, most) === values.length;
    return { converged, holding: isMean ? values.length : holding };
  }
  const holding = counted ?? countHolding(values, final);
  if (spreading !== null) return { converged: spreading === 0, holding };
  if (faults === null) return { converged: holding === values.length, holding };
  return { converged: agree(values, 0, faults), holding };
}

/** Checks that some nodes are up, and that their values differ by at most `most`. It stops at the first that differs more. */
function agree(values: Float64Array, most: number, faults: Pick<RoundFaults, 'isDown'> | null) {
  let low = Infinity;
  let high = -Infinity;
  for (let node = 0, { length } = values; node < length; node++) {
    const value = values[node];
    if ((value >= low && value <= high) || faults?.isDown(node)) continue;
    if (value < low) low = value;
    if (value > high) high = value;
    if (high - low > most) return false;
  }
  return low <= high;
}

/** Counts the nodes whose value differs from the final one by at most `most`. */
export function countHolding(values: Float64Array, final: number, most = 0): number {
  let holding = 0;
  for (let node = 0, { length } = values; node < length; node++) {
    holding += Math.abs(values[node] - final) <= most ? 1 : 0;
  }
  return holding;
}
