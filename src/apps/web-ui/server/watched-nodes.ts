import { create } from '@bufbuild/protobuf';
import type { NodeState } from '../../../base/gen/gossip/v1/node_pb.ts';
import {
  type GraphPicture,
  type WatchedNodes,
  WatchedNodesSchema,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { graphFromEdges } from '../../../graph/index.ts';
import type { HostsGraph } from './host-graph.ts';

/** The shortest time between two reports, in milliseconds. Each has all nodes, and all of them change during a run. */
const REPORT_INTERVAL_MS = 250;

/**
 * Collects the states of node services, and reports them together. Returns a function that takes the state at an
 * address, or null if it no longer answers.
 */
export function collectNodes(
  addresses: readonly string[],
  draw: (graph: HostsGraph) => Promise<GraphPicture>,
  report: (watched: WatchedNodes) => void,
): (address: string, state: NodeState | null) => void {
  const states = new Map<string, NodeState | null>();
  let drawn: { readonly key: string; readonly graph: Promise<GraphPicture> } | undefined;
  let isDue = false;

  async function reportAll(): Promise<void> {
    isDue = false;
    const nodes = addresses.flatMap((address) => states.get(address) ?? []);
    if (nodes.length === 0) {
      drawn = undefined;
      return report(create(WatchedNodesSchema));
    }
    const key = JSON.stringify(
      nodes.map(({ name, neighbors }) => [name, neighbors.map((neighbor) => neighbor.name)]),
    );
    if (drawn?.key !== key) drawn = { key, graph: draw(buildNodesGraph(nodes)) };
    const graph = await drawn.graph;
    if (drawn?.key === key) report(create(WatchedNodesSchema, { nodes, graph }));
  }

  return (address, state) => {
    if (state === null && !states.get(address)) return;
    states.set(address, state);
    // Drawing fails only when the server stops.
    if (!isDue) setTimeout(() => reportAll().catch(() => {}), REPORT_INTERVAL_MS);
    isDue = true;
  };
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
