import { inputError } from '../../base/errors/index.ts';
import { real } from './parameters.ts';

/** Creates the parameter for the number of edges that each new node adds to a growing graph. */
export function newEdges() {
  return real(1, 1_000_000, 'edges per new node; 1.4 means 1 edge, or 2 with probability 0.4');
}

/**
 * Draws the number of edges of one new node: newEdges rounded down, or up with the fraction's probability (N. Moshiri:
 * The dual-Barabási-Albert model, 2018).
 */
export function drawCount(newEdges: number, draw: () => number): number {
  const whole = Math.floor(newEdges);
  return draw() < newEdges - whole ? whole + 1 : whole;
}

/**
 * Checks that there are enough nodes for one with all its new edges.
 *
 * @throws GossipError if there are too few
 */
export function requireNodesFor(newEdges: number, nodeCount: number): void {
  if (Math.ceil(newEdges) >= nodeCount) {
    throw inputError(
      `${nodeCount} nodes are too few for newEdges ${newEdges}: use at least ${Math.ceil(newEdges) + 1} nodes, or fewer new edges`,
    );
  }
}
