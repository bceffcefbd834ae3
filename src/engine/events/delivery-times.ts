/** Collects the times of all expected deliveries of a run. Times are microseconds since the nodes started. */
import { createDelayRecorder } from '../../base/statistics/delays.ts';
import type { TimeSettings } from '../../model/time/settings.ts';
import type { Spread } from './measurements.ts';

/** The histogram of a run's deliveries, which `Deliveries` feeds. */
export interface DeliveryTimes {
  /** Records that a source has published an item, which `expected` nodes should get. */
  publish(item: number, source: number, expected: number, time: number): void;
  /** See `Deliveries.postpone`. */
  postpone(item: number, time: number): void;
  /** Records a node's first copy of an item. */
  deliver(node: number, item: number, time: number): void;
  /** Frees the memory of an item that all nodes have. */
  finish(item: number): void;
  /** Returns the results, given that missing deliveries were watched until `time`. */
  end(time: number): Pick<Spread, 'published' | 'delays' | 'inTime'>;
}

/** A published item that is not finished. */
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
  { duration, deadline = Infinity }: Pick<TimeSettings, 'duration' | 'deadline'>,
  isExpected: (node: number, published: number) => boolean,
  supersedes: boolean,
): DeliveryTimes {
  const delays = createDelayRecorder(duration);
  const items: (Item | undefined)[] = [];
  const newest = new Map<number, number>();
  let [published, inTime] = [0, 0];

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
    deliver(node, item, time) {
      // Walk back through the superseded items. One that the node already has has superseded all before it.
      let state = items[item];
      while (state !== undefined && !state.isCurrent?.[node]) {
        if (state.isCurrent !== null) state.isCurrent[node] = 1;
        if (isExpected(node, state.published)) {
          state.missing--;
          delays.addArrived(time - state.since);
          if (time - state.since <= deadline) inTime++;
        }
        state = state.previous === undefined ? undefined : items[state.previous];
      }
    },
    finish(item) {
      items[item] = undefined;
    },
    end(time) {
      for (const state of items) if (state) delays.addMissing(time - state.since, state.missing);
      return { published, inTime, delays: delays.end() };
    },
  };
}
