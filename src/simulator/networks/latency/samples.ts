/** Turns the samples of latencies between sites into one delay for each pair. */
import { type Message, msg } from '../../../base/errors/index.ts';
import { quoted } from '../../../base/text/index.ts';
import { growArray } from '../../../graph/edge-list.ts';
import { INTRA_REGION_LATENCY_MS } from '../../model/time/regions.ts';

/**
 * Collects samples of one-way latencies between sites, in milliseconds. `from` and `to` are the indices that `Sites`
 * assigns to the spellings of site names, from 0 to 65,535.
 */
export interface Samples {
  add(from: number, to: number, ms: number): void;
  size(): number;
  /** Returns the median latency of each pair of sites. `siteOf` maps spelling indices to site indices. */
  medians(siteOf: readonly number[], sites: number): Medians;
}

interface Medians {
  /** The medians in row-major order; NaN for a pair without samples. */
  readonly ms: Float64Array;
  /** Whether any pair has several samples. */
  readonly hasRepeats: boolean;
  /**
   * The number of zero samples that were discarded. A zero counts as a failed probe if other samples for the same pair
   * of sites are much larger.
   */
  readonly failures: number;
}

/**
 * The largest latency that a table might round to 0, in milliseconds. If a pair of sites has both a 0 and a latency
 * above this limit, the 0 is treated as a missing value.
 */
const MAX_ROUNDED_TO_ZERO = 1;

/** Creates an empty collection. */
export function createSamples(): Samples {
  let pairs: Uint32Array = new Uint32Array(1024);
  let values: Float64Array = new Float64Array(pairs.length);
  let size = 0;
  return {
    add(from, to, ms) {
      if (size === pairs.length)
        [pairs, values] = [growArray(pairs, 2 * size), growArray(values, 2 * size)];
      pairs[size] = (from << 16) | to;
      values[size++] = ms;
    },
    size: () => size,
    medians(siteOf, sites) {
      // Group the samples by pair of sites with a counting sort. `starts` initially holds the end offset of each group,
      // and is decremented to the start offset as the group is filled.
      const cellIndex = (sample: number) =>
        siteOf[pairs[sample] >>> 16] * sites + siteOf[pairs[sample] & 0xffff];
      const starts = new Uint32Array(sites ** 2 + 1);
      for (let sample = 0; sample < size; sample++) starts[cellIndex(sample)]++;
      for (let cell = 1; cell < starts.length; cell++) starts[cell] += starts[cell - 1];
      const sorted = new Float64Array(size);
      for (let sample = 0; sample < size; sample++)
        sorted[--starts[cellIndex(sample)]] = values[sample];
      const ms = new Float64Array(sites ** 2).fill(Number.NaN);
      let hasRepeats = false;
      let failures = 0;
      for (let cell = 0; cell < ms.length; cell++) {
        let start = starts[cell];
        const end = starts[cell + 1];
        if (end === start) continue;
        if (end - start > 1) sorted.subarray(start, end).sort();
        hasRepeats ||= end - start > 1;
        for (; sorted[start] === 0 && sorted[end - 1] > MAX_ROUNDED_TO_ZERO; start++) failures++;
        ms[cell] = (sorted[(start + end - 1) >> 1] + sorted[(start + end) >> 1]) / 2;
      }
      return { ms, hasRepeats, failures };
    },
  };
}

/** A latency matrix without gaps. It includes only the sites that have data. */
export interface CompleteTable {
  readonly names: readonly string[];
  /** The delays in microseconds, in row-major order. */
  readonly delays: Float64Array;
  /** The sites without data. */
  readonly leftOut: readonly string[];
  /** The number of zeros that were read as missing. */
  readonly missingZeros: number;
  readonly warnings: readonly Message[];
}

/**
 * Maximum fraction of pairs whose latency may be estimated. Above it, the estimates would outweigh the measurements.
 */
const MAX_ESTIMATED_SHARE = 0.25;

/**
 * Fills the gaps in a matrix of one-way latencies. If one direction between two sites is missing, it gets the latency
 * of the opposite direction. If both are missing, they get the latency of the fastest path through one other site.
 *
 * @param ms the latencies in milliseconds, with NaN for missing values; modified in place
 * @param refuse creates the error to throw from a description of the problem
 * @param otherFix ends the error for a table with too many gaps
 */
export function completeTable(
  all: readonly string[],
  ms: Float64Array,
  refuse: (problem: Message) => Error,
  otherFix: Message = '',
): CompleteTable {
  let missingZeros = removeMissingZeros(ms, all.length);
  const between = (from: number, to: number) => {
    const forth = ms[from * all.length + to];
    return Number.isNaN(forth) ? ms[to * all.length + from] : forth;
  };
  const hasData = all.map((_, site) =>
    all.some((_, other) => (other !== site || all.length === 1) && between(site, other) >= 0),
  );
  const sites = [...all.keys()].filter((site) => hasData[site]);
  if (sites.length === 0) throw refuse('the table has no latencies between its sites');
  const names = sites.map((site) => all[site]);
  const count = sites.length;
  const delays = new Float64Array(count ** 2);
  for (let from = 0; from < count; from++) {
    for (let to = 0; to < count; to++) {
      const found = between(sites[from], sites[to]);
      delays[from * count + to] = Math.round(
        1000 * (from === to && Number.isNaN(found) ? INTRA_REGION_LATENCY_MS : found),
      );
    }
  }
  missingZeros += removeImpossibleZeros(delays, count);
  const pairText = (cell: number) =>
    `between ${quoted(names[Math.floor(cell / count)])} and ${quoted(names[cell % count])}`;
  const warnings = [
    ...warnOfZeros(delays, count, pairText),
    ...estimateMissing(delays, count, pairText, (problem) => refuse(msg`${problem}${otherFix}`)),
  ];
  return {
    names,
    delays,
    leftOut: all.filter((_, site) => !hasData[site]),
    missingZeros,
    warnings,
  };
}

/**
 * Replaces the zeros that mean "not measured" with NaN, and returns their count. A zero counts as not measured in two
 * cases:
 * - Its row, its column, or its triangle of the matrix (above or below the diagonal) contains only zeros.
 * - The latency in the opposite direction is so large that the zero cannot be the result of rounding.
 */
function removeMissingZeros(ms: Float64Array, count: number): number {
  // Counts of zero and nonzero values for each row, each column, and the triangles above and below the diagonal.
  const zeros = new Uint32Array(2 * count + 2);
  const others = new Uint32Array(zeros.length);
  const triangleIndex = (from: number, to: number) => 2 * count + (from > to ? 1 : 0);
  for (let from = 0; from < count; from++) {
    for (let to = 0; to < count; to++) {
      const value = ms[from * count + to];
      if (from === to || Number.isNaN(value)) continue;
      const counts = value === 0 ? zeros : others;
      counts[from]++;
      counts[count + to]++;
      counts[triangleIndex(from, to)]++;
    }
  }
  // If every latency in the table is 0, the zeros are intentional, not missing values.
  if (others.every((other) => other === 0)) return 0;
  const isFilled = (line: number) => others[line] === 0 && zeros[line] > 1;
  // In a sparse list of pairs, the few entries in one triangle of the matrix may all be 0 by chance. Therefore also
  // require that zeros cover more than half of the triangle's cells.
  const cellsInTriangle = (count * (count - 1)) / 2;
  const isFilledTriangle = (triangle: number) =>
    others[triangle] === 0 && 2 * zeros[triangle] > cellsInTriangle;
  let removed = 0;
  for (let from = 0; from < count; from++) {
    for (let to = 0; to < count; to++) {
      if (from === to || ms[from * count + to] !== 0) continue;
      const isMissing =
        isFilled(from) ||
        isFilled(count + to) ||
        isFilledTriangle(triangleIndex(from, to)) ||
        ms[to * count + from] > MAX_ROUNDED_TO_ZERO;
      if (!isMissing) continue;
      ms[from * count + to] = Number.NaN;
      removed++;
    }
  }
  return removed;
}

/** Two sites whose latencies to most others differ by more than this many microseconds are not in the same place. */
const MAX_NEIGHBOR_DIFFERENCE = 10_000;
/** How many other sites are compared for each zero. A table may have millions of zeros. */
const MAX_VOTES = 25;

/**
 * Replaces the zeros between sites that cannot be in the same place with NaN, and returns their count. Leaves them all if
 * too many pairs would then have to be estimated.
 */
function removeImpossibleZeros(delays: Float64Array, count: number): number {
  const areApart = (from: number, to: number) => {
    let votes = 0;
    for (let third = 0; third < count; third += Math.ceil(count / MAX_VOTES)) {
      const some = delays[from * count + third];
      const other = delays[to * count + third];
      if (third === from || third === to || !(some > 0 && other > 0)) continue;
      votes += Math.abs(some - other) > MAX_NEIGHBOR_DIFFERENCE ? 1 : -1;
    }
    return votes > 0;
  };
  const cells: number[] = [];
  for (let from = 0; from < count; from++) {
    for (let to = from + 1; to < count; to++) {
      const forth = from * count + to;
      const back = to * count + from;
      if (delays[forth] === 0 && delays[back] === 0 && areApart(from, to)) cells.push(forth, back);
    }
  }
  const missing = cells.length / 2 + countMissing(delays);
  if (missing > (MAX_ESTIMATED_SHARE * count * (count - 1)) / 2) return 0;
  for (const cell of cells) delays[cell] = Number.NaN;
  return cells.length;
}

/** Counts the pairs of sites that have no latency. */
function countMissing(delays: Float64Array): number {
  return delays.reduce((sum, delay) => sum + (Number.isNaN(delay) ? 0.5 : 0), 0);
}

function warnOfZeros(
  delays: Float64Array,
  count: number,
  pairText: (cell: number) => string,
): string[] {
  const isZero = (delay: number, cell: number) => delay === 0 && cell % (count + 1) !== 0;
  const zeros = delays.reduce((sum, delay, cell) => sum + Number(isZero(delay, cell)), 0);
  if (zeros === 0) return [];
  return [
    `${zeros === 1 ? '1 latency is' : `${zeros} latencies are`} 0, for example ${pairText(delays.findIndex(isZero))}. If 0 means "not measured", leave such cells empty.`,
  ];
}

/** Fills in the pairs that have NaN in both directions, and returns a warning if there are any. */
function estimateMissing(
  delays: Float64Array,
  count: number,
  pairText: (cell: number) => string,
  refuse: (problem: string) => Error,
): string[] {
  const missing = countMissing(delays);
  if (missing === 0) return [];
  const pairs = (count * (count - 1)) / 2;
  const first = delays.findIndex(Number.isNaN);
  const createMissingError = (cell: number) =>
    refuse(
      `there is no latency ${pairText(cell)}; in total, ${missing} of the ${pairs} pairs of sites have no latency: give a latency for each pair, in one direction or both, or remove the sites with gaps`,
    );
  if (missing > MAX_ESTIMATED_SHARE * pairs) throw createMissingError(first);
  // Work from a copy, so that estimates use only measured latencies and never earlier estimates.
  const measured = delays.slice();
  for (let from = 0; from < count; from++) {
    for (let to = from + 1; to < count; to++) {
      if (!Number.isNaN(measured[from * count + to])) continue;
      let best = Infinity;
      for (let relay = 0; relay < count; relay++) {
        const delay = measured[from * count + relay] + measured[to * count + relay];
        if (delay < best) best = delay;
      }
      if (best === Infinity) throw createMissingError(from * count + to);
      delays[from * count + to] = delays[to * count + from] = best;
    }
  }
  return [
    `${missing} of the ${pairs} pairs of sites ${missing === 1 ? 'has' : 'have'} no latency, and ${missing === 1 ? 'gets' : 'get'} the latency of the fastest path through another site, for example ${delays[first] / 1000} ms ${pairText(first)}.`,
  ];
}
