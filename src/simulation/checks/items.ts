/**
 * Checks which items the surviving nodes have at the end of a run. An item is owed to all of them if its source survives
 * and keeps its state from the publication on. Otherwise it is owed to all of them or to none.
 */
import type { TraceEvent } from '../../engine/events/tracing/trace.ts';
import type { NodeFates } from './fates.ts';
import type { Violation } from './properties.ts';

/** Follows the trace of a run. Times are in milliseconds. */
export interface ItemCheck {
  add(event: TraceEvent): void;
  /** Lists the deliveries of items whose source was down. */
  listUnpublished(): Iterable<Violation>;
  /**
   * Lists the owed items that surviving nodes lack, among those published at `since` or later.
   *
   * @param isDurable whether a node keeps its items when it loses its state
   */
  listLost(since: number, isDurable: boolean): Iterable<Violation>;
}

/** What a node has of an item: nothing, a copy from before it last lost its state, or a copy that it still holds. */
const [NEVER, FORMER, HELD] = [0, 1, 2];

/** Creates the check of one run. */
export function createItemCheck(
  { survivors, resetAt }: NodeFates,
  nameOf: (node: number) => string,
): ItemCheck {
  const publications = new Map<number, { readonly source: number; readonly time: number }>();
  /** For each item, its copy at each node. */
  const copies = new Map<number, Uint8Array>();

  function addCopy(node: number, item: number, time: number): void {
    if (!copies.has(item)) copies.set(item, new Uint8Array(resetAt.length));
    copies.get(item)![node] = time >= resetAt[node] ? HELD : FORMER;
  }

  function describeLoss(node: number, item: number, copy: number): Violation {
    const name = `node ${nameOf(node)}`;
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
      if (event.event === 'publish')
        publications.set(event.item, { source: event.node, time: event.time });
      if (event.event === 'publish' || event.event === 'deliver')
        addCopy(event.node, event.item, event.time);
      if (event.event !== 'read') return;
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
    *listLost(since, isDurable) {
      for (const [item, { source, time }] of publications) {
        const ofItem = copies.get(item)!;
        const isOwed = (node: number) =>
          ofItem[node] === HELD || (node === source && resetAt[node] <= time);
        if (time < since || !survivors.some(isOwed)) continue;
        for (const node of survivors) {
          if (ofItem[node] === NEVER || (ofItem[node] === FORMER && !isDurable))
            yield describeLoss(node, item, ofItem[node]);
        }
      }
    },
  };
}
