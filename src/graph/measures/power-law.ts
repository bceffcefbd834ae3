import { log, pow } from '../../base/random/index.ts';
import { degreeOf, type Graph } from '../graph.ts';

/** A power law x^-exponent, fitted to the degrees that are greater than or equal to `from`. */
export interface PowerLawFit {
  readonly exponent: number;
  readonly from: number;
}

/**
 * Fits a continuous power law to the degrees. Tries each degree as the lower bound of the fit, and computes the
 * maximum-likelihood exponent for it. Returns the fit with the smallest Kolmogorov-Smirnov distance (A. Clauset, C. R.
 * Shalizi, M. E. J. Newman: Power-law distributions in empirical data, 2009). Returns null if all nonzero degrees are
 * equal.
 *
 * The results match the Python package `powerlaw` up to version 1.5. That package was used to measure the graphs of the
 * original Python implementation. Version 2.0 of the package gives different results, because it treats tied degrees as
 * separate points.
 */
export function powerLaw(graph: Graph): PowerLawFit | null {
  const counts = new Map<number, number>();
  for (let node = 0; node < graph.nodeCount; node++) {
    const degree = degreeOf(graph, node);
    if (degree > 0) counts.set(degree, (counts.get(degree) ?? 0) + 1);
  }
  const values = [...counts].sort(([a], [b]) => a - b);
  let best: PowerLawFit | null = null;
  let minDistance = Number.POSITIVE_INFINITY;
  for (let first = 0; first < values.length - 1; first++) {
    const tail = values.slice(first);
    const fit = { exponent: estimateExponent(tail), from: tail[0][0] };
    const distance = computeKsDistance(tail, fit);
    if (distance < minDistance) {
      best = fit;
      minDistance = distance;
    }
  }
  return best;
}

/** The distinct degrees in ascending order, each with its number of nodes. */
type Counts = readonly (readonly [degree: number, count: number])[];

function estimateExponent(tail: Counts): number {
  let nodes = 0;
  let logarithms = 0;
  for (const [degree, count] of tail) {
    nodes += count;
    logarithms += count * log(degree / tail[0][0]);
  }
  return 1 + nodes / logarithms;
}

function computeKsDistance(tail: Counts, { exponent, from }: PowerLawFit): number {
  const nodes = tail.reduce((sum, [, count]) => sum + count, 0);
  let below = 0;
  let distance = 0;
  for (const [degree, count] of tail) {
    const expected = 1 - pow(degree / from, 1 - exponent);
    distance = Math.max(distance, Math.abs(expected - below / nodes));
    below += count;
  }
  return distance;
}
