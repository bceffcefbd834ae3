/**
 * Qualifiers: fields that say what the number in their row is. They give its unit, its metric, or whether it is a round
 * trip. Latency tables and edges share these rules, in every format.
 */
import { quoted } from '../../base/text/index.ts';
import {
  findLatencyNames,
  isOtherMeasure,
  isPlainLatencyName,
  type LatencyUnit,
  roundTripMentions,
  separateWords,
  unitInName,
} from './latency-names.ts';
import { isNumber } from './tables/cells.ts';

/** What a row says about its number. A field is absent if the row does not say. */
export interface RowMeaning {
  readonly latencyUnit?: LatencyUnit;
  readonly roundTrip?: boolean;
  /** Set if the number is not the latency, but for example a loss rate. */
  readonly isOther?: true;
}

/** A field that qualifies the numbers of a table. */
export interface Qualifier {
  readonly name: string;
  /** What each of the field's values says. */
  readonly meanings: ReadonlyMap<string, RowMeaning>;
  /** The values that could each be the latency's metric, if there are several. None of them is marked as other. */
  readonly rivals: readonly string[];
}

/** What is known about the qualified number. */
export interface Subject {
  /** Whether the name of its own field says that it is a latency. */
  readonly isNamed: boolean;
  /** The metric that the user has selected. */
  readonly metric?: string;
}

/** A field with more values than this describes single rows, and is no qualifier. */
export const MAX_QUALIFIER_VALUES = 200;

const UNIT = /^((latency|rtt|delay|time|value|ping|metric) )?(units?|uom)$/;
const FLAG = /^(is )?(rtt|round ?trip|one ?way)$/;
const BOOLEAN = /^(|true|false|yes|no|0|1)$/i;
const TRUE = /^(true|yes|1)$/i;
const METRIC = /^(metric|measure(ment)?|variable|quantity|stat(istic)?)( name| type)?$/;
/** These names also have other uses, such as the type of a cable. */
const KIND = /(^| )(kind|type|name)$/;

/** Checks for the name of a field that holds the unit of a latency, such as `unit` or `rtt.unit`. */
export function isUnitName(name: string): boolean {
  return UNIT.test(separateWords(name));
}

/** Checks whether a field could be a qualifier, by its name alone. */
export function isQualifierName(name: string): boolean {
  const words = separateWords(name);
  return [UNIT, FLAG, METRIC, KIND].some((pattern) => pattern.test(words));
}

/** Returns what the distinct values of a field say, or undefined if the field is no qualifier. */
export function findQualifier(
  name: string,
  values: readonly string[],
  subject: Subject,
): Qualifier | undefined {
  const words = separateWords(name);
  const filled = values.filter((value) => value !== '');
  const create = (explain: (value: string) => RowMeaning, rivals: string[] = []): Qualifier => ({
    name,
    meanings: new Map(filled.map((value) => [value, explain(value)])),
    rivals,
  });
  if (filled.length === 0 || filled.length > MAX_QUALIFIER_VALUES) return undefined;
  if (UNIT.test(words)) {
    if (!filled.some(unitInName)) return undefined;
    return create((value) => (unitInName(value) ? explainName(value) : { isOther: true }));
  }
  if (FLAG.test(words) && filled.every((value) => BOOLEAN.test(value))) {
    const [isRoundTrip] = roundTripMentions(name);
    return create((value) => ({ roundTrip: TRUE.test(value) === isRoundTrip }));
  }
  const metrics = findMetrics(words, filled, subject);
  if (metrics === undefined) return undefined;
  // Round trips and one-way times can be combined, but not the latencies of two things such as DNS and TCP.
  const areRivals = metrics.length > 1 && !metrics.every(isPlainLatencyName);
  return create(
    (value) => (metrics.includes(value) ? explainName(value) : { isOther: true }),
    areRivals ? metrics : [],
  );
}

/** Returns the values that mark a row as a latency, or undefined if the values are not metrics. */
function findMetrics(
  words: string,
  values: readonly string[],
  { isNamed, metric }: Subject,
): string[] | undefined {
  if (metric !== undefined && values.includes(metric)) return [metric];
  if (values.some(isNumber)) return undefined;
  const latencies = findLatencyNames(values);
  if (!METRIC.test(words)) {
    const isMetric = (value: string) => isPlainLatencyName(value) || isOtherMeasure(value);
    const areMetrics =
      values.some(isPlainLatencyName) && (KIND.test(words) || values.every(isMetric));
    return areMetrics ? latencies : undefined;
  }
  if (latencies.length > 0) return latencies;
  // A measurement may also be one of several series of the same metric.
  if (isNamed || !(words === 'metric' || values.some(isOtherMeasure))) return undefined;
  return values.filter((value) => !isOtherMeasure(value));
}

function explainName(name: string): RowMeaning {
  const latencyUnit = unitInName(name);
  const [roundTrip] = roundTripMentions(name);
  return { ...(latencyUnit && { latencyUnit }), ...(roundTrip !== undefined && { roundTrip }) };
}

/** Returns what the qualifiers say about a row. `valueIn` returns the row's value for one of them. */
export function explainRow(
  qualifiers: readonly Qualifier[],
  valueIn: (qualifier: Qualifier) => string,
): RowMeaning {
  // The field for the unit is more specific than a unit in the name of a metric.
  const ordered = qualifiers.toSorted((a, b) => +isUnitName(a.name) - +isUnitName(b.name));
  return Object.assign({}, ...ordered.map((field) => field.meanings.get(valueIn(field))));
}

/** Returns the warning for a field that has none of the units of latencies. */
export function describeUnknownUnit(name: string, value: string): string {
  return `${quoted(name)} is ${quoted(value)}, which is not a unit of latencies, and is left out. If it belongs to them, convert them to s, ms, us or ns.`;
}

type Aspect = 'latencyUnit' | 'roundTrip';

/** What the rows with latencies have in common, and where they differ. */
export interface Agreement {
  /** What all rows say. */
  readonly common: RowMeaning;
  /** The same as the title of a table would say it. Flags and the name of the number's field therefore override it. */
  readonly title: string;
  /** What the rows disagree about, or only some of them say. Each row then keeps its own. */
  readonly varying: readonly Aspect[];
}

/** Compares the rows that hold a latency. */
export function findAgreement(rows: readonly RowMeaning[]): Agreement {
  const [first = {}, ...others] = rows.filter(({ isOther }) => !isOther);
  const varying = (['latencyUnit', 'roundTrip'] as const).filter((aspect) =>
    others.some((row) => row[aspect] !== first[aspect]),
  );
  const latencyUnit = varying.includes('latencyUnit') ? undefined : first.latencyUnit;
  const roundTrip = varying.includes('roundTrip') ? undefined : first.roundTrip;
  const lines = [
    latencyUnit && `unit: ${latencyUnit}`,
    roundTrip !== undefined && (roundTrip ? 'round trip' : 'one way'),
  ];
  return { common: { latencyUnit, roundTrip }, title: lines.filter(Boolean).join('\n'), varying };
}
