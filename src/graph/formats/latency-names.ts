/** Infers facts about latencies, such as their unit, from column names, attribute names and table titles. */

/** The number of milliseconds in each unit. */
export const LATENCY_UNITS = { s: 1000, ms: 1, us: 1e-3, ns: 1e-6 } as const;

/** A unit in which a file can specify latencies. */
export type LatencyUnit = keyof typeof LATENCY_UNITS;

const SPELLINGS: readonly (readonly [LatencyUnit, RegExp])[] = [
  ['s', /^(s|secs?|seconds?)$/],
  ['ms', /^(ms|msecs?|millis(ec(ond)?s?)?)$/],
  ['us', /^([uµμ]s(ecs?)?|micros(ec(ond)?s?)?)$/],
  ['ns', /^(ns|nsecs?|nanos(ec(ond)?s?)?)$/],
];

/** Returns the unit that a lowercase word spells. */
export function findUnit(word: string): LatencyUnit | undefined {
  return SPELLINGS.find(([, pattern]) => pattern.test(word))?.[0];
}

/** Converts a string to lowercase words separated by spaces: "avgRTT_ms" becomes "avg rtt ms". */
export function separateWords(text: string): string {
  return text
    .replace(/(?<=[a-z\d])(?=[A-Z])|(?<=RTT)(?=[A-Z][a-z])/g, ' ')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}/]+/gu, ' ')
    .trim();
}

const STATISTIC = /^(avg|average|mean|median|min|max|p\d+)$/;

/** Returns the unit in a name such as `delay_s`, `latencyUs`, `latency_us_avg` or `RTT (ms)`. */
export function unitInName(name: string): LatencyUnit | undefined {
  // "US" is not a unit in "Latency to East US" or in "us-east".
  const words = separateWords(name.replace(/ US$/, '')).split(' ');
  const last = words.findLast((word) => !STATISTIC.test(word)) ?? '';
  return findUnit(last) ?? (words.includes('ms') ? 'ms' : unitsInText(name)[0]);
}

/** Patterns for a unit mentioned in prose. A hyphenated word, as in "in us-east-1", is not a unit. */
const UNIT_MENTIONS = [
  /(?<=\b[Ii]n |\b[Uu]nits?: ?)\p{L}+(?![\p{L}\d_-]| (east|west|central|regions?)\b)/gu,
  // A unit in brackets. The "(s)" in "region(s)" marks a plural, not seconds.
  /(?<=(^|\s|[Ll]atency|[Dd]elay|RTT|rtt)[([])\p{L}+(?=[)\],])/gu,
  /(?<!\d ?)\b(ms|[Mm]illiseconds|[Mm]icroseconds)\b/gu,
];
/** Matches clauses about other times, such as timestamps or timeouts, whose units do not apply to latencies. */
const OTHER_TIME = /time ?stamp|epoch|interval|timeout|duration/i;

/** Returns the distinct latency units mentioned in prose: "in seconds" or "(ms)", but not "every 10 seconds". */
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

/**
 * Returns the kinds of latency that a text mentions, in order of first mention. In the result, true stands for
 * round-trip time and false for one-way latency.
 */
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
  /jitter|\b(m|std ?|st)dev|\b(std|sd|var|variance|loss|count|id|seq|size|timestamp|date|interval|timeout)\b|bandwidth|throughput|animation|transition|tooltip/;
/** Matches the name of a count, unless it also has a unit or a statistic, or states the count, as in `rtt_5_probes`. */
const COUNT =
  /\b(cnt|counts|num|nb|sent|received|rcvd|lost|(?<!\d )(probes|packets|hops)|ttl)\b|^n\b|\bn$/;
/** Matches names that may be latencies if the file has nothing else, but that are too doubtful to suggest. */
const DOUBTFUL =
  /\b(samples|pings|number|sum|total|dist|distance|len|length|km|miles|bw|capacity|speed)\b/;

/** Checks whether a name indicates values that are not latencies, such as `jitter_ms`. */
export function isOtherMeasure(name: string): boolean {
  const words = separateWords(name);
  const isTime = unitInName(name) !== undefined || (LATENCY.test(words) && isTypical(name));
  return OTHER.test(words) || (COUNT.test(words) && !isTime);
}

/** Checks for a name such as `rtt` or `latencies`. Unlike `findLatencyNames`, it takes no unit or statistic as a sign. */
export function namesLatency(name: string): boolean {
  const words = separateWords(name);
  const isSummary = [MEAN, MEDIAN, EXTREME].some((pattern) => pattern.test(words));
  return (
    /latenc|delay|rtt|round ?trip|\bpings?\b/.test(words) && !isSummary && !isOtherMeasure(name)
  );
}

/** Checks whether a text is nothing but a name for the typical latency, such as "rtt_ms" or "one-way", and no prose. */
export function isPlainLatencyName(text: string): boolean {
  const words = separateWords(text);
  const rest = words.replace(/\b(latency|delay|rtt|ping|owd|round ?trip|one ?way)\b/g, '');
  const isFiller = (word: string) =>
    /^(|time|avg|average|mean|median)$/.test(word) || findUnit(word);
  return rest !== words && rest.split(' ').every(isFiller);
}

function isTypical(name: string): boolean {
  return [MEAN, MEDIAN].some((pattern) => pattern.test(separateWords(name)));
}

/** Returns the name that a message can suggest as the latency, if there is one. Users copy it without checking. */
export function suggestLatencyName(names: readonly string[]): string | undefined {
  const plausible = names.filter(
    (name) => !isOtherMeasure(name) && !DOUBTFUL.test(separateWords(name)),
  );
  const likely = findLatencyNames(plausible);
  return likely[0] ?? (plausible.length === 1 ? plausible[0] : undefined);
}

/**
 * Returns the column or attribute names that most likely hold the typical latency. These are the latency names that
 * mention no statistic, such as "rtt", and the names that mention a mean. If no name mentions a mean, the names that
 * mention a median are used instead.
 *
 * If none of these names exist, returns the names that mention an extreme, such as the minimum or p99. More than one
 * result means that the choice is ambiguous.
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

/**
 * Parses a number with a unit, such as the Shadow simulator's "30 ms", into milliseconds. Returns NaN for any other
 * string.
 */
export function parseLatency(text: string): number {
  const [, digits, word] = /^(\d+\.?\d*|\.\d+)\s?(\p{L}{1,12})$/u.exec(text) ?? [];
  const unit = word && findUnit(word.toLowerCase());
  return unit ? Number(digits) * LATENCY_UNITS[unit] : Number.NaN;
}
