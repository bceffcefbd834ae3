/** Determines how to convert the latencies in a file to one-way milliseconds. */
import {
  inputError,
  joinMessages,
  type Message,
  msg,
  setting,
} from '../../../base/errors/index.ts';
import { median } from '../../../base/statistics/summary.ts';
import { quoted } from '../../../base/text/index.ts';
import {
  LATENCY_UNITS,
  roundTripMentions,
  unitInName,
  unitsInText,
} from '../../../graph/formats/latency-names.ts';
import type { Agreement } from '../../../graph/formats/qualifiers.ts';
import type { SimulationSpec } from '../../model/settings.ts';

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
 * @throws GossipError `input` if the file is ambiguous; the message names the settings that resolve the ambiguity
 */
export function findMeaning(
  { file, name, title = '' }: Description,
  given: LatencyMeaning,
): LatencyMeaning {
  const refuse = (problem: Message) => inputError(problem, { place: file, field: 'spec.latency' });
  const units = unitsInText(title);
  const latencyUnit = given.latencyUnit ?? unitInName(name);
  const [stated] = unitsInText(/^unit: .*/m.exec(title)?.[0] ?? '');
  if (given.latencyUnit === undefined && latencyUnit && stated && stated !== latencyUnit)
    throw refuse(
      msg`${quoted(name)} is in ${latencyUnit} by its name, but the file also has the unit ${stated}: use ${setting({ latencyUnit })} or ${setting({ latencyUnit: stated })}`,
    );
  if (latencyUnit === undefined && units.length > 1) {
    const choices = units.map((unit) => setting({ latencyUnit: unit }));
    throw refuse(
      msg`the title mentions the units ${units.join(' and ')}: specify the unit of the latencies with ${joinMessages(choices, ' or ')}`,
    );
  }
  const text = [name, title].find((candidate) => roundTripMentions(candidate).length > 0);
  const [roundTrip, other] =
    given.roundTrip === undefined ? roundTripMentions(text ?? '') : [given.roundTrip];
  if (other !== undefined)
    throw refuse(
      msg`${quoted(text!)} mentions both round trips and one-way times: use ${setting({ roundTrip: true })} to halve the numbers, or ${setting({ roundTrip: false })} to read them as one-way times`,
    );
  return { roundTrip, latencyUnit: latencyUnit ?? units[0] };
}

/** Returns the factor that converts a value to one-way milliseconds. */
export function oneWayFactor({ roundTrip, latencyUnit = 'ms' }: LatencyMeaning): number {
  return LATENCY_UNITS[latencyUnit] / (roundTrip ? 2 : 1);
}

/**
 * Describes how latencies were read: "in ms, round trips halved".
 *
 * @param varying what the rows of the file state for themselves
 */
export function describeMeaning(
  { roundTrip, latencyUnit }: LatencyMeaning,
  varying: Agreement['varying'] = [],
): Message {
  const common =
    latencyUnit === undefined ? msg`taken as ms (${setting('latencyUnit')})` : `in ${latencyUnit}`;
  const unit = varying.includes('latencyUnit') ? 'in the unit that each row states' : common;
  if (varying.includes('roundTrip')) return msg`${unit}, halved in the rows that are round trips`;
  const assumed = roundTrip === undefined ? msg` (${setting('roundTrip')})` : '';
  return roundTrip ? msg`${unit}, round trips halved` : msg`${unit}, not halved${assumed}`;
}

/** Describes a range of one-way latencies, which is given in microseconds: "25 to 65 ms one way". */
export function describeRange(range: readonly [low: number, high: number]): string {
  return `${[...new Set(range)].map((delay) => delay / 1000).join(' to ')} ms one way`;
}

/**
 * The largest plausible one-way latency, in microseconds. The slowest links between the regions of public clouds take
 * about 200 ms one way.
 */
const MAX_PLAUSIBLE_DELAY = 250_000;

/** A median below this many microseconds suits either one data center, or a wide network in seconds. */
const MIN_PLAUSIBLE_DELAY = 1000;

/**
 * Refuses latencies for which the defaults, one-way times in milliseconds, may not be what the file means.
 *
 * @param delays in microseconds
 * @param maxDelay the longest delay that does not suggest round trips
 * @throws GossipError `input` that names the settings for each reading
 */
export function rejectDoubts(
  file: string,
  { roundTrip, latencyUnit }: LatencyMeaning,
  delays: Float64Array,
  varying: Agreement['varying'] = [],
  maxDelay = MAX_PLAUSIBLE_DELAY,
): void {
  const [low, high] = delayRange(delays);
  const doubts: Message[] = [];
  const reason = roundTripMentions(file.replace(/.*[/\\]/s, ''))[0]
    ? 'its name suggests round trips'
    : high > maxDelay &&
      `its latencies reach ${high / 1000} ms, which is unusually long for a one-way latency`;
  if (reason && roundTrip === undefined && !varying.includes('roundTrip'))
    doubts.push(
      msg`${reason}. If the latencies are round-trip times, use ${setting({ roundTrip: true })}; otherwise, use ${setting({ roundTrip: false })}`,
    );
  const hasUnit = latencyUnit !== undefined || varying.includes('latencyUnit');
  const mayBeSeconds = !hasUnit && high > 0 && low < MIN_PLAUSIBLE_DELAY;
  // Measurements in seconds have a few outliers above 1, and zeros say nothing about the unit.
  if (mayBeSeconds && median(delays.filter((delay) => delay > 0)) < MIN_PLAUSIBLE_DELAY)
    doubts.push(
      msg`the median latency is below 1 ms, so the numbers may be seconds (${describeRange([1000 * low, 1000 * high])}). If they are, use ${setting({ latencyUnit: 's' })}; otherwise, use ${setting({ latencyUnit: 'ms' })}`,
    );
  if (doubts.length > 0)
    throw inputError(joinMessages(doubts, '. Also, '), { place: file, field: 'spec.latency' });
}

/** Returns the minimum and maximum of the delays, or zeros if there are none. */
export function delayRange(delays: Float64Array): [low: number, high: number] {
  let low = Infinity;
  let high = 0;
  for (let index = 0; index < delays.length; index++) {
    low = Math.min(low, delays[index]);
    high = Math.max(high, delays[index]);
  }
  return [Math.min(low, high), high];
}
