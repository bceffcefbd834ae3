import { z } from 'zod';
import { inputError } from '../../../base/errors/index.ts';
import { exp, log } from '../../../base/random/index.ts';
import { createFamily } from '../family.ts';
import { drawDisk, joinDisk } from '../hyperbolic-disk.ts';
import { nodeCount, real } from '../parameters.ts';

/**
 * Random points in a disk of the hyperbolic plane, joined if their distance is at most the disk's radius. This is the
 * model of D. Krioukov, F. Papadopoulos, M. Kitsak, A. Vahdat, M. Boguñá (Hyperbolic geometry of complex networks,
 * Phys. Rev. E 82, 036106, 2010) at temperature 0.
 */
export default createFamily({
  summary: 'random points in a hyperbolic disk; near points are joined: hubs and high clustering',
  parameters: z.strictObject({
    nodeCount: nodeCount(2),
    averageDegree: real(0.01, 1_000_000, 'approximate average degree of the nodes'),
    exponent: real(2.1, 10, 'exponent of the power law of degrees'),
  }),
  sizeOf: ({ nodeCount, averageDegree }) => ({
    nodes: nodeCount,
    edges: (nodeCount * averageDegree) / 2,
  }),
  make({ nodeCount, averageDegree, exponent }, key) {
    // The density of points grows toward the border with this exponent; 1 means a uniform density.
    const growth = (exponent - 1) / 2;
    const radius = diskRadius(nodeCount, averageDegree, growth);
    const disk = drawDisk(nodeCount, radius, growth, key);
    return { graph: joinDisk(disk, radius, averageDegree).toGraph(nodeCount) };
  },
});

/** Returns the largest radius, in steps of 1/256, that gives at least the requested average degree. */
function diskRadius(nodeCount: number, averageDegree: number, growth: number): number {
  const factor = (2 / Math.PI) * nodeCount * (growth / (growth - 0.5)) ** 2;
  // The paper's approximation for large disks.
  const slope = Math.PI / 4 / growth ** 2 - (Math.PI - 1) / growth + Math.PI - 2;
  const expected = (radius: number) =>
    factor * (exp(-radius / 2) + exp(-growth * radius) * ((growth * radius * slope) / 2 - 1));
  let radius = Math.ceil(2 * log(factor / averageDegree)) + 2;
  while (expected(radius) < averageDegree) {
    radius -= 1 / 256;
    if (radius <= 0) {
      throw inputError(
        `averageDegree ${averageDegree} is too high for ${nodeCount} nodes: this family is for sparse graphs`,
      );
    }
  }
  return radius;
}
