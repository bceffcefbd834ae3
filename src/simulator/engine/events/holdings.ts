/**
 * Tracks which items the nodes hold. Unlike a delivery, holding an item can be undone: a node that loses its state has
 * to get its items again. Times are microseconds since the nodes started.
 */
import type { TimedFaults } from '../../model/time/faults.ts';
import type { Held } from './measurements.ts';

/** The items of each node, and how long the nodes that come back or join take to catch up. */
export interface Holdings {
  /** Records the next item. `source` is undefined if the item was never published. */
  publish(source: number | undefined, time: number): void;
  /** Records that a node has an item, and returns whether it did not hold it. */
  gain(node: number, item: number, time: number): boolean;
  /** Records that a node may have stopped or started. */
  change(node: number, time: number, forgets: boolean): void;
  /** Takes from a node all items that are not in `items`. */
  keepOnly(node: number, items: ReadonlySet<number>): void;
  /** Returns what the nodes that are up hold. Nothing may be recorded afterward. */
  end(): Held;
}

/** How a protocol treats items. */
export interface ItemRules {
  /** Whether an item replaces the earlier items of its source. */
  readonly supersedes: boolean;
  /** Returns whether a node keeps its items when it loses its state. It is called only if that matters. */
  keepsItems(): boolean;
}

/** A node that has come back or joined, and has not stopped since. */
interface Return {
  readonly time: number;
  /** The node is owed the items below this one. */
  readonly owed: number;
  /** When it last got one of them; null if it has got none. */
  gainedAt: number | null;
}

interface Published {
  readonly source: number;
  /** The item that this one supersedes. */
  readonly previous?: number;
}

/** Creates the tracker of a run with `itemCount` items. */
export function createHoldings(
  faults: TimedFaults,
  itemCount: number,
  { supersedes, keepsItems }: ItemRules,
): Holdings {
  const { goneAt } = faults;
  const nodes = [...goneAt.keys()];
  const up = Uint8Array.from(nodes, (node) => +faults.isFounder(node));
  const items: (Published | undefined)[] = [];
  const newest = new Map<number, number>();
  const held = createItemSets(itemCount, nodes.length);
  /**
   * An item that supersedes others is the state of its source, and lapses when the source loses that state. No node holds
   * it at the end, and to catch up it is enough to have had it. The items of a node below `lapsedBelow[node]` have lapsed.
   */
  const had = supersedes ? createItemSets(itemCount, nodes.length) : held;
  const lapsedBelow = new Uint32Array(nodes.length);
  const returns = new Map<number, Return>();
  const catchUps = { returns: 0, caughtUp: 0, totalTime: 0 };

  const hasLapsed = (item: number) => item < lapsedBelow[items[item]!.source];
  const setsOf = (item: number) => (hasLapsed(item) ? had : held);

  function gain(node: number, given: number, time: number): boolean {
    if (time >= goneAt[node]) return false;
    let item: number | undefined = given;
    for (
      ;
      item !== undefined && items[item] && !held.has(item, node);
      item = items[item]!.previous
    ) {
      const back = returns.get(node);
      if (back && item < back.owed && !setsOf(item).has(item, node))
        back.gainedAt = Math.max(back.gainedAt ?? time, time);
      held.add(item, node);
      had.add(item, node);
    }
    return item !== given;
  }

  /** An item that no node holds anymore is owed to none. */
  function isMissing(item: number, node: number): boolean {
    return items[item] !== undefined && !setsOf(item).has(item, node) && held.isAnywhere(item);
  }

  function judgeReturn(node: number): void {
    const back = returns.get(node);
    if (back === undefined) return;
    returns.delete(node);
    let item = 0;
    while (item < back.owed && !isMissing(item, node)) item++;
    if (item < back.owed) catchUps.returns++;
    else if (back.gainedAt !== null) {
      catchUps.returns++;
      catchUps.caughtUp++;
      catchUps.totalTime += Math.max(0, back.gainedAt - back.time);
    }
  }

  function drop(node: number, isKept: (item: number) => boolean = () => false): void {
    for (let item = 0; item < items.length; item++)
      if (held.has(item, node) && !isKept(item)) held.delete(item, node);
  }

  return {
    gain,
    publish(source, time) {
      const item = items.length;
      items.push(source === undefined ? undefined : { source, previous: newest.get(source) });
      if (source === undefined) return;
      if (supersedes) newest.set(source, item);
      gain(source, item, time);
    },
    change(node, time, forgets) {
      const isUp = !faults.isAbsent(node, time);
      if (isUp === (up[node] === 1) && !forgets && time < goneAt[node]) return;
      judgeReturn(node);
      up[node] = +isUp;
      if (time >= goneAt[node]) drop(node);
      else if (forgets) drop(node, keepsItems);
      if (supersedes && (forgets || time >= goneAt[node])) lapsedBelow[node] = items.length;
      if (isUp) returns.set(node, { time, owed: items.length, gainedAt: null });
    },
    keepOnly: (node, listed) => drop(node, (item) => listed.has(item)),
    end() {
      const survivors = nodes.filter((node) => up[node] === 1);
      for (const node of nodes) if (up[node] === 0) drop(node);
      for (const node of returns.keys()) judgeReturn(node);
      const counts = { pairs: 0, held: 0 };
      for (const [item, published] of items.entries()) {
        if (published === undefined) continue;
        counts.pairs += survivors.length;
        if (hasLapsed(item)) continue;
        for (const node of survivors) if (held.has(item, node)) counts.held++;
      }
      const { returns: count, caughtUp, totalTime } = catchUps;
      const catchUpTime = caughtUp === 0 ? null : totalTime / caughtUp / 1000;
      return { ...counts, returns: count, caughtUp, catchUpTime };
    },
  };
}

/** Creates a set of nodes for each item, with one bit for each pair. */
function createItemSets(itemCount: number, nodeCount: number) {
  const stride = (nodeCount + 7) >> 3;
  const bits = new Uint8Array(itemCount * stride);
  return {
    has: (item: number, node: number) =>
      ((bits[item * stride + (node >> 3)] >> (node & 7)) & 1) > 0,
    add(item: number, node: number): void {
      bits[item * stride + (node >> 3)] |= 1 << (node & 7);
    },
    delete(item: number, node: number): void {
      bits[item * stride + (node >> 3)] &= ~(1 << (node & 7));
    },
    isAnywhere: (item: number) => bits.subarray(item * stride, (item + 1) * stride).some(Boolean),
  };
}
