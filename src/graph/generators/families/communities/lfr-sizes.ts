import { inputError } from '../../../../base/errors/index.ts';
import { type Key, unit } from '../../../../base/random/index.ts';
import { powerLawBetween, valueAt } from '../../distribution.ts';

/**
 * Draws community sizes from a power law until they hold all nodes. Surplus nodes are removed from the communities in
 * turn, one from each. If that would make communities too small, there is one community less, and the others take its
 * nodes.
 *
 * @throws GossipError if no communities within the bounds have this number of nodes
 */
export function powerLawSizes(
  nodeCount: number,
  least: number,
  most: number,
  exponent: number,
  { k0, k1 }: Key,
): Uint32Array {
  if (Math.ceil(nodeCount / most) * least > nodeCount) {
    throw inputError(
      `${nodeCount} nodes cannot be divided into communities of ${least} to ${most} nodes: lower minimumCommunitySize or raise maximumCommunitySize`,
      { field: 'minimumCommunitySize' },
    );
  }
  const distribution = powerLawBetween(least, Math.min(most, nodeCount), exponent);
  const sizes: number[] = [];
  let sum = 0;
  while (sum < nodeCount) {
    sizes.push(valueAt(distribution, unit(k0, k1, sizes.length, 0)));
    sum += sizes[sizes.length - 1];
  }
  if (sizes.length * least > nodeCount) sum -= sizes.pop()!;
  for (let i = 0; sum !== nodeCount; i = (i + 1) % sizes.length) {
    if (sum > nodeCount && sizes[i] > least) {
      sizes[i]--;
      sum--;
    } else if (sum < nodeCount && sizes[i] < most) {
      sizes[i]++;
      sum++;
    }
  }
  return Uint32Array.from(sizes);
}
