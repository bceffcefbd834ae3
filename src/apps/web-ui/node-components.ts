import type { WatchedNodes } from '../../base/gen/gossip/v1/simulation_pb.ts';
import { indexNames } from '../../node/state.ts';

/** The nodes that are up, by their indexes, and whether a value can still get from one to another. */
export interface Components {
  readonly up: readonly number[];
  /** Whether a node that is up has a neighbor that is not in the report, of which anything may be true. */
  readonly hasUnseen: boolean;
  /** Returns the same number for all nodes that are connected, or may be through unseen ones. */
  componentOf(node: number): number;
}

/** Finds the connected components of the nodes that are up. An exchange works both ways, whoever lists the other. */
export function findComponents({
  nodes,
  isDown,
}: Pick<WatchedNodes, 'nodes' | 'isDown'>): Components {
  const indexes = indexNames(nodes);
  const up = [...nodes.keys()].filter((node) => !isDown[node]);
  const unseen = nodes.length;
  const parents = [...nodes.keys(), unseen];
  let hasUnseen = false;

  function componentOf(node: number): number {
    let root = node;
    while (parents[root] !== root) {
      parents[root] = parents[parents[root]];
      root = parents[root];
    }
    return root;
  }

  for (const node of up) {
    for (const { name } of nodes[node].neighbors) {
      const neighbor = indexes.get(name) ?? unseen;
      hasUnseen ||= neighbor === unseen;
      if (!isDown[neighbor]) parents[componentOf(neighbor)] = componentOf(node);
    }
  }
  return { up, hasUnseen, componentOf };
}
