/** What the name of a column or an attribute, or the title of a table, says about latencies. */

/** Milliseconds by unit. */
export const LATENCY_UNITS = { s: 1000, ms: 1, us: 1e-3, ns: 1e-6 } as const;

/** A unit in which files have latencies. */
export type LatencyUnit = keyof typeof LATENCY_UNITS;

const SPELLINGS: readonly (readonly [LatencyUnit, RegExp])[] = [
  ['s', /^(s|secs?|seconds?)$/],
  ['ms', /^(ms|msecs?|millis(ec(ond)?s?)?)$/],
  ['us', /^([uµμ]s(ecs?)?|micros(ec(ond)?s?)?)$/],
  ['ns', /^(ns|nsecs?|nanos(ec(ond)?s?)?)$/],
];

function findUnit(word: string): LatencyUnit | undefined {
  return SPELLINGS.find(([, pattern]) => pattern.test(word))?.[0];
}

/** Returns a text in lower case, with blanks between its words: "avgRTT_ms" becomes "avg rtt ms". */
function separateWords(text: string): string {
  return text
    .replace(/(?<=[a-z\d])(?=[A-Z])|(?<=RTT)(?=[A-Z][a-z])/g, ' ')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}/]+/gu, ' ')
    .trim();
}

const STATISTIC = /^(avg|average|mean|median|min|max|p\d+)$/;

/** Returns the unit in a name such as `delay_s`, `latencyUs`, `latency_us_avg` or `RTT (ms)`. */
export function unitInName(name: string): LatencyUnit | undefined {
  // "Latency to East US" has no unit, and neither has "us-east".
  const words = separateWords(name.replace(/ US$/, '')).split(' ');
  const last = words.findLast((word) => !STATISTIC.test(word)) ?? '';
  return findUnit(last) ?? (words.includes('ms') ? 'ms' : unitsInText(name)[0]);
}

/** The ways in which prose names a unit. A word with a hyphen, as in "in us-east-1", is none. */
const UNIT_MENTIONS = [
  /(?<=\b[Ii]n |\b[Uu]nits?: ?)\p{L}+(?![\p{L}\d_-]| (east|west|central|regions?)\b)/gu,
  // "region(s)" is a plural.
  /(?<=(^|\s|[Ll]atency|[Dd]elay|RTT|rtt)[([])\p{L}+(?=[)\],])/gu,
  /(?<!\d ?)\b(ms|[Mm]illiseconds|[Mm]icroseconds)\b/gu,
];
/** Clauses about other times than latencies. */
const OTHER_TIME = /time ?stamp|epoch|interval|timeout|duration/i;

/** Returns the different units that prose gives for latencies: "in seconds" or "(ms)", but not "every 10 seconds". */
export function unitsInText(text: string): LatencyUnit[] {
  const clauses = text.split(/[;\n]|[.,] /).filter((clause) => !OTHER_TIME.test(clause));
  const words = clauses.flatMap((clause) =>
    UNIT_MENTIONS.flatMap((pattern) => clause.match(pattern) ?? []),
  );
  return [
    ...new Set(words.flatMap((word) => (word !== 'US' && findUnit(word.toLowerCase())) || [])),
  ];
}

const ROUND_TRIP = /\b(s|min|max|avg|mean)?rtts?\b|\bround ?trip|\bping(s|ed)?\b/;
const ONE_WAY =
  /\b(one|1) ?way|\bowd\b|\bhal(f|ved|ves) (of )?(\w+ ){0,2}(rtt|round ?trip|ping)|\brtt ?\/ ?2\b/;

/** Returns what a text says the numbers are, in the order in which it does: true for round trips, false for one way. */
export function roundTripMentions(text: string): boolean[] {
  const mentions = new RegExp(`(?<oneWay>${ONE_WAY.source})|${ROUND_TRIP.source}`, 'g');
  const found = separateWords(text).matchAll(mentions);
  return [...new Set(Array.from(found, ({ groups }) => groups!.oneWay === undefined))];
}

const LATENCY = /latenc|delay|rtt|round ?trip|one ?way|\b(ping|owd|ms|millis\w*)\b/;
const MEAN = /\b(avg|average|mean)/;
const MEDIAN = /\b(median|p ?50|50th)\b/;
const EXTREME = /\b(min|max|best|worst|p ?\d+\b|\d+th\b)/;
const OTHER =
  /jitter|\b(m|std ?|st)dev|\b(std|sd|var|variance|loss|count|id|seq|size|timestamp|date|interval|timeout)\b|bandwidth|throughput/;

/** Checks whether a name says that its numbers are no latencies, such as `jitter_ms`. */
export function isOtherMeasure(name: string): boolean {
  return OTHER.test(separateWords(name));
}

/**
 * Returns the names that are most likely those of the typical latency: plain latencies, and means or else medians; without
 * these, extremes. More than one is ambiguous.
 */
export function findLatencyNames(names: readonly string[]): string[] {
  const isLatency = (words: string) => LATENCY.test(words);
  const isStatistic = (pattern: RegExp) => (words: string) =>
    pattern.test(words) &&
    (isLatency(words) ||
      words
        .replace(pattern, '')
        .split(' ')
        .every((word) => /^(|time)$/.test(word) || findUnit(word)));
  const possible = names.filter((name) => !isOtherMeasure(name));
  const [means, medians, others] = [isStatistic(MEAN), isStatistic(MEDIAN), isLatency].map((test) =>
    possible.filter((name) => test(separateWords(name))),
  );
  const plain = others.filter(
    (name) =>
      !EXTREME.test(separateWords(name)) && !means.includes(name) && !medians.includes(name),
  );
  const typical = [...plain, ...(means.length > 0 ? means : medians)];
  return typical.length > 0 ? typical : others;
}

/** Parses a number with a unit, such as Shadow's "30 ms", into milliseconds. Returns NaN for any other text. */
export function parseLatency(text: string): number {
  const [, digits, word] = /^(\d+\.?\d*|\.\d+)\s?(\p{L}{1,12})$/u.exec(text) ?? [];
  const unit = word && findUnit(word.toLowerCase());
  return unit ? Number(digits) * LATENCY_UNITS[unit] : Number.NaN;
}
