import * as z from 'zod';
import { log, sequence } from '../../../base/random/index.ts';
import { createFamily, expectEdges } from '../family.ts';
import { nodeCount } from '../parameters.ts';
import { powerLaw, powerLawDegrees } from '../power-law.ts';

/**
 * The random graphs of F. Chung and L. Lu (2002). The probability of an edge is proportional to the product of the
 * expected degrees of its nodes. Because probabilities are capped at 1, a node gets fewer neighbors than expected if
 * its expected degree exceeds sqrt(nodeCount * averageDegree).
 *
 * Runs in time linear in the number of nodes and edges (J. C. Miller, A. Hagberg: Efficient generation of networks with
 * given expected degrees, WAW 2011).
 */
export default createFamily({
  summary: 'random edges; the expected degrees follow a power law',
  parameters: z.strictObject({ nodeCount: nodeCount(2), ...powerLaw() }),
  sizeOf: ({ nodeCount, averageDegree }) => ({
    nodes: nodeCount,
    edges: (nodeCount * averageDegree) / 2,
  }),
  make({ nodeCount, ...law }, key) {
    const degrees = powerLawDegrees(nodeCount, law);
    const sum = degrees.reduce((sum, degree) => sum + degree, 0);
    const edges = expectEdges(sum / 2);
    const draw = sequence(key);
    for (let node = 0; node < nodeCount - 1; node++) {
      // This is rejection sampling. The edge probability decreases as `other` grows, so the last computed probability,
      // `assumed`, is an upper bound. Use it to draw how many nodes to skip, then accept the node reached with a chance
      // of `probability / assumed`.
      let assumed = Math.min(1, (degrees[node] * degrees[node + 1]) / sum);
      for (let other = node + 1; other < nodeCount; other++) {
        if (assumed < 1)
          other += Math.floor(log(1 - draw()) / Math.min(log(1 - assumed), -assumed));
        if (other >= nodeCount) break;
        const probability = Math.min(1, (degrees[node] * degrees[other]) / sum);
        if (draw() * assumed < probability) edges.add(node, other);
        assumed = probability;
      }
    }
    return { graph: edges.toGraph(nodeCount) };
  },
});
