/** What the server knows of node services, and its reports of that. */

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
import { createMemberLists, type MemberLists } from './member-lists.ts';
import { createSpreadTracker, type SpreadTracker } from './spread.ts';

/** A stop or a restart of the node with this name. */
export interface NodeChange {
  readonly kind: 'stopping' | 'restarting';
  readonly name: string;
}

/** What is known of node services. It outlasts the connections, so that a node that is down keeps its last state. */
export interface KnownNodes {
  /** The last state at each address that has had a node service, except of a member that has left. */
  readonly states: Map<string, NodeState>;
  /** The addresses at which the latest call has failed. */
  readonly down: Set<string>;
  /** The changes whose effect the states do not show yet. */
  readonly pending: Set<NodeChange>;
  readonly tracker: SpreadTracker;
  readonly lists: MemberLists;
  report(): Promise<WatchedNodes>;
}

/** What this process knows of the node services that it has started. */
export interface StartedNodes {
  /** The label in the graph for each name. */
  readonly labels: ReadonlyMap<string, string>;
  /** The first state at each address. With it, a node is known even if it goes down before anyone watches. */
  readonly states: ReadonlyMap<string, NodeState>;
}

/** Creates the record of the node services at these addresses. */
export function createKnownNodes(
  addresses: readonly string[],
  draw: (graph: HostsGraph) => Promise<GraphPicture>,
  started?: StartedNodes,
  lists = createMemberLists(),
): KnownNodes {
  const states = new Map(started?.states);
  const down = new Set<string>();
  const pending = new Set<NodeChange>();
  const tracker = createSpreadTracker([...states.values()]);
  const listPending = (wanted: NodeChange['kind']): string[] =>
    [...pending].filter(({ kind }) => kind === wanted).map(({ name }) => name);
  let drawn: { readonly key: string; readonly graph: Promise<GraphPicture> } | undefined;

  /** Returns the members that are up, and their neighbors. */
  function listLinked(): Set<string> {
    const members = new Set<string>();
    for (const [address, state] of states) {
      if (down.has(address) || !isMember(state)) continue;
      for (const { name } of [state, ...state.neighbors]) members.add(name);
    }
    return members;
  }

  return {
    states,
    down,
    pending,
    tracker,
    lists,
    async report() {
      const all = lists.merge();
      const left = new Set(all.filter(({ status }) => status === 'left').map(({ name }) => name));
      for (const [address, state] of states)
        if (isMember(state) && down.has(address) && left.has(state.name)) states.delete(address);
      const known = addresses.filter((address) => states.has(address));
      if (known.length === 0) return create(WatchedNodesSchema);
      const nodes = known.map((address) => states.get(address)!);
      const listed = { nodes, addresses: known, isDown: known.map((address) => down.has(address)) };
      const changes = { stopping: listPending('stopping'), restarting: listPending('restarting') };
      const watched = new Set(nodes.map(({ name }) => name));
      const members = all.filter(({ name, status }) => status !== 'left' || watched.has(name));
      const spread = tracker.update(
        listed,
        members.filter(({ name }) => !watched.has(name)).length,
      );
      const built = buildNodesGraph(nodes, [...listLinked().difference(watched)].sort());
      // A node that stops is still linked by its own last list, so the picture stays.
      const key = JSON.stringify([built.names, listEdgeEndpoints(built.graph)]);
      const names = built.names.map((name) => started?.labels.get(name) ?? name);
      if (drawn?.key !== key) drawn = { key, graph: draw({ ...built, names }) };
      const graph = await drawn.graph;
      return create(WatchedNodesSchema, { ...listed, ...changes, graph, spread, members });
    },
  };
}

function isMember({ clock }: NodeState): boolean {
  return clock?.members !== undefined;
}

/** Returns a report of only the nodes that answer, and the edges among them. */
export function withoutDownNodes({ nodes, graph, addresses, isDown }: WatchedNodes): WatchedNodes {
  const keepUp = <T>(values: readonly T[]) => values.filter((_, node) => isDown[node] === false);
  const up = keepUp(nodes);
  if (up.length === 0) return create(WatchedNodesSchema);
  const { names, x, y, communities } = graph!;
  return create(WatchedNodesSchema, {
    nodes: up,
    addresses: keepUp(addresses),
    isDown: keepUp(isDown),
    graph: {
      ...listEdgeEndpoints(buildNodesGraph(up, []).graph),
      names: keepUp(names),
      x: keepUp(x),
      y: keepUp(y),
      communities: keepUp(communities),
    },
  });
}

function buildNodesGraph(nodes: readonly NodeState[], unwatched: readonly string[]): HostsGraph {
  const names = [...nodes.map(({ name }) => name), ...unwatched];
  const indexes = new Map(names.map((name, node) => [name, node]));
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
    graph: graphFromEdges(names.length, Uint32Array.from(sources), Uint32Array.from(targets)),
  };
}
