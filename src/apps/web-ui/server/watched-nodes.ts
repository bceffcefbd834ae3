import { create } from '@bufbuild/protobuf';
import type { NodeState } from '../../../base/gen/gossip/v1/node_pb.ts';
import {
  type GraphPicture,
  type WatchedNodes,
  WatchedNodesSchema,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { graphFromEdges } from '../../../graph/index.ts';
import { listEdgeEndpoints } from '../replay/edges.ts';
import type { HostsGraph } from './host-graph.ts';

/** The shortest time between two reports, in milliseconds. Each has all nodes, and all of them change during a run. */
const REPORT_INTERVAL_MS = 250;

/** The node services that have answered so far. */
export interface NodeCollector {
  /** Takes the state at an address, or null if it does not answer. A node that is down keeps its last state. */
  update(address: string, state: NodeState | null): void;
  /** Returns the name of the node that last answered at an address. */
  nameAt(address: string): string | undefined;
  /** Removes the node at an address, if there is one. */
  forget(address: string): void;
}

/** Collects the states of node services, and reports them together. */
export function collectNodes(
  addresses: readonly string[],
  draw: (graph: HostsGraph) => Promise<GraphPicture>,
  report: (watched: WatchedNodes) => void,
): NodeCollector {
  const states = new Map<string, NodeState>();
  const answering = new Set<string>();
  let drawn: { readonly key: string; readonly graph: Promise<GraphPicture> } | undefined;
  let isDue = false;

  async function reportAll(): Promise<void> {
    isDue = false;
    const known = addresses.filter((address) => states.has(address));
    const nodes = known.map((address) => states.get(address)!);
    const isDown = known.map((address) => !answering.has(address));
    if (nodes.length === 0) {
      drawn = undefined;
      return report(create(WatchedNodesSchema));
    }
    const key = JSON.stringify(
      nodes.map(({ name, neighbors }) => [name, neighbors.map((neighbor) => neighbor.name)]),
    );
    if (drawn?.key !== key) drawn = { key, graph: draw(buildNodesGraph(nodes)) };
    const graph = await drawn.graph;
    if (drawn?.key === key)
      report(create(WatchedNodesSchema, { nodes, graph, addresses: known, isDown }));
  }

  function reportSoon(): void {
    // Drawing fails only when the server stops.
    if (!isDue) setTimeout(() => reportAll().catch(() => {}), REPORT_INTERVAL_MS);
    isDue = true;
  }

  return {
    update(address, state) {
      if (state === null) answering.delete(address);
      else {
        states.set(address, state);
        answering.add(address);
      }
      // Also report a node that was already down: if all are, a new watcher would get no other report.
      if (states.has(address)) reportSoon();
    },
    nameAt: (address) => states.get(address)?.name,
    forget(address) {
      if (states.delete(address)) reportSoon();
    },
  };
}

/** Returns a report without the nodes that are down, and without their edges. */
export function withoutDownNodes({ nodes, graph, addresses, isDown }: WatchedNodes): WatchedNodes {
  const keepUp = <T>(values: readonly T[]) => values.filter((_, node) => !isDown[node]);
  const up = keepUp(nodes);
  if (up.length === 0) return create(WatchedNodesSchema);
  const { names, x, y, communities } = graph!;
  return create(WatchedNodesSchema, {
    nodes: up,
    addresses: keepUp(addresses),
    isDown: keepUp(isDown),
    graph: {
      ...listEdgeEndpoints(buildNodesGraph(up).graph),
      names: keepUp(names),
      x: keepUp(x),
      y: keepUp(y),
      communities: keepUp(communities),
    },
  });
}

function buildNodesGraph(nodes: readonly NodeState[]): HostsGraph {
  const names = nodes.map(({ name }) => name);
  const indexes = new Map(names.map((name, index) => [name, index]));
  const sources: number[] = [];
  const targets: number[] = [];
  for (const [node, { neighbors }] of nodes.entries()) {
    for (const { name } of neighbors) {
      if (!indexes.has(name)) continue;
      sources.push(node);
      targets.push(indexes.get(name)!);
    }
  }
  return {
    names,
    graph: graphFromEdges(nodes.length, Uint32Array.from(sources), Uint32Array.from(targets)),
  };
}
