/**
 * Checks whether the surviving nodes have the items that they are owed at the end of a run. An item whose source stops or
 * loses its state may vanish with it, so such an item is excused if no surviving node has it.
 */

import { findFirst } from '../../base/statistics/bisection.ts';
import { listOwed, type Publication } from '../engine/events/owed.ts';
import type { TraceEvent } from '../engine/events/tracing/trace.ts';
import type { ObservedRun } from '../evidence/observation.ts';
import type { NodeFates } from './fates.ts';
import type { Violation } from './properties.ts';

/** Follows the trace of a run. Times are in milliseconds. */
export interface ItemCheck {
  add(event: TraceEvent): void;
  /** Lists the deliveries of items whose source was down. */
  listUnpublished(): Iterable<Violation>;
  /**
   * Judges the items that were published at `since` or later.
   *
   * @param isDurable returns whether a node keeps its items when it loses its state. It is called only if that matters
   */
  judge(since: number, isDurable: () => boolean): JudgedItems;
}

/** The deliveries that a run was checked for, and those that it lacks. */
export interface JudgedItems extends Pick<ObservedRun, 'deliveries' | 'excused' | 'spreadsUntil'> {
  readonly lost: Iterable<Violation>;
}

interface Published extends Publication {
  readonly time: number;
  /** When a node last got its first copy, and the latest restart after which a node got it. */
  spreadUntil: number;
  restoredAt: number;
}

/** What a node has of an item: nothing, a copy from before it last lost its state, or a copy that it still holds. */
const NEVER = 0;
const FORMER = 1;
const HELD = 2;

/** Creates the check of one run. `supersedes` says whether an item replaces earlier ones from its source. */
export function createItemCheck(
  { survivors, resetAt }: NodeFates,
  supersedes: boolean,
  nameOf: (node: number) => string,
): ItemCheck {
  const publications = new Map<number, Published>();
  /** For each item, its copy at each node. */
  const copies = new Map<number, Uint8Array>();
  /** The nodes whose items at the end are unknown. */
  const unread = new Set<number>();

  function addCopy(node: number, item: number, time: number): void {
    if (!copies.has(item)) copies.set(item, new Uint8Array(resetAt.length));
    const ofItem = copies.get(item)!;
    const published = publications.get(item);
    if (published && ofItem[node] === NEVER) published.spreadUntil = time;
    ofItem[node] = time >= resetAt[node] ? HELD : FORMER;
    if (published && ofItem[node] === HELD)
      published.restoredAt = Math.max(published.restoredAt, resetAt[node]);
  }

  function describeLoss(node: number, item: number, copy: number): Violation {
    const name = `node ${nameOf(node)}`;
    if (unread.has(node)) {
      const text = `${name} had not answered its last read, and did not list item ${item} before`;
      return { kind: copy === NEVER ? 'missing' : 'forgotten', text, node, item };
    }
    if (copy === NEVER)
      return { kind: 'missing', text: `${name} never got item ${item}`, node, item };
    const text =
      resetAt[node] > publications.get(item)!.time
        ? `${name} did not get item ${item} again after it lost its state`
        : `${name} had item ${item}, but no longer lists it`;
    return { kind: 'forgotten', text, node, item };
  }

  return {
    add(event) {
      if (event.event === 'publish') {
        const { item, node: source, time } = event;
        publications.set(item, { item, source, time, spreadUntil: time, restoredAt: time });
      }
      if (event.event === 'publish' || event.event === 'deliver')
        addCopy(event.node, event.item, event.time);
      if (event.event !== 'read') return;
      if (event.unansweredSince !== undefined) unread.add(event.node);
      // A program's last read says what it holds, whenever it got it.
      for (const ofItem of copies.values())
        ofItem[event.node] = Math.min(ofItem[event.node], FORMER);
      for (const item of event.items) addCopy(event.node, item, event.time);
    },
    *listUnpublished() {
      for (const [item, ofItem] of copies) {
        if (publications.has(item)) continue;
        const node = ofItem.findIndex((copy) => copy !== NEVER);
        const text = `node ${nameOf(node)} delivered item ${item}, which was never published`;
        yield { kind: 'unpublished', text, node, item };
      }
    },
    judge(since, isDurable) {
      // See holdings.ts for items that lapse.
      const hasLapsed = ({ source, time }: Published) =>
        supersedes && (resetAt[source] > time || !survivors.includes(source));
      const isKept = (published: Published, copy: number) =>
        copy === HELD || (copy === FORMER && (hasLapsed(published) || isDurable()));
      const due = [...publications.values()].filter(({ time }) => time >= since);
      const { owed = [], vanished = [] } = Object.groupBy(
        [...listOwed(due, supersedes, (item) => copies.get(item)!)].sort(
          ([a], [b]) => a.item - b.item,
        ),
        ([published, ofItem]) => {
          const { source, time } = published;
          const keeps = (node: number) =>
            node === source
              ? ofItem[node] === HELD || resetAt[node] <= time
              : isKept(published, ofItem[node]);
          return survivors.some(keeps) ? 'owed' : 'vanished';
        },
      );
      const countPairs = (items: typeof owed) =>
        items.reduce(
          (sum, [{ source }]) => sum + survivors.length - (survivors.includes(source) ? 1 : 0),
          0,
        );

      function* listLost(): Iterable<Violation> {
        for (const [published, ofItem] of owed)
          for (const node of survivors)
            if (!isKept(published, ofItem[node]))
              yield describeLoss(node, published.item, ofItem[node]);
      }

      return {
        lost: listLost(),
        deliveries: countPairs(owed),
        excused: countPairs(vanished),
        spreadsUntil: indexSpreading(owed.map(([published]) => published)),
      };
    },
  };
}

/** Implements `spreadsUntil` for items in the order of their publication. */
function indexSpreading(items: readonly Published[]): ObservedRun['spreadsUntil'] {
  const times = Float64Array.from(items, ({ time }) => time);
  const ends = Float64Array.from(items, ({ spreadUntil }) => spreadUntil);
  for (let at = 1; at < ends.length; at++) ends[at] = Math.max(ends[at], ends[at - 1]);
  const restored = items.reduce(
    (latest, { restoredAt }) => Math.max(latest, restoredAt),
    -Infinity,
  );
  return (time, fault) => {
    const end = ends[findFirst(times.length, (at) => times[at] >= time) - 1] ?? -Infinity;
    return fault.losesState ? Math.max(end, restored) : end;
  };
}
