import type { HostConfiguration } from '../configuration.ts';
import { PLAIN } from './settings.ts';

/** All node state that exchanges modify, except for the weights. The fast loop allocates these arrays in its own memory. */
export type NodeArrays = ReturnType<typeof createArrays>;

/** Whether a simulation needs a `Balance`: it has faults, computes the mean, and uses a protocol that conserves the sum. */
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
  const { protocol, interest } = configuration.behavior ?? PLAIN;
  const interested = interest === null ? 0 : nodeCount;
  return {
    values: new Float64Array(nodeCount),
    /** The protocol's state: `kept` per node, and `keptForNeighbors` per slot (position in the graph's `neighbors`). */
    kept: new Float64Array(nodeCount * protocol.numbers.node),
    keptForNeighbors: new Float64Array(neighbors.length * protocol.numbers.neighbor),
    /** The amount of the sum lost to faults at each node; see `Balance`. */
    missing: new Float64Array(hasBalance(configuration) ? nodeCount : 0),
    /** 1 if the node has lost interest. */
    bored: new Uint8Array(interested),
    /** The number of exchanges that count toward the node losing interest. */
    tellings: new Uint32Array(interested),
    /**
     * Whether the node has sent the rumor as a partner in this round: 0 if not, 1 if every initiator already knew it, 2
     * if it was new to at least one.
     */
    answered: new Uint8Array(interested),
  };
}
