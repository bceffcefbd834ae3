/**
 * The turns of a node that has a period, and so no runner. Its calls are sealed, and carry its entries.
 *
 * A turn does not wait for the one before it. Each neighbor has at most one open call, and a turn that picks it in the
 * meantime fails at once. So a frozen neighbor costs only the turns that pick it, and one connection.
 *
 * A neighbor counts as back only when it answers, because a link may fail in one direction. But a strategy that learns
 * may never pick a neighbor that keeps calling, so the next turn also calls a failed neighbor that has called.
 */
import type { HttpTransport } from '../../transport/http.ts';
import type { SealedMessage } from '../../transport/transport.ts';
import type { Exchanges } from '../controller/exchanges.ts';
import { createExtraTurns } from '../member/broadcast.ts';
import { createCalls } from '../member/calls.ts';
import { handOver } from '../member/hand-over.ts';
import { createTopology } from '../member/membership/membership.ts';
import { createNeighbors } from '../member/membership/neighbors.ts';
import type { ResolveSeed } from '../member/membership/seeds.ts';
import type { Link } from '../member/peer.ts';
import { createReadiness } from '../member/readiness.ts';
import { createSync, type Sync, type SyncHooks } from '../member/repair.ts';
import { createEntries, type Entries } from '../member/store/entries.ts';
import { createStore, type Store } from '../member/store/store.ts';
import { createSeal, type Opened } from '../member/wire/seal.ts';
import type { GossipNode } from '../node.ts';
import type { OpenedStorage } from '../saved/storage.ts';
import type { NodeSettings } from '../settings.ts';
import { parsePeriod } from './period.ts';
import { startTicker } from './ticker.ts';

/** Takes the turns of a node, and keeps track of which neighbors answer. */
export interface NodeClock {
  /** In milliseconds. Null if the period is `manual`. */
  readonly period: number | null;
  /** The number of turns since the node started. `taken` and `missed` count the periodic ones. */
  readonly turns: Readonly<Record<'taken' | 'missed' | 'extra', number>>;
  readonly store: Store;
  readonly entries: Entries;
  /** Returns when a neighbor last answered a call, as a time of `Date.now()`. */
  answeredAt(neighbor: string): number | undefined;
  /** See `NodeState.lastPartner`. */
  lastPartner(): string;
  /** As `Sync.answer`. */
  answer(message: unknown): SealedMessage | null;
  /** As `Readiness.probe`. */
  probeReadiness(): Promise<string | null>;
  /** Starts the timer, unless the period is `manual`. */
  start(): void;
  /** Takes a turn, and resolves when its calls have ended, whether or not they were answered. */
  takeTurn(): Promise<void>;
  /** Ends the timer, abandons the open calls, and hands the entries over within a deadline in milliseconds. */
  stop(deadline: number): Promise<void>;
}

/** What a clock works with. */
export interface ClockParts {
  readonly node: GossipNode;
  readonly exchanges: Exchanges;
  readonly transport: HttpTransport;
  readonly storage: OpenedStorage | null;
  /** Is called after each call of the node. */
  readonly save: () => unknown;
}

/**
 * Creates the clock of a node that has a period.
 *
 * @param needsMeasures whether its strategy reads any
 */
export function createNodeClock(
  { node, exchanges, transport, storage, save }: ClockParts,
  settings: NodeSettings,
  needsMeasures: boolean,
  resolveSeed: ResolveSeed,
): NodeClock {
  const { name, peerToken = '', acceptedPeerToken, log } = settings;
  const { counters, failures } = exchanges;
  const period = parsePeriod(settings.period!);
  const turns = { taken: 0, missed: 0, extra: 0 };
  const seal = createSeal(name, [peerToken, ...(acceptedPeerToken ? [acceptedPeerToken] : [])]);
  const store = createStore(seal.origin, storage?.entries);
  const neighbors = createNeighbors(node, settings.neighbors, failures);
  const { links } = neighbors;
  /** The neighbors in `failures` that have called since the latest turn. */
  const returned = new Set<string>();
  let stopTicker: (() => void) | undefined;
  let isStopped = false;
  let lastPicked = '';

  function onRequest(request: Opened): boolean {
    const { sender, note } = request;
    const link = links.get(sender.name);
    if (failures.has(sender.name)) returned.add(sender.name);
    if (link !== undefined && note.hash === store.hash()) link.told = store.position();
    // It may be gone before this node, which is stopping too, gets its reply. An earlier start's leave is a replay.
    if (link && note.leaving && isStopped && (link.origin ?? sender.origin) === sender.origin)
      link.isLeaving = true;
    return !isStopped && topology.onRequest(request);
  }

  function afterCall(): void {
    extraTurns.schedule();
    save();
  }

  const call: Sync['call'] = (...request) => sync.call(...request);
  const calls = createCalls(node, exchanges, links, call, afterCall, settings);
  const topology = createTopology(
    { neighbors, calls, store, origin: seal.origin, transport },
    settings,
    needsMeasures,
    resolveSeed,
  );
  const readiness = createReadiness(links, calls, topology, settings);
  const hooks: SyncHooks = {
    isLeaving: () => isStopped,
    isReady: readiness.isReady,
    contact: topology.contact,
    meet: exchanges.meet,
    onRequest,
    onReply(...reply) {
      topology.onReply(...reply);
      readiness.onReply(...reply);
    },
    onRefusal: readiness.onRefusal,
  };
  const sync: Sync = createSync(store, seal, transport, hooks, settings);
  const listFree = () => [...links.values()].filter((link) => !calls.isOpen(link));
  const extraTurns = createExtraTurns(store, topology, listFree, (link, news) => {
    turns.extra++;
    void calls.toNeighbor(link, news);
  });

  function pick(): Link | undefined {
    // Turns are not saved, so a node that is restored for each turn, as at the edge, would always pick the same one.
    if (turns.taken === 1 && storage?.restored !== undefined)
      return [...links.values()][Math.floor(Math.random() * links.size)];
    return links.get(node.pick());
  }

  async function takeTurn(): Promise<void> {
    turns.taken++;
    const partner = pick();
    lastPicked = partner?.name ?? '';
    if (partner !== undefined && calls.isOpen(partner)) {
      node.miss(partner.name);
      counters.unreachable++;
    }
    const others = [...returned].map((caller) => links.get(caller));
    returned.clear();
    const made = [partner, ...others].map((link) => link && calls.toNeighbor(link));
    await Promise.all([...made, topology.takeTurn(), readiness.takeTurn()]);
  }

  function tick(missed: number): void {
    turns.missed += missed;
    void takeTurn();
  }

  async function sayGoodbye(link: Link, signal: AbortSignal): Promise<boolean> {
    const { kind } = await sync.call(link, node.value(), signal);
    // A member whose tombstone has arrived will not answer again.
    if (!link.isSeed && links.get(link.name) !== link) link.isLeaving = true;
    return kind === 'reply';
  }

  return {
    period,
    turns,
    store,
    takeTurn,
    probeReadiness: readiness.probe,
    entries: createEntries(store, settings),
    answeredAt: (neighbor) => calls.answeredAt.get(links.get(neighbor)!),
    lastPartner: () =>
      calls.isOpen(links.get(lastPicked)!) || failures.has(lastPicked) ? '' : lastPicked,
    answer(message) {
      const reply = sync.answer(message);
      if (reply === null) counters.refused++;
      return reply;
    },
    start() {
      if (period === null || isStopped || stopTicker !== undefined) return;
      stopTicker = startTicker(period, tick);
      topology.start();
    },
    async stop(deadline) {
      if (isStopped) return;
      isStopped = true;
      stopTicker?.();
      extraTurns.stop();
      calls.stop();
      const entries = await handOver(store, topology.leave, sayGoodbye, deadline);
      if (entries > 0) log('no neighbor that stays has confirmed the last writes', { entries });
    },
  };
}
