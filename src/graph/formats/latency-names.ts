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

/** Returns the unit in a name such as `delay_s`, `latencyUs` or `RTT (ms)`. */
export function unitInName(name: string): LatencyUnit | undefined {
  // "Latency to East US" has no unit, and neither has "us-east".
  const [last, ...before] = separateWords(name.replace(/ US$/, '')).split(' ').reverse();
  return findUnit(last) ?? (before.includes('ms') ? 'ms' : unitsInText(name)[0]);
}

/** Returns the different units that prose gives for numbers: "in seconds" or "(ms)", but not "every 10 seconds". */
export function unitsInText(text: string): LatencyUnit[] {
  const mentions =
    /(?<=\b[Ii]n |\b[Uu]nits?: ?)\p{L}+|(?<=[([])\p{L}+(?=[)\],])|(?<!\d ?)\b(ms|[Mm]illiseconds|[Mm]icroseconds)\b/gu;
  const words = Array.from(text.matchAll(mentions), ([word]) => word);
  // Neither "in US regions" nor "region(s)" names one.
  const units = words
    .filter(
      (word) =>
        word !== 'US' &&
        !(
          word === 's' &&
          /[a-z]{2}\(s\)/.test(text) &&
          !/(latency|delay|time|rtt)\(s\)/i.test(text)
        ),
    )
    .flatMap((word) => findUnit(word.toLowerCase()) ?? []);
  return [...new Set(units)];
}

/** "mdev" is a statistic that only ping prints. */
const ROUND_TRIP = /\b(s|min|max|avg|mean)?rtts?\b|\bround ?trip|\bping(s|ed)?\b|\bmdev\b/;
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
  /jitter|\b(m|std ?|st)dev|\b(std|sd|var|variance|loss|count|timestamp|date|interval|timeout)\b|bandwidth|throughput/;

/** Checks whether a name says that its numbers are no latencies, such as `jitter_ms`. */
export function isOtherMeasure(name: string): boolean {
  return OTHER.test(separateWords(name));
}

/**
 * Returns the names that are most likely those of the typical latency: means, or else medians, plain latencies, or
 * extremes. More than one is ambiguous.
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
  const ranks = [
    isStatistic(MEAN),
    isStatistic(MEDIAN),
    (words: string) => isLatency(words) && !EXTREME.test(words),
    isLatency,
  ];
  const possible = names.filter((name) => !isOtherMeasure(name));
  const found = ranks.map((test) => possible.filter((name) => test(separateWords(name))));
  return found.find(({ length }) => length > 0) ?? [];
}

/** Parses a number with a unit, such as Shadow's "30 ms", into milliseconds. Returns NaN for any other text. */
export function parseLatency(text: string): number {
  const [, digits, word] = /^(\d+\.?\d*|\.\d+)\s?(\p{L}{1,12})$/u.exec(text) ?? [];
  const unit = word && findUnit(word.toLowerCase());
  return unit ? Number(digits) * LATENCY_UNITS[unit] : Number.NaN;
}

/** Parses such a text as a value of an attribute, into the unit of its name, or else milliseconds. */
export function parseLatencyOf(name: string, text: string): number {
  const ms = parseLatency(text);
  return Number.isNaN(ms) ? ms : ms / LATENCY_UNITS[unitInName(name) ?? 'ms'];
}
