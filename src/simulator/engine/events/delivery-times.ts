/** Collects the times of all expected deliveries of a run. Times are microseconds since the nodes started. */
import { createDelayRecorder } from '../../../base/statistics/delays.ts';
import type { TimeSettings } from '../../model/time/settings.ts';
import type { Spread } from './measurements.ts';

/** The histogram of a run's deliveries, which `Deliveries` feeds. */
export interface DeliveryTimes {
  /** Records that a source has published an item, which `expected` nodes should get. */
  publish(item: number, source: number, expected: number, time: number): void;
  /** See `Deliveries.postpone`. */
  postpone(item: number, time: number): void;
  /** Only if items supersede each other: records a node's first copy of an item, and of those that it supersedes. */
  update(node: number, item: number, time: number): void;
  /**
   * Ends an item, given the delays of its expected deliveries. Unless `update` has recorded them, they are recorded here,
   * which is faster than doing so one by one.
   */
  finish(item: number, times: readonly number[]): void;
  /** Returns the results, given that missing deliveries were watched until `time`. */
  end(time: number): Pick<Spread, 'published' | 'delays' | 'inTime'>;
}

/** A published item that some node may lack. */
interface Item {
  readonly published: number;
  /** The time from which its deliveries are measured. */
  since: number;
  /** Number of expected deliveries that have not happened. */
  missing: number;
  /** Only if items supersede each other: 1 for each node that has this item or a newer one from its source. */
  readonly isCurrent: Uint8Array | null;
  /** Only if items supersede each other: the index of the source's previous item. */
  readonly previous: number | undefined;
}

/**
 * Creates the histogram of a run.
 *
 * @param isExpected whether a node should get an item that was published at a given time
 * @param supersedes whether an item replaces earlier items from the same source. These then count as delivered when the
 * newer one arrives.
 */
export function createDeliveryTimes(
  nodeCount: number,
  { duration, deadline = Infinity, readInterval = 0 }: TimeSettings,
  isExpected: (node: number, published: number) => boolean,
  supersedes: boolean,
): DeliveryTimes {
  const delays = createDelayRecorder(duration);
  const items: (Item | undefined)[] = [];
  const newest = new Map<number, number>();
  let published = 0;
  let inTime = 0;

  function record(state: Item, delay: number): void {
    state.missing--;
    delays.addArrived(delay);
    if (delay + readInterval <= deadline) inTime++;
  }

  return {
    publish(item, source, missing, time) {
      published++;
      const isCurrent = supersedes ? new Uint8Array(nodeCount) : null;
      items[item] = {
        published: time,
        since: time,
        missing,
        isCurrent,
        previous: newest.get(source),
      };
      if (supersedes) newest.set(source, item);
    },
    postpone(item, time) {
      if (items[item]) items[item].since = time;
    },
    update(node, item, time) {
      // Walk back through the superseded items. One that the node already has has superseded all before it.
      let state = items[item];
      while (state?.isCurrent?.[node] === 0) {
        state.isCurrent[node] = 1;
        if (isExpected(node, state.published)) record(state, time - state.since);
        state = state.previous === undefined ? undefined : items[state.previous];
      }
    },
    finish(item, times) {
      const state = items[item];
      if (state === undefined) return;
      if (!supersedes) for (const delay of times) record(state, delay);
      if (state.missing === 0) items[item] = undefined;
    },
    end(time) {
      for (const state of items) if (state) delays.addMissing(time - state.since, state.missing);
      return { published, inTime, delays: delays.end() };
    },
  };
}
