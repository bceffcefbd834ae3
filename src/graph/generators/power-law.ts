import { inputError } from '../../base/errors/index.ts';
import { log, pow } from '../../base/random/index.ts';
import { real } from './parameters.ts';

/** Parameters of a power-law distribution of degrees. */
export interface PowerLaw {
  readonly exponent: number;
  readonly averageDegree: number;
  readonly maximumDegree: number;
}

/** Creates the schemas for the `PowerLaw` parameters. */
export function powerLaw() {
  return {
    exponent: real(1.5, 10, 'exponent of the power-law degree distribution'),
    averageDegree: real(0.001, 1_000_000, 'average degree of the nodes'),
    maximumDegree: real(1, 1_000_000_000, 'highest degree of a node'),
  };
}

/**
 * Returns power-law degrees for all nodes, as real numbers in descending order. The degree of node i is proportional to
 * (i + i0)^(-1 / (exponent - 1)), where i0 and the scale are chosen to match the average and maximum degree (F. Chung,
 * L. Lu: Connected components in random graphs with given expected degree sequences, Ann. Comb. 6, 2002).
 *
 * @throws GossipError `input` if the average and maximum degree are incompatible
 */
export function powerLawDegrees(
  nodeCount: number,
  { exponent, averageDegree, maximumDegree }: PowerLaw,
): Float64Array {
  if (maximumDegree >= nodeCount)
    throw inputError(
      `maximumDegree is ${maximumDegree}, but must be below nodeCount (${nodeCount})`,
    );
  // The lowest possible average degree: the edges of the highest-degree node alone contribute this much.
  const minAverage = (2 * maximumDegree) / nodeCount;
  if (averageDegree < minAverage || averageDegree > maximumDegree) {
    throw inputError(
      `averageDegree is ${averageDegree}, but must be from ${minAverage} to ${maximumDegree} for ${nodeCount} nodes with a maximumDegree of ${maximumDegree}`,
    );
  }
  const power = 1 / (exponent - 1);
  // Degrees are maximumDegree * (1 + steepness * x)^-power, where x grows from 0 to 1 over the nodes. Their mean is
  // approximated by the integral of this curve, plus a correction for sampling it at the left end of each step.
  const mean = (steepness: number) => {
    const end = 1 + steepness;
    const area = power === 1 ? log(end) : (pow(end, 1 - power) - 1) / (1 - power);
    return maximumDegree * (area / steepness + (1 - pow(end, -power)) / (2 * nodeCount));
  };
  let low = 0;
  let high = 1;
  while (mean(high) > averageDegree) high *= 2;
  for (let halving = 0; halving < 60; halving++) {
    const middle = (low + high) / 2;
    if (mean(middle) > averageDegree) low = middle;
    else high = middle;
  }
  return Float64Array.from(
    { length: nodeCount },
    (_, node) => maximumDegree * pow(1 + (high * node) / nodeCount, -power),
  );
}
