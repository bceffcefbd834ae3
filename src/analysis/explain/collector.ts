/** Follows the trace of a run, and keeps the events that may explain a violation, in bounded memory. */

import type { Violation } from '../../simulator/checks/properties.ts';
import type {
  FaultEvent,
  MessageEvent,
  NodeEvent,
  TraceEvent,
} from '../../simulator/engine/events/tracing/trace.ts';
import { describeContent } from './content.ts';

/** A message that stands for all that have the same sender, receiver, content and fate. */
export interface Repeated extends Omit<MessageEvent, 'message'> {
  readonly content: string;
  /** Whether it contains the number of the violation's item, and was sent once that was published. */
  readonly namesItem: boolean;
  count: number;
  /** When the last of them was sent. */
  lastSent: number;
}

/** What an explanation chooses from. Times are in milliseconds since the end of the warm-up. */
export interface Collected {
  readonly faults: FaultEvent[];
  readonly events: NodeEvent[];
  readonly messages: Map<string, Repeated>;
  /** The publication of the violation's item. */
  publication?: NodeEvent;
  /** How many messages the run sent, including those that were not kept. */
  total: number;
  /** The time of the latest event; null if there was none. */
  latest: number | null;
  /** When the last message was sent; null if there was none. */
  lastSent: number | null;
  /** The same for the messages to the violation's node. */
  lastSentToNode: number | null;
}

/** Fills `trace` from the events of a run. */
export interface Collector {
  readonly trace: Collected;
  add(event: TraceEvent): void;
}

const MAX_KEPT = { faults: 1000, events: 20_000, messages: 20_000, ofBystanders: 1000 } as const;
/** The items this close to the failing one often explain what its messages contain. */
const NEARBY_ITEMS = 2;

/** Whether a node of the violation sends or receives a message. If it names no node, any message may be its cause. */
export function isInvolved(
  { node, peer }: Violation,
  { from, to }: Pick<MessageEvent, 'from' | 'to'>,
): boolean {
  return node === undefined || from === node || to === node || from === peer || to === peer;
}

/** Whether a violation is a node that stops working at some moment, so that what came just before explains it. */
export function isBreakdown({ kind }: Violation): boolean {
  return kind === 'error' || kind === 'unanswered';
}

/** Creates a collector. Unless `showsAllNodes`, it keeps only a sample of the messages between other nodes. */
export function createCollector(violation: Violation, showsAllNodes: boolean): Collector {
  const { node, peer, item, time: end = Infinity } = violation;
  const breaksDown = isBreakdown(violation);
  const trace: Collected = {
    faults: [],
    events: [],
    messages: new Map(),
    total: 0,
    latest: null,
    lastSent: null,
    lastSentToNode: null,
  };
  /** The nodes that have the item, each with the fault after which it last came back. */
  const holders = new Map<number, number>();
  let ofBystanders = 0;

  function addMessage(event: MessageEvent): void {
    trace.total++;
    if (event.sent > end) return;
    trace.lastSent = later(trace.lastSent, event.sent);
    if (event.to === node) trace.lastSentToNode = later(trace.lastSentToNode, event.sent);
    if (!showsAllNodes && !isInvolved(violation, event)) {
      ofBystanders++;
      if (ofBystanders > MAX_KEPT.ofBystanders) return;
    }
    keepMessage(event);
  }

  function keepMessage({ message, ...event }: MessageEvent): void {
    const { from, to, kind, sent, dropped } = event;
    const isPublished = sent >= (trace.publication?.time ?? Infinity);
    const { content, hash, namesItem } = describeContent(
      kind,
      message,
      isPublished ? item : undefined,
    );
    // A message that is sent again after the warm-up, the publication or a change of the faults says something new.
    const phase = `${sent < 0} ${isPublished} ${countChanges(trace.faults, sent)}`;
    const key = `${from} ${to} ${dropped} ${phase} ${hash} ${content}`;
    const same = trace.messages.get(key);
    if (same !== undefined) {
      same.count++;
      same.lastSent = Math.max(same.lastSent, sent);
      return;
    }
    // While the error or the item is still to come, the latest messages matter most. Afterwards, the first do.
    const isEarly =
      breaksDown || sent < 0 || (item !== undefined && trace.publication === undefined);
    if (isEarly && trace.messages.size >= MAX_KEPT.messages / 2) dropOlderHalf(trace.messages);
    // The retries of a burst must not crowd out those of the item.
    const limit = namesItem ? 2 * MAX_KEPT.messages : MAX_KEPT.messages;
    if (trace.messages.size < limit)
      trace.messages.set(key, { ...event, content, namesItem, count: 1, lastSent: sent });
  }

  /** Records a copy of the item, and returns whether it is the node's first since it last came back. */
  function addHolder({ node: holder, time }: NodeEvent): boolean {
    const lastFault = trace.faults.findLastIndex(
      ({ kind, nodes, until }) => kind !== 'partition' && until <= time && nodes.includes(holder),
    );
    if (holders.get(holder) === lastFault) return false;
    holders.set(holder, lastFault);
    return true;
  }

  function matters(event: NodeEvent): boolean {
    if (event.event === 'read' || event.event === 'fail' || event.time > end) return false;
    if (event.event === 'believe') {
      if (item !== undefined || event.time < 0) return false;
      return event.node === node ? event.peer === peer : event.peer === node;
    }
    if (event.item === item) return addHolder(event);
    if (event.event === 'deliver') return false;
    return breaksDown || Math.abs(event.item - (item ?? 0)) <= NEARBY_ITEMS;
  }

  function addNodeEvent(event: NodeEvent): void {
    if (event.event === 'publish' && event.item === item) {
      trace.publication ??= event;
      // The sample starts again, so that it shows how this item spreads.
      ofBystanders = 0;
    }
    if (matters(event) && trace.events.length < MAX_KEPT.events) trace.events.push(event);
  }

  function add(event: TraceEvent): void {
    if (event.event === 'fault') {
      if (trace.faults.length < MAX_KEPT.faults) trace.faults.push(event);
      return;
    }
    trace.latest = later(trace.latest, event.event === 'message' ? event.sent : event.time);
    if (event.event === 'message') addMessage(event);
    else addNodeEvent(event);
  }

  return { add, trace };
}

/** A trace is not in the order of time: a message is reported only once its fate is known. */
function later(known: number | null, time: number): number {
  return Math.max(known ?? time, time);
}

/** Counts the beginnings and ends of faults up to a time. */
function countChanges(faults: readonly FaultEvent[], time: number): number {
  const begun = faults.filter(({ from }) => from <= time);
  const ended = begun.filter(({ until }) => until <= time);
  return begun.length + ended.length;
}

function dropOlderHalf(messages: Map<string, Repeated>): void {
  const byAge = [...messages].sort(([, a], [, b]) => a.lastSent - b.lastSent);
  for (const [key] of byAge.slice(0, byAge.length / 2)) messages.delete(key);
}
