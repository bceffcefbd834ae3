/** Determines how to convert the latencies in a file to one-way milliseconds. */
import { inputError, type Message, quoted } from '../../../base/errors/index.ts';
import {
  LATENCY_UNITS,
  roundTripMentions,
  unitInName,
  unitsInText,
} from '../../../graph/formats/latency-names.ts';
import type { SimulationSpec } from '../../../model/settings.ts';

/** The settings that override what a file says about its latencies. */
export type LatencyReading = Pick<SimulationSpec, 'roundTrip' | 'latencyUnit' | 'latencyColumn'>;

/**
 * The unit of latency values and whether they are round trips. A field is undefined if neither the user nor the file
 * specifies it.
 */
export type LatencyMeaning = Pick<LatencyReading, 'roundTrip' | 'latencyUnit'>;

/** The parts of a file that may describe its latency values. */
interface Description {
  readonly file: string;
  /** The name of the column or attribute that holds the latencies. For a matrix, the text in its top-left cell. */
  readonly name: string;
  /**
   * The file's title and comment lines. They are searched for the unit only if `name` does not give the unit. The same
   * applies to whether the values are round-trip times.
   */
  readonly title?: string;
}

/**
 * Returns the unit of latency values and whether they are round trips. The user's settings take precedence over what
 * the file says.
 *
 * @throws GossipError `input` if the file is ambiguous; the message names the flags that resolve the ambiguity
 */
export function findMeaning(
  { file, name, title = '' }: Description,
  given: LatencyMeaning,
  warn: (text: Message) => void,
): LatencyMeaning {
  const refuse = (problem: string) => inputError(problem, { place: file, field: 'spec.latency' });
  const units = unitsInText(title);
  const latencyUnit = given.latencyUnit ?? unitInName(name);
  if (latencyUnit === undefined && units.length > 1) {
    throw refuse(
      `the title mentions the units ${units.join(' and ')}: specify the unit of the latencies with ${units.map((unit) => `--latency-unit ${unit}`).join(' or ')}`,
    );
  }
  const text = [name, title].find((candidate) => roundTripMentions(candidate).length > 0);
  const [roundTrip, other] =
    given.roundTrip === undefined ? roundTripMentions(text ?? '') : [given.roundTrip];
  if (other !== undefined) {
    const both = `${quoted(text!)} mentions both round trips and one-way times`;
    if (roundTrip)
      throw refuse(
        `${both}: use --round-trip true to halve the numbers, or --round-trip false to read them as one-way times`,
      );
    warn(
      `${file}: ${both}. The numbers are read as one-way times; if they are round trips, add --round-trip to halve them.`,
    );
  }
  return { roundTrip, latencyUnit: latencyUnit ?? units[0] };
}

/** Returns the factor that converts a value to one-way milliseconds. */
export function oneWayFactor({ roundTrip, latencyUnit = 'ms' }: LatencyMeaning): number {
  return LATENCY_UNITS[latencyUnit] / (roundTrip ? 2 : 1);
}

/**
 * Describes how latencies were read, and their range: "in ms, round trips halved; 25 to 65 ms one way".
 *
 * @param range the smallest and largest one-way latency, in microseconds
 */
export function describeMeaning(
  { roundTrip, latencyUnit }: LatencyMeaning,
  range: readonly [low: number, high: number],
): string {
  const unit = latencyUnit === undefined ? 'taken as ms (--latency-unit)' : `in ${latencyUnit}`;
  const assumed = roundTrip === undefined ? ' (--round-trip)' : '';
  const ends = [...new Set(range)].map((delay) => delay / 1000).join(' to ');
  return `${unit}, ${roundTrip ? 'round trips halved' : `not halved${assumed}`}; ${ends} ms one way`;
}

/**
 * The largest plausible one-way latency, in microseconds. The slowest links between the regions of public clouds take
 * about 200 ms one way.
 */
const MAX_PLAUSIBLE_DELAY = 250_000;

/** Returns a warning if latencies look like round trips but are read as one-way by default. */
export function warnIfLikelyRoundTrip(
  file: string,
  { roundTrip }: LatencyMeaning,
  [, high]: readonly number[],
): string[] {
  if (roundTrip !== undefined) return [];
  const reason = roundTripMentions(file.replace(/.*[/\\]/s, ''))[0]
    ? 'its name suggests round trips'
    : high > MAX_PLAUSIBLE_DELAY &&
      `its latencies reach ${high / 1000} ms, which is unusually long for a one-way latency`;
  return reason
    ? [
        `${file}: ${reason}. If the latencies are round-trip times, use --round-trip; otherwise, use --round-trip false.`,
      ]
    : [];
}

/** Returns the minimum and maximum of the delays whose index passes `isCounted`, or zeros if there are none. */
export function delayRange(
  delays: Float64Array,
  isCounted: (index: number) => boolean = () => true,
): [low: number, high: number] {
  let [low, high] = [Infinity, 0];
  for (let index = 0; index < delays.length; index++) {
    if (!isCounted(index)) continue;
    low = Math.min(low, delays[index]);
    high = Math.max(high, delays[index]);
  }
  return [Math.min(low, high), high];
}
