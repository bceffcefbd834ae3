import { setMaxListeners } from 'node:events';
import pLimit from 'p-limit';
import type { GraphPicture, WatchedNodes } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import type { NodeClient } from '../../../node/client.ts';
import { haveClocks } from '../../../node/state.ts';
import type { Identity } from '../../../server/caller.ts';
import { followHost, type HostNodes } from './follow-host.ts';
import type { HostsGraph } from './host-graph.ts';
import { createKnownNodes, type KnownNodes, type StartedNodes } from './known-nodes.ts';
import { createRoundFeed, type RoundEvent } from './round-feed.ts';
import { type NodePoller, pollNodes } from './watched-nodes.ts';

/** An event for watchers. A watcher first receives the current state, and then each change. */
export type HostsEvent =
  | RoundEvent
  | { readonly nodeServices: WatchedNodes }
  /** The complete list of current problems. */
  | { readonly problems: readonly string[] };

/**
 * A set of hosts that the server follows while there is at least one watcher. All watchers share one connection per
 * host. Nodes that take their own turns are followed without a watcher too, because news can come at any time.
 */
export interface WatchedHosts {
  /** Sends events to a watcher. Returns a function that removes the watcher. */
  watch(emit: (event: HostsEvent) => void): () => void;
  /** Keeps the connections open for `use`, as a watcher would. */
  withNodes<T>(use: (poller: NodePoller) => Promise<T>): Promise<T>;
  /** Tries the addresses that have failed again, without waiting for their backoff. */
  retryNow(): void;
  /** Whether nodes have answered, and all take their own turns. */
  haveClocks(): boolean;
}

/** The options for watching hosts. */
export interface WatchedHostsOptions {
  /** Addresses as "host:port", or URLs. */
  readonly addresses: readonly string[];
  /** The token and certificate for connecting to them. */
  readonly identity: Identity;
  /** Clients that a runner in this process has and closes, by address. Using them saves a connection to each node. */
  readonly clients?: ReadonlyMap<string, NodeClient>;
  /** Present if this process has started the nodes. */
  readonly started?: StartedNodes;
  /** Computes the layout of the graph. */
  readonly draw: (graph: HostsGraph) => Promise<GraphPicture>;
}

/** How long the problems of addresses are collected before they are reported, in milliseconds. Many can fail at once. */
const PROBLEMS_DELAY_MS = 100;
/** Many first calls at once would miss their deadline, and would stall a running simulation. */
const CONCURRENT_CONNECTIONS = 8;
/** After this many milliseconds, a first call no longer holds up those to further addresses. */
const SLOW_CONNECTION_MS = 1000;

/** Creates the shared state of all watchers. Its connections end when `ending` aborts. */
export function createWatchedHosts(
  options: WatchedHostsOptions,
  ending: AbortSignal,
): WatchedHosts {
  const watchers = new Set<(event: HostsEvent) => void>();
  let following: ReturnType<typeof followAll> | null = null;
  // This outlives the watchers, so that a node that is down is still known after the page is reloaded.
  const knownNodes = createKnownNodes(options.addresses, options.draw, options.started);

  const areClocked = (): boolean =>
    knownNodes.states.size > 0 && haveClocks([...knownNodes.states.values()]);

  function endIfUnused(): void {
    const followsNews = areClocked() && !ending.aborted;
    if (watchers.size > 0 || followsNews) return;
    following?.end();
    following = null;
  }

  function watch(emit: (event: HostsEvent) => void): () => void {
    watchers.add(emit);
    following ??= followAll(options, knownNodes, watchers);
    for (const event of following.known()) emit(event);
    return () => {
      if (watchers.delete(emit)) endIfUnused();
    };
  }

  async function withNodes<T>(use: (poller: NodePoller) => Promise<T>): Promise<T> {
    const leave = watch(() => {});
    return use(following!.poller).finally(leave);
  }

  ending.addEventListener('abort', () => following?.end());
  // Only a call shows whether nodes that others have started take their own turns. It fails only when the server stops.
  if (options.addresses.length > 0 && haveClocks([...knownNodes.states.values()]))
    void withNodes((poller) => poller.callAlone(async () => {})).catch(() => {});
  return { watch, withNodes, retryNow: () => following?.retryNow(), haveClocks: areClocked };
}

/** Each address is first called as a host, so a problem speaks of a host even where a node service is known. */
function nameNode(problem: string, name: string): string {
  return name ? problem.replace(/^the (host|node) at/, () => `node ${name} at`) : problem;
}

/** Follows all hosts until `end` is called. */
function followAll(
  { addresses, identity, clients, started, draw }: WatchedHostsOptions,
  knownNodes: KnownNodes,
  watchers: ReadonlySet<(event: HostsEvent) => void>,
) {
  const controller = new AbortController();
  // Each address listens to it.
  setMaxListeners(0, controller.signal);
  const nodesByHost = new Map<string, HostNodes>();
  const unreachable = new Map<string, string>();
  let problems: readonly string[] = [];
  let areProblemsDue = false;
  let wake = new AbortController();
  let nodeServices: WatchedNodes | null = null;
  const feed = createRoundFeed(draw, emit, emitProblems, controller.signal);
  const isWatched = (): boolean => watchers.size > 0;
  const poller = pollNodes(addresses, knownNodes, emitNodes, isWatched, controller.signal);

  function emit(event: HostsEvent): void {
    for (const watcher of watchers) watcher(event);
  }

  function emitNodes(report: WatchedNodes): void {
    nodeServices = report;
    emit({ nodeServices });
  }

  /**
   * Returns the latest configuration epoch among the reachable hosts. Unreachable hosts are ignored because their
   * epochs may be stale: all hosts may have restarted since an unreachable host last responded.
   */
  function newestEpoch(): bigint {
    const present = [...nodesByHost].filter(([address]) => !unreachable.has(address));
    return present.reduce((newest, [, { epoch }]) => (epoch > newest ? epoch : newest), 0n);
  }

  function findHostProblem(address: string): string | null {
    const hostNodes = nodesByHost.get(address);
    if (unreachable.has(address)) return unreachable.get(address)!;
    if (hostNodes === undefined) return null;
    if (hostNodes.isLive)
      return `the host at ${address} is in a live run, but this view shows only round-based runs: run gossip serve on the results folder of that live run, or run gossip inspect ${address} --watch`;
    if (hostNodes.nodes.length === 0)
      return `the host at ${address} is waiting for a runner to start a simulation`;
    if (hostNodes.epoch === feed.epoch()) return null;
    return `the host at ${address} has nodes of another simulation`;
  }

  function emitProblems(): void {
    areProblemsDue = false;
    if (controller.signal.aborted) return;
    const reported = addresses.every(
      (address) => nodesByHost.has(address) || unreachable.has(address),
    );
    const now = addresses.map(findHostProblem).filter((problem) => problem !== null);
    // Report missing nodes only after every host has responded or failed. Until then, a host that has not responded yet
    // may hold those nodes.
    const incomplete = feed.incomplete();
    if (reported && incomplete !== null) now.push(incomplete);
    if (now.join('\n') === problems.join('\n')) return;
    problems = now;
    emit({ problems });
  }

  /** Begins to follow an address. Resolves when it has answered or failed, or has taken too long to wait for. */
  function follow(address: string): Promise<void> {
    const client = clients?.get(address);
    const tried = Promise.withResolvers<void>();
    const timer = setTimeout(tried.resolve, SLOW_CONNECTION_MS);
    void followHost(
      address,
      identity,
      {
        onHeld(hostNodes) {
          poller.markHost(address);
          // A host that reconnects after an outage may hold different nodes even though its epoch is the same. In that
          // case, reset the state of the simulation.
          const hasReconnected = (nodesByHost.get(address)?.nodes.length ?? 0) > 0;
          nodesByHost.set(address, hostNodes);
          const epoch = newestEpoch();
          if (hasReconnected || epoch !== feed.epoch()) feed.reset(epoch);
          void feed.drawGraph([...nodesByHost.values()]);
          emitProblems();
        },
        onRound: (round) => feed.add(address, round),
        followNode: poller.follow,
        wakeSignal: () => wake.signal,
        onProblem(text) {
          if (text === null) unreachable.delete(address);
          else {
            const name = knownNodes.states.get(address)?.name ?? '';
            unreachable.set(address, nameNode(text, started?.labels.get(name) ?? name));
            poller.markDown(address);
          }
          if (!areProblemsDue) setTimeout(emitProblems, PROBLEMS_DELAY_MS);
          areProblemsDue = true;
          tried.resolve();
        },
      },
      client !== undefined || knownNodes.states.size > 0 ? { client } : null,
      controller.signal,
    );
    return tried.promise.finally(() => clearTimeout(timer));
  }

  const limit = pLimit(CONCURRENT_CONNECTIONS);
  for (const address of addresses) void limit(follow, address);
  controller.signal.addEventListener('abort', () => limit.clearQueue());

  return {
    poller,
    known: (): HostsEvent[] => [
      { problems },
      ...feed.known(),
      ...(nodeServices === null ? [] : [{ nodeServices }]),
    ],
    retryNow() {
      wake.abort();
      wake = new AbortController();
    },
    end: () => controller.abort(),
  };
}
