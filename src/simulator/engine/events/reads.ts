/**
 * Finds the deliveries of a polled protocol by reading its nodes. Times are microseconds since the nodes started.
 *
 * Exact reads follow every event. A reply lists all items, so their cost grows with the square of the items. Sparse
 * reads cover up to `readInterval` of events at once. A new item then arrived at one of the node's events since its
 * previous read. Most programs store an item when they receive its number, so the first message that names the item
 * tells which event that was. If a run shows that this does not hold, the mean time of the events stands in, and reads
 * become frequent enough to keep its error small.
 *
 * Final reads happen only when a node stops or resumes, and at the end. They tell what was delivered, but hardly when.
 */
import type { PolledProtocol } from '../../model/protocols/polled-protocol.ts';
import type { TimedProtocol } from '../../model/protocols/timed-protocol.ts';
import type { Deliveries } from './deliveries.ts';
import type { Driver } from './driver.ts';
import type { Program } from './node.ts';

/** What the reads of a run need from it. */
export interface ReadContext extends Pick<Deliveries, 'has' | 'deliver'> {
  readonly nodeCount: number;
  /** The longest time from an event until its node is read; 0 for exact reads. */
  readonly readInterval: number;
  readonly hasFinalReads?: boolean;
  /** Whether nodes may lose their state, and so lack items that they have had. */
  readonly mayForget: boolean;
  /** The publication time of each item so far. */
  readonly published: readonly number[];
  /** Returns the run's driver, which does not exist until the program does. */
  driver(): Pick<Driver, 'now' | 'at' | 'read'>;
  /** Receives the items of each surviving node when the run ends, and the result of `findUnanswered`. */
  onLastRead(node: number, items: readonly number[], unanswered?: number): void;
}

interface NodeEvent {
  readonly time: number;
  /** The message or timer, if the event has one. */
  readonly payload: unknown;
}

type Node = Parameters<PolledProtocol['readItems']>[0];

/** The first deliveries of a run are read at once, to learn whether messages name their items. Replies are short then. */
const EXACT_DELIVERIES = 100;
/** If they do not, the time between reads is at most this share of the mean delivery time. */
const UNNAMED_SHARE = 0.1;

/** Returns the parts of a program that make the engine read a protocol's nodes. */
export function createReads(
  protocol: PolledProtocol,
  context: ReadContext,
): Pick<Program, 'protocol'> & Partial<Program> {
  const end: TimedProtocol['end'] = (node) => {
    protocol.end?.(node);
    context.onLastRead(
      node.id,
      protocol.listItems(node.state),
      protocol.findUnanswered?.(node.state),
    );
  };
  const ending: PolledProtocol = Object.setPrototypeOf({ end }, protocol);
  if (context.readInterval > 0) return createSparseReads(ending, context);
  return { protocol: afterEachEvent(ending, (node) => protocol.readItems(node)) };
}

function createSparseReads(
  protocol: PolledProtocol,
  {
    nodeCount,
    readInterval,
    hasFinalReads,
    mayForget,
    published,
    driver,
    has,
    deliver,
  }: ReadContext,
): Pick<Program, 'protocol' | 'has' | 'deliver' | 'flush'> {
  /** The events of each node since it was last read, and the new items that it has reported since then. */
  const unread = new Map<number, { events: NodeEvent[]; items: Set<number> }>();
  const firstMissing = new Uint32Array(nodeCount);
  const seen = { deliveries: 0, totalDelay: 0, areNamed: true };
  let isScheduled = false;

  function lacksItem(node: number): boolean {
    while (firstMissing[node] < published.length && has(node, firstMissing[node]))
      firstMissing[node]++;
    return firstMissing[node] < published.length;
  }

  function chooseWait(): number {
    if (seen.deliveries < EXACT_DELIVERIES) return 0;
    if (seen.areNamed) return readInterval;
    return Math.min(readInterval, Math.floor((UNNAMED_SHARE * seen.totalDelay) / seen.deliveries));
  }

  function onDue(): void {
    isScheduled = false;
    flush();
  }

  function markUnread(node: number) {
    if (!isScheduled && !hasFinalReads) driver().at(driver().now() + chooseWait(), onDue, 0);
    isScheduled = true;
    if (!unread.has(node)) unread.set(node, { events: [], items: new Set() });
    return unread.get(node)!;
  }

  /** Returns the time of the first event that names each item, for those items that any event names. */
  function findNamed(events: readonly NodeEvent[], items: ReadonlySet<number>) {
    const times = new Map<number, number>();
    for (const { time, payload } of events) {
      if (times.size === items.size) break;
      for (const item of protocol.findItems(payload))
        if (items.has(item) && !times.has(item) && time >= published[item]) times.set(item, time);
    }
    return times;
  }

  function estimateTime(events: readonly NodeEvent[], item: number, named?: number): number {
    if (named !== undefined && (seen.areNamed || hasFinalReads)) return named;
    const times = events.map(({ time }) => time).filter((time) => time >= published[item]);
    if (times.length === 0) return driver().now();
    // With the mean of a whole run, a check would count faults as tested that began long after the delivery.
    if (hasFinalReads) return times[0];
    return Math.round(times.reduce((sum, time) => sum + time) / times.length);
  }

  /** Reads all nodes at the same instant, so that their deliveries can be recorded in the order of their times. */
  function flush(): void {
    const found: { node: number; item: number; time: number }[] = [];
    for (const [node, { events, items }] of unread) {
      driver().read(node);
      const named = findNamed(events, items);
      if (named.size < items.size) seen.areNamed = false;
      for (const item of items)
        found.push({ node, item, time: estimateTime(events, item, named.get(item)) });
    }
    unread.clear();
    for (const { node, item, time } of found.sort((a, b) => a.time - b.time)) {
      deliver(node, item, null, time);
      seen.deliveries++;
      seen.totalDelay += time - published[item];
    }
  }

  return {
    protocol: afterEachEvent(protocol, ({ id }, payload) => {
      if (mayForget || lacksItem(id)) markUnread(id).events.push({ time: driver().now(), payload });
    }),
    has: (node, item) => has(node, item) || unread.get(node)?.items.has(item) === true,
    deliver(node, item) {
      if (has(node, item)) return false;
      const { items } = markUnread(node);
      const isNew = !items.has(item);
      items.add(item);
      return isNew;
    },
    flush,
  };
}

/** Returns a protocol that calls `after` when one of its handlers has handled an event. */
function afterEachEvent(
  protocol: PolledProtocol,
  after: (node: Node, payload: unknown) => void,
): TimedProtocol {
  const names = ['publish', 'receive', 'timeout', 'unreachable', 'reachable', 'leave'] as const;
  const handlers = names
    .filter((name) => protocol[name] !== undefined)
    .map((name) => [
      name,
      (node: Node, ...given: unknown[]) => {
        Reflect.apply(protocol[name]!, protocol, [node, ...given]);
        after(node, given.at(-1));
      },
    ]);
  return Object.setPrototypeOf(Object.fromEntries(handlers), protocol);
}
