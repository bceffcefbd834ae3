/**
 * A histogram of delays, some of which were still going on when the observation ended (right-censored data). Histograms
 * of several runs are pooled by adding their counts.
 *
 * Delays are rounded up to the next edge, so a quantile is never too low, and less than 1 % too high. The edges are
 * decimal, so that round limits such as 250 ms or 4 s are exact: 100 to 200 in steps of 1, up to 500 in steps of 2, up
 * to 1,000 in steps of 5, and the same for each power of ten.
 */

/** A time in milliseconds, and a count. */
export type Bin = readonly [time: number, count: number];

/** The delays of one run. Both lists are in ascending order of time, and have no empty bins. */
export interface Delays {
  /** The delays that ended, rounded up. The time of the last bin is the exact maximum. */
  readonly arrived: readonly Bin[];
  /** The delays that did not end, by how long they were observed, rounded down. */
  readonly missing: readonly Bin[];
}

/** Collects `Delays`. Times are microseconds. */
export interface DelayRecorder {
  addArrived(delay: number): void;
  addMissing(observed: number, count: number): void;
  end(): Delays;
}

/** A bucket's index is its power of ten times this number, plus the leading digits of its edge: 0 to 1,000. */
const STRIDE = 1024;

/** Returns the index of the edge at or above a time in microseconds or, with `Math.floor`, at or below it. */
function bucketOf(time: number, round: (value: number) => number): number {
  let power = 0;
  let unit = 1;
  for (; time > 1000 * unit; unit *= 10) power++;
  const step = time <= 200 * unit ? 1 : time <= 500 * unit ? 2 : 5;
  return STRIDE * power + step * round(time / (step * unit));
}

/** Returns the edge of a bucket, in milliseconds. */
function edgeOf(bucket: number): number {
  return ((bucket % STRIDE) * 10 ** Math.floor(bucket / STRIDE)) / 1000;
}

/** Returns the edges at or below, and at or above, a time. All three are in milliseconds. */
export function surroundingEdges(time: number): [below: number, above: number] {
  const micros = Math.round(1000 * time);
  return [edgeOf(bucketOf(micros, Math.floor)), edgeOf(bucketOf(micros, Math.ceil))];
}

/** Creates a recorder for delays of at most `longest` microseconds. */
export function createDelayRecorder(longest: number): DelayRecorder {
  const arrived = new Float64Array(bucketOf(longest, Math.ceil) + 1);
  const missing = new Map<number, number>();
  let max = 0;
  return {
    addArrived(delay) {
      arrived[bucketOf(delay, Math.ceil)]++;
      if (delay > max) max = Math.ceil(delay);
    },
    addMissing(observed, count) {
      const edge = edgeOf(bucketOf(observed, Math.floor));
      if (count > 0) missing.set(edge, (missing.get(edge) ?? 0) + count);
    },
    end() {
      const bins: Bin[] = [];
      for (let bucket = 0; bucket < arrived.length; bucket++) {
        if (arrived[bucket] > 0) bins.push([Math.min(edgeOf(bucket), max / 1000), arrived[bucket]]);
      }
      return { arrived: bins, missing: [...missing].sort(([a], [b]) => a - b) };
    },
  };
}

/** Returns the total count of the bins whose time passes a test (default: all bins). */
export function countIn(bins: readonly Bin[], test = (_time: number): boolean => true): number {
  let total = 0;
  for (const bin of bins) if (test(bin[0])) total += bin[1];
  return total;
}

/** Returns the number of all delays, including the missing ones. */
export function countDelays({ arrived, missing }: Delays): number {
  return countIn(arrived) + countIn(missing);
}

/** Adds up the histograms of several runs. */
export function poolDelays(runs: readonly Delays[]): Delays {
  function pool(list: keyof Delays): Bin[] {
    const counts = new Map<number, number>();
    for (const run of runs)
      for (const [time, count] of run[list]) counts.set(time, (counts.get(time) ?? 0) + count);
    return [...counts].sort(([a], [b]) => a - b);
  }
  return { arrived: pool('arrived'), missing: pool('missing') };
}

/**
 * Returns a nearest-rank quantile in milliseconds; the probability 1 gives the maximum. A missing delay ranks after all
 * others. Returns null if the quantile falls on one, or if there are no delays.
 */
export function delayQuantile(delays: Delays, probability: number): number | null {
  const total = countDelays(delays);
  let below = 0;
  for (const [time, count] of delays.arrived) {
    below += count;
    if (below / total >= probability) return time;
  }
  return null;
}

/** Formats delays as `TIME=COUNT` pairs, with `>` before the time of missing ones: "50=380 100=3595 >13000=5". */
export function formatDelays({ arrived, missing }: Delays): string {
  return [
    ...arrived.map(([time, count]) => `${time}=${count}`),
    ...missing.map(([time, count]) => `>${time}=${count}`),
  ].join(' ');
}

const BIN = /^(>?)(\d{1,12}(?:\.\d{1,3})?)=([1-9]\d{0,14})$/;

/** Parses the text of `formatDelays`. Returns null if it is invalid. */
export function parseDelays(text: string): Delays | null {
  const delays = { arrived: [] as Bin[], missing: [] as Bin[] };
  for (const word of text === '' ? [] : text.split(' ')) {
    const match = BIN.exec(word);
    if (match === null) return null;
    const bins = match[1] === '' ? delays.arrived : delays.missing;
    const time = Number(match[2]);
    if (time <= (bins.at(-1)?.[0] ?? -1)) return null;
    bins.push([time, Number(match[3])]);
  }
  return delays;
}
