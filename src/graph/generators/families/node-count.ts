import { inputError } from '../../../base/errors/index.ts';

/**
 * Checks a number of nodes.
 *
 * @throws GossipError if nodeCount is not an integer from minimum to maximum (default: 2^32 - 2)
 */
export function requireNodeCount(nodeCount: number, minimum: number, maximum = 2 ** 32 - 2): void {
  if (!Number.isInteger(nodeCount) || nodeCount < minimum || nodeCount > maximum) {
    throw inputError(
      `this graph cannot have ${nodeCount} nodes: use an integer from ${minimum} to ${maximum}`,
    );
  }
}
