/**
 * The turns of a node that has a period, and so no runner.
 *
 * A turn does not wait for the one before it. Each neighbor has at most one open exchange, and a turn that picks it in
 * the meantime fails at once. So a frozen neighbor costs only the turns that pick it, and one connection.
 *
 * A neighbor counts as back only when it answers, because a link may fail in one direction. But a strategy that learns
 * may never pick a neighbor that keeps calling, so the next turn also calls a failed neighbor that has called.
 */
import { inputError } from '../../base/errors/index.ts';
import type { Exchanges } from '../controller/exchanges.ts';
import type { GossipNode } from '../node.ts';
import type { NodeServiceOptions } from '../options.ts';
import type { NodeSettings } from '../settings.ts';
import { MANUAL, PERIOD_RANGE, parsePeriod } from './period.ts';
import { startTicker } from './ticker.ts';

/** Takes the turns of a node, and keeps track of which neighbors answer. */
export interface NodeClock {
  /** In milliseconds. Null if the period is `manual`. */
  readonly period: number | null;
  /** The number of turns since the node started. */
  readonly turns: Readonly<Record<'taken' | 'missed', number>>;
  /** When each neighbor last answered a call, as a time of `Date.now()`. */
  readonly answeredAt: ReadonlyMap<string, number>;
  /** See `NodeState.lastPartner`. */
  lastPartner(): string;
  /** Notes that another node has called. */
  noteCall(caller: string): void;
  /** Starts the timer, unless the period is `manual`. */
  start(): void;
  /** Takes a turn, and resolves when its exchange has ended, whether or not the neighbor answered. */
  takeTurn(): Promise<void>;
  /** Ends the timer, and abandons the open exchanges. */
  stop(): void;
}

/**
 * Creates the clock of a node. Returns null if the settings have no period.
 *
 * @param save is called after each turn
 */
export function createNodeClock(
  node: GossipNode,
  { counters, failures, exchangeWith }: Exchanges,
  save: () => unknown,
  settings: NodeSettings,
): NodeClock | null {
  if (settings.period === undefined) return null;
  const { log } = settings;
  const period = parsePeriod(settings.period);
  const turns = { taken: 0, missed: 0 };
  const answeredAt = new Map<string, number>();
  const open = new Map<string, AbortController>();
  /** The neighbors in `failures` that have called since the latest turn. */
  const returned = new Set<string>();
  let stopTicker: (() => void) | undefined;
  let isStopped = false;
  let lastPicked = '';

  async function call(partner: string): Promise<void> {
    const wasSilent = failures.has(partner);
    const exchange = new AbortController();
    open.set(partner, exchange);
    const reply = await exchangeWith(partner, exchange.signal);
    open.delete(partner);
    if (isStopped) return;
    if (reply.kind !== 'reply') node.miss(partner);
    const failure = failures.get(partner);
    if (failure === undefined) {
      answeredAt.set(partner, Date.now());
      if (wasSilent) log('a neighbor answers again', { partner });
    } else if (!wasSilent) log('a neighbor does not answer', { partner, reason: failure.reason });
  }

  async function takeTurn(): Promise<void> {
    turns.taken++;
    const partner = node.pick();
    lastPicked = partner;
    if (open.has(partner)) {
      node.miss(partner);
      counters.unreachable++;
    }
    const partners = [...new Set([partner, ...returned])].filter((name) => !open.has(name));
    returned.clear();
    await Promise.all(partners.map(call));
    if (!isStopped) save();
  }

  function tick(missed: number): void {
    turns.missed += missed;
    void takeTurn();
  }

  return {
    period,
    turns,
    answeredAt,
    takeTurn,
    lastPartner: () => (open.has(lastPicked) || failures.has(lastPicked) ? '' : lastPicked),
    noteCall(caller) {
      if (failures.has(caller)) returned.add(caller);
    },
    start() {
      if (period !== null && !isStopped) stopTicker ??= startTicker(period, tick);
    },
    stop() {
      isStopped = true;
      stopTicker?.();
      for (const exchange of open.values()) exchange.abort();
    },
  };
}

/** Throws GossipError `input` if the period is `manual`. It is for entries that have no program to start the turns. */
export function rejectManualPeriod({ period, nameOption = String }: NodeServiceOptions): void {
  if (period !== MANUAL) return;
  throw inputError(
    `${nameOption('period')} is ${MANUAL}, which needs a program that embeds the node and calls gossip(): set it to ${PERIOD_RANGE}`,
  );
}
