import type { HostConfiguration } from '../configuration.ts';
import { PLAIN } from './settings.ts';

/**
 * All node state that exchanges modify, except for the neighbor weights. The optimized round loop allocates these
 * arrays in its own memory.
 */
export type NodeArrays = ReturnType<typeof createArrays>;

/** Whether a simulation needs a `Balance`: it has faults, and computes the mean with a sum-conserving protocol. */
export function hasBalance({
  faults,
  aggregate,
  behavior = PLAIN,
}: Pick<HostConfiguration, 'faults' | 'aggregate' | 'behavior'>): boolean {
  return faults !== undefined && aggregate === 'mean' && behavior.protocol.sum !== undefined;
}

/** Allocates the state arrays for all nodes. Arrays that the simulation does not need are empty. */
export function createArrays(
  configuration: Pick<HostConfiguration, 'graph' | 'aggregate' | 'behavior' | 'faults'>,
) {
  const { nodeCount, neighbors } = configuration.graph;
  const { protocol, interest, beta } = configuration.behavior ?? PLAIN;
  const interested = interest === null ? 0 : nodeCount;
  return {
    values: new Float64Array(nodeCount),
    /**
     * The protocol's state. `kept` holds the state of each node. `keptForNeighbors` holds the state that nodes keep
     * about each neighbor, indexed by slot (position in the graph's `neighbors`).
     */
    kept: new Float64Array(nodeCount * protocol.numbers.node),
    keptForNeighbors: new Float64Array(neighbors.length * protocol.numbers.neighbor),
    /** For each node, how much of the sum of all values has been lost there because of faults; see `Balance`. */
    missing: new Float64Array(hasBalance(configuration) ? nodeCount : 0),
    /** 1 if the node has lost interest. */
    bored: new Uint8Array(beta === null ? interested : nodeCount),
    /** For each node, how many of its exchanges have counted toward losing interest in the rumor. */
    tellings: new Uint32Array(interested),
    /**
     * For each node, the result of the replies in which it sent the rumor in this round: 0 if it sent no such reply, 1
     * if every recipient already knew the rumor, 2 if the rumor was new to at least one recipient.
     */
    answered: new Uint8Array(interested),
  };
}
