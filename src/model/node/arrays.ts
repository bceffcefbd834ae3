import type { HostConfiguration } from '../configuration.ts';
import { PLAIN } from './settings.ts';

/** All that exchanges change at nodes, apart from weights. The fast loop keeps these arrays in its own memory. */
export type NodeArrays = ReturnType<typeof createArrays>;

/** Checks whether a simulation has a balance: it has faults, and its nodes keep the sum of the values. */
export function hasBalance({
  faults,
  aggregate,
  behavior = PLAIN,
}: Pick<HostConfiguration, 'faults' | 'aggregate' | 'behavior'>): boolean {
  return faults !== undefined && aggregate === 'mean' && behavior.protocol.sum !== undefined;
}

/** Creates the arrays of all nodes. Those that a simulation does not need are empty. */
export function createArrays(
  configuration: Pick<HostConfiguration, 'graph' | 'aggregate' | 'behavior' | 'faults'>,
) {
  const { nodeCount, neighbors } = configuration.graph;
  const { protocol, interest } = configuration.behavior ?? PLAIN;
  const interested = interest === null ? 0 : nodeCount;
  return {
    values: new Float64Array(nodeCount),
    /** The numbers of the protocol, by node and by slot (position in the graph's `neighbors`). */
    kept: new Float64Array(nodeCount * protocol.numbers.node),
    keptForNeighbors: new Float64Array(neighbors.length * protocol.numbers.neighbor),
    /** See Balance. */
    missing: new Float64Array(hasBalance(configuration) ? nodeCount : 0),
    /** 1 if the node has lost interest. */
    bored: new Uint8Array(interested),
    /** The exchanges that count against its interest. */
    tellings: new Uint32Array(interested),
    /** 0 if it has not told the rumor as a partner in this round, 1 if that was never news, 2 if it was once. */
    answered: new Uint8Array(interested),
  };
}
