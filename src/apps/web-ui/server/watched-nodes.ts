/** Polls node services together, and reports their states. */
import { setTimeout as sleep } from 'node:timers/promises';
import { equals } from '@bufbuild/protobuf';
import pLimit from 'p-limit';
import { NodeStateSchema } from '../../../base/gen/gossip/v1/node_pb.ts';
import type { WatchedNodes } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { type ConnectedNode, type NodeClient, SHORT_DEADLINE } from '../../../node/client.ts';
import type { KnownNodes, NodeChange } from './known-nodes.ts';

/** The shortest time between two polls, and between two reports of what they found, in milliseconds. */
const TICK_MS = 500;
/** The first report waits for further nodes until this many ticks have found none, because each new graph needs a layout. */
const PATIENCE_TICKS = 4;
/** The most nodes that are polled per second, with and without a watcher. Polls take CPU time from the nodes. */
const MAX_POLL_RATES = { watched: 200, unwatched: 20 };
/** How long a stop or a restart counts as pending after it is done, if no poll shows it, in milliseconds. */
const EFFECT_DEADLINE_MS = 2 * SHORT_DEADLINE;
const EFFECT_CHECK_MS = 50;

/** Polls the node services that have been found. */
export interface NodePoller extends Pick<KnownNodes, 'tracker'> {
  /** Polls a node until it fails, and throws its error then. Closes its client. */
  follow(node: ConnectedNode): Promise<void>;
  /** Records that nothing answers at an address. */
  markDown(address: string): void;
  /** Records that an address has a host, and so no node service. */
  markHost(address: string): void;
  /** Once each address has answered or failed, lists the nodes that answer, with their latest states. */
  listAnswering(): Promise<ConnectedNode[]>;
  /**
   * Once each address has answered or failed, makes calls while nothing else does. Then polls the nodes, and returns
   * the report, which therefore shows the effect of all calls at once.
   *
   * @param call receives a function that polls the nodes for a report that no watcher gets
   */
  callAlone(call: (refresh: () => Promise<WatchedNodes>) => Promise<void>): Promise<WatchedNodes>;
  /** Calls `make`, and reports the change as pending until it fails, or until a poll shows its effect. */
  change(change: NodeChange, make: () => Promise<void>): Promise<void>;
}

/** Polls nodes, and reports all of them after each change, until the signal aborts. */
export function pollNodes(
  addresses: readonly string[],
  known: KnownNodes,
  emit: (report: WatchedNodes) => void,
  isWatched: () => boolean,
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
        if (await known.tracker.poll(address, node, client)) hasChanged = true;
      } catch (error) {
        fail(error);
      }
    });
    await Promise.all(polls);
    if (await known.lists.poll(listFollowed())) hasChanged = true;
  }

  function listFollowed(): ConnectedNode[] {
    return addresses
      .filter((address) => followed.has(address))
      .map((address) => ({
        address,
        client: followed.get(address)!.client,
        state: known.states.get(address)!,
      }));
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
    let polledAt = -Infinity;
    for (;;) {
      await sleep(TICK_MS, undefined, { signal });
      if (untried.size > 0 && ++idleTicks < PATIENCE_TICKS) continue;
      await alone(async () => {
        const rate = MAX_POLL_RATES[isWatched() ? 'watched' : 'unwatched'];
        if (performance.now() - polledAt >= (1000 * followed.size) / rate) {
          await poll();
          polledAt = performance.now();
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
    tracker: known.tracker,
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
    listAnswering: () => allTried.promise.then(listFollowed),
    async callAlone(call) {
      await allTried.promise;
      return alone(async () => {
        await call(() => poll().then(known.report));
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
