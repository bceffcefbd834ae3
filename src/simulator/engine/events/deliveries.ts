import type { TimedFaults } from '../../model/time/faults.ts';
import type { TimeSettings } from '../../model/time/settings.ts';
import { createDeliveryTimes } from './delivery-times.ts';
import { createHoldings, type ItemRules } from './holdings.ts';
import { curveTime, type Spread, type Updates } from './measurements.ts';
import { listOwed, listRecipients, type Publication } from './owed.ts';
import { createPendingItems } from './queued-items.ts';

/** Tracks which nodes have which items, and when they received them. Times are microseconds since the nodes started. */
export interface Deliveries {
  /**
   * Records the publication of the next item, which the nodes in `sources` have from now on. Throws if too many items
   * have not yet reached all nodes. An item without a source that is up counts as never published.
   */
  publish(sources: readonly number[], time: number): void;
  /**
   * Sets the time from which an item's delivery times are measured. In a live run, timers fire late, so an item is
   * actually published later than scheduled. Must be called before the item's first delivery.
   */
  postpone(item: number, time: number): void;
  has(node: number, item: number): boolean;
  /**
   * Records that a node has received a copy of an item, and returns whether it is the node's first copy. For a first
   * copy, throws unless `from` is the index of another node, or null for an unknown sender.
   */
  deliver(node: number, item: number, from: number | null, time: number): boolean;
  /**
   * Records that a node holds an item that it has had before, without counting a copy. Returns whether the node had lost
   * the item.
   */
  restore(node: number, item: number, from: number | null, time: number): boolean;
  /** Records that a node may have stopped or started, and whether it has lost its state. */
  change(node: number, time: number, forgets: boolean): void;
  /** Records that a node holds no other items than these. */
  keepOnly(node: number, items: ReadonlySet<number>): void;
  /** Records that a node has crashed permanently, so that items can count as finished without reaching that node. */
  leave(node: number): void;
  /**
   * Returns how the items have spread, with all items that were on their way as `queued`. Nothing may be recorded afterward.
   *
   * @param time until when missing deliveries were watched
   */
  end(time: number): Spread;
}

/** An item that at least one node may still receive. Once all nodes have the item, only its totals are kept. */
interface Unfinished {
  readonly published: number;
  /** The time from which the item's delivery times are measured. */
  since: number;
  /** Indexed by node: 1 + the hop count of the node's first copy, or 0 if the node has no copy. */
  readonly hops: Uint32Array;
  /**
   * Statistics of the item's deliveries, limited to the deliveries that count toward the run's results. `times` lists
   * the delays since publication, in ascending order. `totalHops` and `maxHops` are the sum and the maximum of the hop
   * counts.
   */
  readonly times: number[];
  totalHops: number;
  maxHops: number;
  /** Number of nodes that lack the item and have not crashed permanently. */
  missing: number;
}

/** An item, even if its source was down, and the number of nodes that should receive it. */
interface Origin extends Publication {
  readonly pairs: number;
}

/**
 * Upper limit for the number of nodes multiplied by the number of unfinished items. An item is unfinished until it has
 * reached all nodes, and takes up to 13 bytes per node until then.
 */
const MAX_UNFINISHED = 2 ** 27;

const QUANTILES = { p50: 50, p90: 90, p99: 99, max: 100 } as const;

/** Sums of the per-item statistics over all items with deliveries. `items` is the number of those items. */
type ItemSums = Record<keyof typeof QUANTILES | 'mean' | 'hops' | 'maxHops' | 'items', number>;

const LASTING_ITEMS: ItemRules = { supersedes: false, keepsItems: () => true };

/** Creates the delivery tracker for a run, with no items yet. */
export function createDeliveries(
  nodeCount: number,
  faults: TimedFaults,
  settings: TimeSettings,
  rules = LASTING_ITEMS,
): Deliveries {
  const copies = createCopies(nodeCount, faults, settings, rules.supersedes);
  const { workload } = settings;
  if (!faults.hasOutages || workload.kind !== 'broadcast' || workload.items === 0)
    return { ...copies, restore: () => false, change() {}, keepOnly() {} };
  const holdings = createHoldings(faults, workload.items, rules);
  return {
    ...copies,
    publish(sources, time) {
      copies.publish(sources, time);
      holdings.publish(
        sources.find((source) => !faults.isAbsent(source, time)),
        time,
      );
    },
    deliver(node, item, from, time) {
      const isFirst = copies.deliver(node, item, from, time);
      holdings.gain(node, item, time);
      return isFirst;
    },
    restore: (node, item, _, time) => holdings.gain(node, item, time),
    change: holdings.change,
    keepOnly: holdings.keepOnly,
    end: (time) => ({ ...copies.end(time), held: holdings.end() }),
  };
}

/** Creates the part of the tracker that counts copies, which a node's loss of state does not undo. */
function createCopies(
  nodeCount: number,
  faults: TimedFaults,
  settings: TimeSettings,
  supersedes: boolean,
): Omit<Deliveries, 'restore' | 'change' | 'keepOnly'> {
  const { hasOutages, goneAt } = faults;
  const pending = createPendingItems(settings);
  /** The state of each item, or null once the item is finished. */
  const items: (Unfinished | null)[] = [];
  const unfinished = new Set<number>();
  const origins: Origin[] = [];
  const publications: Publication[] = [];
  let present = nodeCount;
  /**
   * Whether hop counts are meaningful. False once a node has received an item from a relay that does not have the item
   * itself, as with erasure coding.
   */
  let hasPaths = true;
  const counts = { pairs: 0, delivered: 0, duplicates: 0, firstDuplicates: 0 };
  const sums: ItemSums = { mean: 0, p50: 0, p90: 0, p99: 0, max: 0, hops: 0, maxHops: 0, items: 0 };
  /**
   * The increments of the cumulative delivery curve: `steps[k]` is the number of deliveries whose delay falls between
   * points k - 1 and k of the curve.
   */
  const steps: number[] = [];

  const isCounted = (node: number, published: number) =>
    !hasOutages || (goneAt[node] === Infinity && !faults.isAbsent(node, published));
  const deliveryTimes = createDeliveryTimes(nodeCount, settings, isCounted, supersedes);

  function requireItem(item: number): Unfinished | null {
    const state = items[item];
    if (state !== undefined && typeof item === 'number') return state;
    throw new Error(`${String(item)} is not the index of a published item`);
  }

  function finish(item: number): void {
    const state = items[item]!;
    const { times } = state;
    items[item] = null;
    unfinished.delete(item);
    deliveryTimes.finish(item, times);
    if (times.length === 0) return;
    addToCurve(steps, times);
    pending.add(state.published, times);
    counts.delivered += times.length;
    addToSums(sums, state);
  }

  function deliverFirst(
    state: Unfinished,
    node: number,
    item: number,
    from: number | null,
    time: number,
  ) {
    const path = from === null ? 0 : state.hops[from];
    if (!(path > 0)) {
      if (path !== 0 || from === node) throw invalidSender(item, from, nodeCount);
      hasPaths = false;
    }
    state.hops[node] = path + 1;
    if (isCounted(node, state.published)) {
      state.times.push(time - state.since);
      state.totalHops += path;
      if (path > state.maxHops) state.maxHops = path;
    }
    if (supersedes) deliveryTimes.update(node, item, time);
    if (--state.missing === 0) finish(item);
  }

  return {
    publish(sources, published) {
      if (unfinished.size * nodeCount > MAX_UNFINISHED) {
        throw new Error(
          `${unfinished.size} items have not yet reached all nodes, and no more can be tracked at once with ${nodeCount} nodes: use fewer items`,
        );
      }
      const hops = new Uint32Array(nodeCount);
      for (const source of sources) hops[source] = 1;
      let pairs = 0;
      for (let node = 0; node < nodeCount; node++) {
        if (hops[node] === 0 && isCounted(node, published)) pairs++;
      }
      counts.pairs += pairs;
      origins.push({ item: items.length, source: sources[0], pairs });
      const missing = present - sources.filter((source) => goneAt[source] > published).length;
      if (sources.some((source) => !hasOutages || !faults.isAbsent(source, published))) {
        deliveryTimes.publish(items.length, sources[0], pairs, published);
        if (hasOutages) publications.push({ item: items.length, source: sources[0] });
      }
      unfinished.add(items.length);
      const since = published;
      items.push({ published, since, hops, times: [], totalHops: 0, maxHops: 0, missing });
    },
    postpone(item, time) {
      const state = requireItem(item);
      if (state !== null) state.since = time;
      deliveryTimes.postpone(item, time);
    },
    has(node, item) {
      const state = requireItem(item);
      return state === null || state.hops[node] !== 0;
    },
    deliver(node, item, from, time) {
      const state = requireItem(item);
      if (state !== null && state.hops[node] === 0) {
        deliverFirst(state, node, item, from, time);
        return true;
      }
      if (hasOutages && goneAt[node] !== Infinity) return false;
      counts.duplicates++;
      if (item === 0) counts.firstDuplicates++;
      return false;
    },
    leave(node) {
      present--;
      for (const item of unfinished) {
        const state = items[item]!;
        if (state.hops[node] === 0 && --state.missing === 0) finish(item);
      }
    },
    end(time) {
      const updates = supersedes && countUpdates(origins, items, nodeCount, isCounted);
      const owed =
        hasOutages &&
        countOwed(publications, items, listRecipients(faults, settings), nodeCount, supersedes);
      for (const item of unfinished) finish(item);
      const curve = [...steps];
      for (let entry = 1; entry < curve.length; entry++) curve[entry] += curve[entry - 1];
      const { times, hops } = averageOverItems(sums);
      return {
        ...counts,
        items: items.length,
        times,
        hops: hasPaths ? hops : null,
        curve,
        ...deliveryTimes.end(time),
        ...(owed && { owed }),
        ...(updates && { updates }),
        queued: pending.counts,
      };
    },
  };
}

/** Returns the error for a call of `deliver` whose sender is not another node. */
export function invalidSender(item: number, from: number | null, nodeCount: number): Error {
  return new Error(
    `deliver(${item}, ${from}) has an invalid sender: the second argument must be the index of another node, from 0 to ${nodeCount - 1}`,
  );
}

function addToSums(sums: ItemSums, { times, totalHops, maxHops }: Unfinished): void {
  sums.items++;
  sums.mean += times.reduce((total, time) => total + time, 0) / times.length;
  for (const [name, percent] of Object.entries(QUANTILES)) {
    sums[name as keyof typeof QUANTILES] += times[Math.ceil((percent * times.length) / 100) - 1];
  }
  sums.hops += totalHops / times.length;
  sums.maxHops += maxHops;
}

function averageOverItems(sums: ItemSums): Pick<Spread, 'times' | 'hops'> {
  const { mean, p50, p90, p99, max, hops, maxHops, items } = sums;
  if (items === 0) return { times: null, hops: null };
  const ms = (sum: number) => sum / items / 1000;
  return {
    times: { mean: ms(mean), p50: ms(p50), p90: ms(p90), p99: ms(p99), max: ms(max) },
    hops: { mean: hops / items, max: maxHops / items },
  };
}

/** Counts delays, in ascending order and in microseconds, in the increments of the delivery curve. */
function addToCurve(steps: number[], times: readonly number[]): void {
  let entry = -1;
  let limit = -1;
  for (const time of times) {
    while (time > limit) {
      limit = 1000 * curveTime(++entry);
      steps[entry] ??= 0;
    }
    steps[entry]++;
  }
}

/** Returns the `readCopies` of `listOwed`. A finished item has reached all nodes that matter. */
function createCopyReader(
  items: readonly (Unfinished | null)[],
  nodeCount: number,
): (item: number) => Uint32Array {
  const everywhere = new Uint32Array(nodeCount).fill(1);
  return (item) => items[item]?.hops ?? everywhere;
}

function countOwed(
  publications: readonly Publication[],
  items: readonly (Unfinished | null)[],
  recipients: readonly number[],
  nodeCount: number,
  supersedes: boolean,
): Spread['owed'] {
  const readCopies = createCopyReader(items, nodeCount);
  const owed = { pairs: 0, delivered: 0 };
  for (const [{ source }, copies] of listOwed(publications, supersedes, readCopies)) {
    for (const node of recipients) {
      if (node === source) continue;
      owed.pairs++;
      if (copies[node] > 0) owed.delivered++;
    }
  }
  return owed;
}

/** Computes the delivery counts for a protocol in which newer items supersede older items from the same source. */
function countUpdates(
  origins: readonly Origin[],
  items: readonly (Unfinished | null)[],
  nodeCount: number,
  isCounted: (node: number, published: number) => boolean,
): Updates {
  const updates = { superseded: 0, newestPairs: 0, newestDelivered: 0 };
  const newest = new Map(origins.map((origin) => [origin.source, origin]));
  for (const { pairs } of newest.values()) updates.newestPairs += pairs;
  updates.newestDelivered = updates.newestPairs;
  for (const [origin, copies] of listOwed(origins, true, createCopyReader(items, nodeCount))) {
    const state = items[origin.item];
    if (state === null) continue;
    for (let node = 0; node < nodeCount; node++) {
      if (state.hops[node] !== 0 || !isCounted(node, state.published)) continue;
      if (origin === newest.get(origin.source)) updates.newestDelivered--;
      else if (copies[node] > 0) updates.superseded++;
    }
  }
  return updates;
}
