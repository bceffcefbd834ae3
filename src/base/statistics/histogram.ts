/**
 * A histogram of positive numbers with logarithmic buckets. Bucket i counts the values that are greater than
 * 2^((i-1)/8) and at most 2^(i/8). The last bucket also counts all larger values. Quantiles are reported as the upper
 * limit of a bucket, so they are overestimated by at most 9 %.
 */
export type Histogram = Uint32Array;

const PER_DOUBLING = 8;
/** The number of buckets. They cover values up to 2^27, which is about two minutes if the values are microseconds. */
const BUCKETS = 27 * PER_DOUBLING + 1;

/** Creates an empty histogram. */
export function createHistogram(): Histogram {
  return new Uint32Array(BUCKETS);
}

/** Records a value. Values below 1 are recorded as 1. */
export function recordInHistogram(histogram: Histogram, value: number): void {
  const bucket = value <= 1 ? 0 : Math.ceil(Math.log2(value) * PER_DOUBLING);
  histogram[Math.min(bucket, BUCKETS - 1)]++;
}

/**
 * Adds the counts of `other` to `histogram`. `other` may come from an untrusted source, so any entries beyond the
 * expected number of buckets are ignored.
 */
export function mergeHistogram(histogram: Histogram, other: ArrayLike<number>): void {
  const length = Math.min(BUCKETS, other.length);
  for (let bucket = 0; bucket < length; bucket++) histogram[bucket] += other[bucket];
}

/** Returns an upper bound of the `share` quantile (0 to 1), or null if the histogram is empty. */
export function histogramQuantile(histogram: Histogram, share: number): number | null {
  const total = histogram.reduce((sum, count) => sum + count, 0);
  if (total === 0) return null;
  const wanted = Math.max(1, Math.ceil(share * total));
  let below = 0;
  const bucket = histogram.findIndex((count) => {
    below += count;
    return below >= wanted;
  });
  return 2 ** (bucket / PER_DOUBLING);
}
