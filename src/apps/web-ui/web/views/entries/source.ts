import type { NodeState } from '../../../../../base/gen/gossip/v1/node_pb.ts';
import type { WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { Cluster } from '../nodes/cluster-controls.tsx';

/** The node whose entries are shown, and the way to it. */
export interface Source {
  readonly client: Cluster['client'];
  readonly report: WatchedNodes;
  readonly state: NodeState;
}

/** Returns a text that changes with the entries of a node. One that expires or loses its owner is no write. */
export function findRevision({ name, startedAtMs, clock }: NodeState): string {
  return `${name} ${startedAtMs} ${clock?.writes} ${clock?.entries} ${clock?.readinessProblem}`;
}
