/** Polls node services together, and reports their states. */
import { setTimeout as sleep } from 'node:timers/promises';
import { create, equals } from '@bufbuild/protobuf';
import pLimit from 'p-limit';
import { type NodeState, NodeStateSchema } from '../../../base/gen/gossip/v1/node_pb.ts';
import {
  type GraphPicture,
  type WatchedNodes,
  WatchedNodesSchema,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { graphFromEdges } from '../../../graph/index.ts';
import { type ConnectedNode, type NodeClient, SHORT_DEADLINE } from '../../../node/client.ts';
import { indexNames } from '../../../node/state.ts';
import { listEdgeEndpoints } from '../replay/edges.ts';
import type { HostsGraph } from './host-graph.ts';

/** The shortest time between two polls, and between two reports of what they found, in milliseconds. */
const TICK_MS = 500;
/** The first report waits for further nodes until this many ticks have found none, because each new graph needs a layout. */
const PATIENCE_TICKS = 4;
/** The maximum number of nodes that are polled per second. Polls take CPU time from a running simulation. */
const MAX_POLL_RATE = 200;
/** How long a stop or a restart counts as pending after it is done, if no poll shows it, in milliseconds. */
const EFFECT_DEADLINE_MS = 2 * SHORT_DEADLINE;
const EFFECT_CHECK_MS = 50;

/** A stop or a restart of the node with this name. */
export interface NodeChange {
  readonly kind: 'stopping' | 'restarting';
  readonly name: string;
}

/** What is known of node services. It outlasts the connections, so that a node that is down keeps its last state. */
export interface KnownNodes {
  /** The last state at each address that has had a node service. */
  readonly states: Map<string, NodeState>;
  /** The addresses at which the latest call has failed. */
  readonly down: Set<string>;
  /** The changes whose effect the states do not show yet. */
  readonly pending: Set<NodeChange>;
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
): KnownNodes {
  const states = new Map(started?.states);
  const down = new Set<string>();
  const pending = new Set<NodeChange>();
  const listPending = (wanted: NodeChange['kind']): string[] =>
    [...pending].filter(({ kind }) => kind === wanted).map(({ name }) => name);
  let drawn: { readonly key: string; readonly graph: Promise<GraphPicture> } | undefined;
  return {
    states,
    down,
    pending,
    async report() {
      const known = addresses.filter((address) => states.has(address));
      if (known.length === 0) return create(WatchedNodesSchema);
      const nodes = known.map((address) => states.get(address)!);
      const isDown = known.map((address) => down.has(address));
      const changes = { stopping: listPending('stopping'), restarting: listPending('restarting') };
      const built = buildNodesGraph(nodes);
      // A node that leaves is still linked by its own last list, so the picture stays.
      const key = JSON.stringify([built.names, listEdgeEndpoints(built.graph)]);
      const names = built.names.map((name) => started?.labels.get(name) ?? name);
      if (drawn?.key !== key) drawn = { key, graph: draw({ ...built, names }) };
      const graph = await drawn.graph;
      return create(WatchedNodesSchema, { nodes, graph, addresses: known, isDown, ...changes });
    },
  };
}

/** Polls the node services that have been found. */
export interface NodePoller {
  /** Polls a node until it fails, and throws its error then. Closes its client. */
  follow(node: ConnectedNode): Promise<void>;
  /** Records that nothing answers at an address. */
  markDown(address: string): void;
  /** Records that an address has a host, and so no node service. */
  markHost(address: string): void;
  /**
   * Once each address has answered or failed, calls the nodes that answer while nothing else does. Then polls them, and
   * returns the report, which therefore shows the effect of all calls at once.
   *
   * @param call receives the clients by address, in the order of the nodes' numeric ids, or else of the addresses,
   * and a function that polls the nodes for a report that no watcher gets
   */
  callAlone(
    call: (clients: Map<string, NodeClient>, refresh: () => Promise<WatchedNodes>) => Promise<void>,
  ): Promise<WatchedNodes>;
  /** Calls `make`, and reports the change as pending until it fails, or until a poll shows its effect. */
  change(change: NodeChange, make: () => Promise<void>): Promise<void>;
}

/** Polls nodes, and reports all of them after each change, until the signal aborts. */
export function pollNodes(
  addresses: readonly string[],
  known: KnownNodes,
  emit: (report: WatchedNodes) => void,
  signal: AbortSignal,
): NodePoller {
  const followed = new Map<string, { client: NodeClient; fail: (error: unknown) => void }>();
  const untried = new Set(addresses);
  const allTried = Promise.withResolvers<void>();
  const alone = pLimit(1);
  let idleTicks = 0;
  let hasChanged = known.states.size > 0;

  function markTried(address: string): void {
    if (untried.delete(address)) idleTicks = 0;
    if (untried.size === 0) allTried.resolve();
  }

  function markDown(address: string): void {
    hasChanged ||= known.states.has(address) && !known.down.has(address);
    known.down.add(address);
    markTried(address);
  }

  async function poll(): Promise<void> {
    const polls = [...followed].map(async ([address, { client, fail }]) => {
      try {
        client.openStream();
        const last = known.states.get(address)!;
        const { node = last } = await client.inspectNode({}, SHORT_DEADLINE);
        hasChanged ||= !equals(NodeStateSchema, node, last);
        known.states.set(address, node);
      } catch (error) {
        fail(error);
      }
    });
    await Promise.all(polls);
  }

  async function report(): Promise<WatchedNodes> {
    hasChanged = false;
    const nodes = await known.report();
    if (!signal.aborted) emit(nodes);
    return nodes;
  }

  /** Reports at once, unless the first report is still waiting for nodes. */
  async function announce(): Promise<void> {
    hasChanged = true;
    if (untried.size === 0) await report();
  }

  async function keepPolling(): Promise<never> {
    let due = 0;
    for (;;) {
      await sleep(TICK_MS, undefined, { signal });
      if (untried.size > 0 && ++idleTicks < PATIENCE_TICKS) continue;
      await alone(async () => {
        if (performance.now() >= due) {
          await poll();
          due = performance.now() + (1000 * followed.size) / MAX_POLL_RATE;
        }
        if (hasChanged) await report();
      });
    }
  }

  // It fails only when the signal aborts, or when the server stops during a layout.
  keepPolling().catch(() => {});
  signal.addEventListener('abort', () => {
    allTried.resolve();
    for (const { fail } of followed.values()) fail(signal.reason);
  });

  return {
    async follow({ address, client, state }) {
      const { promise, reject } = Promise.withResolvers<void>();
      function fail(error: unknown): void {
        client.close();
        followed.delete(address);
        if (!signal.aborted) markDown(address);
        reject(error);
      }
      if (signal.aborted) return client.close();
      followed.set(address, { client, fail });
      known.states.set(address, state);
      known.down.delete(address);
      hasChanged = true;
      markTried(address);
      return promise;
    },
    markDown,
    markHost(address) {
      if (known.states.delete(address)) hasChanged = true;
      markTried(address);
    },
    async callAlone(call) {
      await allTried.promise;
      return alone(async () => {
        const answering = addresses.filter((address) => followed.has(address));
        // A node that learns derives the round of an incoming call from the order of the ids.
        const idAt = (address: string): number => known.states.get(address)!.numericId ?? 0;
        answering.sort((a, b) => idAt(a) - idAt(b));
        const clients = new Map(
          answering.map((address) => [address, followed.get(address)!.client]),
        );
        await call(clients, () => poll().then(known.report));
        await poll();
        return report();
      });
    },
    change: (change, make) => trackChange(known, change, make, announce),
  };
}

async function trackChange(
  { states, down, pending }: KnownNodes,
  change: NodeChange,
  make: () => Promise<void>,
  announce: () => Promise<void>,
): Promise<void> {
  const before = [...states].find(([, { name }]) => name === change.name);
  function hasEffect(): boolean {
    if (before === undefined) return true;
    const [address, { startedAtMs }] = before;
    if (change.kind === 'stopping') return down.has(address);
    return states.get(address)?.startedAtMs !== startedAtMs;
  }
  pending.add(change);
  try {
    await announce();
    await make();
    const end = performance.now() + EFFECT_DEADLINE_MS;
    while (!hasEffect() && performance.now() < end)
      await sleep(EFFECT_CHECK_MS, undefined, { ref: false });
  } finally {
    pending.delete(change);
    await announce();
  }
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
  const indexes = indexNames(nodes);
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
