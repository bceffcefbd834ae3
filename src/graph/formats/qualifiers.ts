/**
 * Qualifiers: fields that say what the number in their row is. They give its unit, its metric, or whether it is a round
 * trip. Latency tables and edges share these rules, in every format.
 */
import { quoted } from '../../base/text/index.ts';
import {
  findLatencyNames,
  findUnit,
  isOtherMeasure,
  isPlainLatencyName,
  type LatencyUnit,
  roundTripMentions,
  separateWords,
  unitInName,
} from './latency-names.ts';
import { isNumber, quotedList } from './tables/cells.ts';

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
  readonly rivals?: readonly string[];
  /** Names the rows that are left out, or says why the field itself is. */
  readonly warning?: string;
}

/** What is known about the qualified number. */
export interface Subject {
  /** The name of its own field. It is empty for the cells of a matrix. */
  readonly name: string;
  /** The names of the other fields with numbers. */
  readonly others: readonly string[];
  /** Whether the rows are edges, for which "one way" is usually their direction. */
  readonly isEdge: boolean;
  /** The metric that the user has selected. */
  readonly metric?: string;
}

/** A field with more values than this describes single rows, and is no qualifier. */
export const MAX_QUALIFIER_VALUES = 200;

const UNIT = /\b(units?|uom)\b/;
/** Matches the words beside "unit" that do not tie it to another measure. */
const UNIT_FILLER =
  /^(|units?|uom|of|measure(ment)?|tags?|meta|labels|value|metric|time|latency|rtt|delay|ping|avg|mean|median)$/;
const OTHER_TIME_UNIT = /^(min|h(ou)?rs?$|h$|p(s$|ico)|tick)/i;
const FLAG = /^(is )?(rtt|round ?trip|one ?way)$/;
const TRUE = /^(t(rue)?|y(es)?|1)$/i;
const FALSE = /^(f(alse)?|no?|0)$/i;
const METRIC =
  /^(metric|measure(ment)?|variable|parameter|field|quantity|stat(istic)?|percentile)( name| type)?$/;
/** These names also have other uses, such as the type of a cable. */
const KIND = /(^| )(kind|type|method)$/;
const STATISTIC = /^(min|max|p\d+)$/i;

/** Checks for the name of a field that holds the unit of a latency, such as `unit` or `rtt.unit`. */
export function isUnitName(name: string): boolean {
  const words = separateWords(name).replace(/(?<=latency|time|rtt|delay)(?=unit)/, ' ');
  return UNIT.test(words) && words.split(' ').every((word) => UNIT_FILLER.test(word));
}

/** Checks for the name of a field in which 1 may mark a round trip or a one-way time. A plain `rtt` of 1 is a latency. */
export function isFlagName(name: string): boolean {
  return FLAG.test(separateWords(name)) && !/^rtt$/i.test(name);
}

/** Checks whether a field could be a qualifier, by its name alone. */
export function isQualifierName(name: string): boolean {
  return isUnitName(name) || [FLAG, METRIC, KIND].some((names) => names.test(separateWords(name)));
}

/** Returns what the distinct values of a field say, or undefined if the field is no qualifier. */
export function findQualifier(
  name: string,
  all: readonly string[],
  subject: Subject,
): Qualifier | undefined {
  const values = all.filter((value) => value !== '');
  if (values.length === 0 || values.length > MAX_QUALIFIER_VALUES) return undefined;
  if (isUnitName(name)) return readUnits(name, values, subject);
  const isFlag =
    FLAG.test(separateWords(name)) &&
    values.every((value) => TRUE.test(value) || FALSE.test(value));
  if (!isFlag) return readMetrics(name, values, subject);
  const [isRoundTrip] = roundTripMentions(name);
  if (subject.isEdge && !isRoundTrip) return undefined;
  return createQualifier(name, values, (value) => ({
    roundTrip: TRUE.test(value) === isRoundTrip,
  }));
}

function createQualifier(
  name: string,
  values: readonly string[],
  explain: (value: string) => RowMeaning,
): Qualifier {
  const meanings = new Map(values.map((value) => [value, explain(value)]));
  const others = values.filter((value) => meanings.get(value)!.isOther);
  if (others.length === 0) return { name, meanings };
  const warning = `left out the numbers whose ${quoted(name)} is ${quotedList(others, ' or ')}: they are not read as latencies.`;
  return { name, meanings, warning };
}

function leaveOut(name: string, values: readonly string[], reason: string): Qualifier {
  return {
    name,
    meanings: new Map(),
    warning: `left out ${quoted(name)} (${quotedList(values)}): ${reason}.`,
  };
}

/** Returns the unit in a value such as "mS", "milli-seconds" or "ms RTT", but not in "packets per second". */
function parseUnit(value: string): LatencyUnit | undefined {
  const whole = findUnit(value.toLowerCase().replace(/[\s.()[\]-]/g, ''));
  return whole ?? (isPlainLatencyName(value) ? unitInName(value) : undefined);
}

function readUnits(
  name: string,
  values: readonly string[],
  subject: Subject,
): Qualifier | undefined {
  const units = values.map(parseUnit);
  if (!units.some(Boolean)) {
    const mayApply =
      subject.others.length === 0 || values.some((value) => OTHER_TIME_UNIT.test(value));
    return mayApply ? leaveOut(name, values, 'latencies must be in s, ms, us or ns') : undefined;
  }
  const own = unitInName(subject.name);
  if (own !== undefined && units.some((unit) => unit !== own))
    return leaveOut(
      name,
      values,
      `${quoted(subject.name)} is read in ${own}. If that is wrong, remove the unit from its name`,
    );
  const time = subject.others.find((other) => /time|duration|interval/i.test(other));
  if (time !== undefined && /time/i.test(name))
    return leaveOut(
      name,
      values,
      `it may belong to ${quoted(time)}. If it is the unit of the latencies, call it "latency_unit"`,
    );
  return createQualifier(name, values, (value) => {
    const latencyUnit = parseUnit(value);
    return latencyUnit ? { ...explainName(value), latencyUnit } : { isOther: true };
  });
}

function readMetrics(
  name: string,
  values: readonly string[],
  subject: Subject,
): Qualifier | undefined {
  const select = (metrics: readonly string[]): Qualifier => ({
    ...createQualifier(name, values, (value) =>
      metrics.includes(value) ? explainName(value) : { isOther: true },
    ),
    // Round trips and one-way times can be combined, but not the latencies of two things such as DNS and TCP.
    ...(metrics.length > 1 && !metrics.every(isPlainLatencyName) && { rivals: metrics }),
  });
  if (subject.metric !== undefined && values.includes(subject.metric))
    return select([subject.metric]);
  if (values.some(isNumber)) return undefined;
  const words = separateWords(name);
  const latencies = findLatencyNames(values);
  const isOther = (value: string) => isOtherMeasure(value) || STATISTIC.test(value);
  const unknown = values.filter(
    (value) => findLatencyNames([value]).length === 0 && !isOther(value),
  );
  // Under such a name, each row has the same metric, whatever else is said about it.
  const isNamed = findLatencyNames([subject.name]).length > 0 || /^weight$/i.test(subject.name);
  const hasOthers = values.some(isOtherMeasure);
  if (latencies.length === 0) {
    // A measurement may also be one of several series of the same metric.
    const areMetrics = !isNamed && METRIC.test(words) && (words === 'metric' || hasOthers);
    return areMetrics ? select(unknown) : undefined;
  }
  if (!isNamed && (METRIC.test(words) || hasOthers)) return select(latencies);
  if (!METRIC.test(words) && !KIND.test(words)) return undefined;
  const areKinds = METRIC.test(words) || latencies.every(isPlainLatencyName);
  if (unknown.length === 0 && areKinds) return select(latencies);
  const hasRoundTrips = latencies.some(
    (value) => isPlainLatencyName(value) && roundTripMentions(value)[0],
  );
  const isSettled = roundTripMentions(subject.name).length > 0;
  if ((hasRoundTrips && !isSettled) || (!isNamed && latencies.some(isPlainLatencyName)))
    return leaveOut(
      name,
      values,
      'not all of these are kinds of latency, so all rows are read alike. To tell them apart, write "rtt" or "one-way" in each row',
    );
  return undefined;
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
