import * as z from 'zod';
import { inputError } from '../../../base/errors/index.ts';
import { exp, type Key, log, pow, unit } from '../../../base/random/index.ts';
import type { EdgeList } from '../../edge-list.ts';
import { createFamily, expectEdges } from '../family.ts';
import { groupBy } from '../group-by.ts';
import { nodeCount, real } from '../parameters.ts';

/**
 * Random points in a disk of the hyperbolic plane, joined if their distance is at most the disk's radius. This is the
 * model of D. Krioukov, F. Papadopoulos, M. Kitsak, A. Vahdat, M. Boguñá (Hyperbolic geometry of complex networks,
 * Phys. Rev. E 82, 036106, 2010) at temperature 0.
 */
export default createFamily({
  summary:
    'random points in a hyperbolic disk; nearby points are joined, giving hubs and high clustering',
  parameters: z.strictObject({
    nodeCount: nodeCount(2),
    averageDegree: real(0.01, 1_000_000, 'approximate average degree of the nodes'),
    exponent: real(2.1, 10, 'exponent of the power-law degree distribution'),
  }),
  sizeOf: ({ nodeCount, averageDegree }) => ({
    nodes: nodeCount,
    edges: (nodeCount * averageDegree) / 2,
  }),
  make({ nodeCount, averageDegree, exponent }, key) {
    // This exponent sets how fast the density of points grows toward the border. A value of 1 means a uniform density.
    const growth = (exponent - 1) / 2;
    const radius = diskRadius(nodeCount, averageDegree, growth);
    const disk = drawDisk(nodeCount, radius, growth, key);
    return { graph: joinDisk(disk, radius, averageDegree).toGraph(nodeCount) };
  },
});

/** Returns the largest radius, in steps of 1/256, that gives at least the requested average degree. */
function diskRadius(nodeCount: number, averageDegree: number, growth: number): number {
  const factor = (2 / Math.PI) * nodeCount * (growth / (growth - 0.5)) ** 2;
  // The expected average degree for a given radius, using the approximation for large disks from Krioukov et al.
  const slope = Math.PI / 4 / growth ** 2 - (Math.PI - 1) / growth + Math.PI - 2;
  const expected = (radius: number) =>
    factor * (exp(-radius / 2) + exp(-growth * radius) * ((growth * radius * slope) / 2 - 1));
  let radius = Math.ceil(2 * log(factor / averageDegree)) + 2;
  while (expected(radius) < averageDegree) {
    radius -= 1 / 256;
    if (radius <= 0) {
      throw inputError(
        `averageDegree ${averageDegree} is too high for ${nodeCount} nodes: this family is for sparse graphs, so lower averageDegree`,
      );
    }
  }
  return radius;
}

/** Points in a disk of the hyperbolic plane. */
interface Disk {
  /** For each point, exp(r), where r is its distance from the center. */
  readonly powers: Float64Array;
  /** The direction of each point from the center, as unit vectors [x, y, x, y, …]. */
  readonly directions: Float64Array;
}

const cosh = (x: number) => (exp(x) + exp(-x)) / 2;

/** Draws random points. Their density at the distance r from the center is proportional to sinh(growth * r). */
export function drawDisk(nodeCount: number, radius: number, growth: number, { k0, k1 }: Key): Disk {
  const powers = new Float64Array(nodeCount);
  const directions = new Float64Array(2 * nodeCount);
  const outmost = cosh(growth * radius) - 1;
  for (let node = 0; node < nodeCount; node++) {
    const c = 1 + outmost * unit(k0, k1, node, 0);
    powers[node] = pow(c + Math.sqrt(c * c - 1), 1 / growth);
    // A random point in the unit disk gives a uniform direction. Trigonometric functions are avoided because their
    // results differ between JavaScript engines.
    for (let attempt = 1, square = 0; square === 0 || square > 1; attempt += 2) {
      const x = 2 * unit(k0, k1, node, attempt) - 1;
      const y = 2 * unit(k0, k1, node, attempt + 1) - 1;
      square = x * x + y * y;
      directions[2 * node] = x / Math.sqrt(square);
      directions[2 * node + 1] = y / Math.sqrt(square);
    }
  }
  return { powers, directions };
}

/**
 * Connects points whose distance is at most the radius. The disk is divided into rings, and the rings into cells of
 * about one point each. Each point searches only its own ring and the rings outside it, and within those rings only the
 * cells that are close enough to hold a neighbor. There are thus only slightly more comparisons than edges (M. von
 * Looz, H. Meyerhenke, R. Prutkin: Generating random hyperbolic graphs in subquadratic time, 2015).
 */
export function joinDisk(disk: Disk, radius: number, averageDegree: number): EdgeList {
  const { powers, directions } = disk;
  const edges = expectEdges((powers.length * averageDegree) / 2);
  const { ringOf, angleOf, ringStarts, starts, members } = cutDisk(disk, radius);
  const limit = 2 * cosh(radius);
  for (let node = 0; node < powers.length; node++) {
    const power = powers[node];
    /**
     * Returns how much another point's direction may differ from this node's direction for the two to be neighbors. The
     * result is a squared distance between unit vectors. `other` is the other point's entry in `powers`.
     */
    const reach = (other: number) =>
      (4 * (limit - power / other - other / power)) / ((power - 1 / power) * (other - 1 / other));
    for (let ring = ringOf[node]; ring + 1 < ringStarts.length; ring++) {
      const cells = ringStarts[ring + 1] - ringStarts[ring];
      // Bound the pseudo-angle within which this ring can hold neighbors. The bound is computed for the innermost
      // candidate, because the angle shrinks for points farther out. `reach` gives a squared chord length, and an arc
      // is at most pi / 2 times as long as its chord.
      const widest = (Math.PI / 8) * Math.sqrt(reach(Math.max(power, exp(ring))));
      let first = Math.floor((angleOf[node] - widest) * cells);
      let last = Math.floor((angleOf[node] + widest) * cells);
      if (!(last - first < cells)) [first, last] = [0, cells - 1];
      for (let cell = first; cell <= last; cell++) {
        const place = ringStarts[ring] + ((cell + cells) % cells);
        for (let i = starts[place]; i < starts[place + 1]; i++) {
          const other = members[i];
          if (powers[other] < power || (powers[other] === power && other <= node)) continue;
          const dx = directions[2 * other] - directions[2 * node];
          const dy = directions[2 * other + 1] - directions[2 * node + 1];
          if (dx * dx + dy * dy <= reach(powers[other])) edges.add(node, other);
        }
      }
    }
  }
  return edges;
}

/** Divides a disk into rings of width 1, and each ring into as many cells as it has points. */
function cutDisk({ powers, directions }: Disk, radius: number) {
  const nodeCount = powers.length;
  const rings = Math.ceil(radius);
  const ringOf = Uint8Array.from(powers, (power) => Math.min(rings - 1, Math.floor(log(power))));
  const angleOf = Float64Array.from(powers, (_, node) =>
    toPseudoAngle(directions[2 * node], directions[2 * node + 1]),
  );
  const ringStarts = groupBy(nodeCount, rings, (node) => ringOf[node]).starts;
  const findCell = (node: number) => {
    const first = ringStarts[ringOf[node]];
    const cells = ringStarts[ringOf[node] + 1] - first;
    return first + (Math.floor(angleOf[node] * cells) % cells);
  };
  return { ringOf, angleOf, ringStarts, ...groupBy(nodeCount, nodeCount, findCell) };
}

/**
 * Maps a direction to a pseudo-angle from 0 to 1, which increases with the true angle but needs no arc tangent. The
 * difference between two pseudo-angles is less than a quarter of the true angle between them, in radians.
 */
function toPseudoAngle(x: number, y: number): number {
  if (y >= 0) return (x >= 0 ? y / (x + y) : 1 - x / (y - x)) / 4;
  return (x < 0 ? 2 + y / (x + y) : 3 + x / (x - y)) / 4;
}
