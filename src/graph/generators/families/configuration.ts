import * as z from 'zod';
import { inputError } from '../../../base/errors/index.ts';
import { deriveKey, sequence } from '../../../base/random/index.ts';
import { createFamily } from '../family.ts';
import { estimateSizeFromDegrees, graphFromDegrees } from '../graph-from-degrees.ts';
import { nodeCount, text } from '../parameters.ts';
import { type PowerLaw, powerLaw, powerLawDegrees } from '../power-law.ts';

const { exponent, averageDegree, maximumDegree } = powerLaw();

/** A random simple graph with given degrees, or with degrees that follow a power law. */
export default createFamily({
  summary: 'a random graph with given degrees, or with degrees that follow a power law',
  parameters: z
    .strictObject({
      degrees: text(
        '3,3,2,2',
        'degree of each node, such as 3,3,2,2; give this instead of the other parameters',
      )
        .regex(/^\d{1,9}(, ?\d{1,9})*$/, 'it must be integers separated by commas, such as 3,3,2,2')
        .optional(),
      nodeCount: nodeCount().optional(),
      exponent: exponent.optional(),
      averageDegree: averageDegree.optional(),
      maximumDegree: maximumDegree.optional(),
    })
    .refine(
      ({ degrees, ...others }) =>
        Object.values(others).filter((value) => value !== undefined).length ===
        (degrees === undefined ? 4 : 0),
      'give either "degrees" alone, or all of nodeCount, "exponent", averageDegree and maximumDegree',
    ),
  sizeOf: ({ degrees, nodeCount = 0, averageDegree = 0 }) => {
    const given = degrees?.split(',').map(Number);
    if (given === undefined) return estimateSizeFromDegrees(nodeCount, nodeCount * averageDegree);
    return estimateSizeFromDegrees(
      given.length,
      given.reduce((sum, degree) => sum + degree, 0),
    );
  },
  make({ degrees: given, nodeCount = 0, ...law }, key) {
    const degrees =
      given === undefined
        ? drawDegrees(nodeCount, law as PowerLaw, sequence(deriveKey([1], key)))
        : Uint32Array.from(given.split(','), Number);
    if (!isGraphical(degrees)) {
      throw inputError(
        given === undefined
          ? 'these parameters give too many nodes of high degree to form a graph: lower maximumDegree or averageDegree'
          : 'no graph has these degrees: their sum must be even, and the highest degrees must not need more neighbors than the other nodes can provide',
      );
    }
    return { graph: graphFromDegrees(degrees, sequence(key), 0.5) };
  },
});

/** Rounds power-law degrees up or down at random, which preserves their mean, and makes their sum even. */
function drawDegrees(nodeCount: number, law: PowerLaw, draw: () => number): Uint32Array {
  const degrees = Uint32Array.from(powerLawDegrees(nodeCount, law), (degree) =>
    Math.floor(degree + draw()),
  );
  if (degrees.reduce((sum, degree) => sum + degree, 0) % 2 === 1) degrees[nodeCount - 1]++;
  return degrees;
}

/** Checks whether a simple graph with these degrees exists (P. Erdős, T. Gallai, 1960). */
function isGraphical(degrees: Uint32Array): boolean {
  const ascending = degrees.toSorted();
  const nodeCount = ascending.length;
  // For each k, the k highest degrees must sum to no more than those k nodes can supply: k * (k - 1) among themselves,
  // plus min(degree, k) for each remaining node.
  let needed = 0;
  let rest = ascending.reduce((sum, degree) => sum + degree, 0);
  if (rest % 2 === 1) return false;
  // The sum and the count of the degrees below k.
  let below = 0;
  let low = 0;
  for (let k = 1; k <= nodeCount; k++) {
    needed += ascending[nodeCount - k];
    rest -= ascending[nodeCount - k];
    while (low < nodeCount && ascending[low] < k) below += ascending[low++];
    const others = nodeCount - k;
    const there = low >= others ? rest : below + k * (others - low);
    if (needed > k * (k - 1) + there) return false;
  }
  return true;
}
