/** What the caller of a repair compares once the pages are through: first the gaps, and then perhaps the values. */
import type { Store } from '../store/store.ts';
import type { Opened } from '../wire/seal.ts';
import { coverAll, type Range } from './ranges.ts';

/** A gap that joins a new one may move into a range that a pass has already left behind. */
const MAX_GAP_PASSES = 3;

export interface Comparison {
  /** Those of the callee that wait for an answer. */
  readonly ranges: Range[];
  /**
   * Returns whether there is more to compare after a reply, and sees to it that `ranges` has that.
   *
   * @param pushed the position up to which the callee has all writes
   */
  goesOn(reply: Opened, pushed: number): boolean;
}

/** @param isUnchecked whether the store has loaded writes that it has never compared */
export function createComparison(store: Store, isUnchecked: boolean): Comparison {
  const ranges: Range[] = [];
  let gapPasses = 0;
  let hasComparedValues = false;

  function isQuiet({ sender, note }: Opened, pushed: number): boolean {
    const own = store.read(pushed, 0, ({ source, write }) => source !== sender && write);
    return note.through === note.position && own.writes.length === 0 && !store.expiry.isSweeping();
  }

  return {
    ranges,
    goesOn(reply, pushed) {
      if (reply.note.hash === store.hash()) return false;
      if (ranges.length > 0) return true;
      const { gapSum, valueSum } = reply.note;
      const hasSameGaps = gapSum === store.ledger.sums().gapSum;
      // Otherwise, writes that are on their way explain the difference.
      const isReal = isUnchecked || isQuiet(reply, pushed);
      if (!hasSameGaps && gapPasses < (isReal ? MAX_GAP_PASSES : 1)) {
        gapPasses++;
        ranges.push(coverAll(false, gapSum));
      } else if (!hasComparedValues && isReal && (hasSameGaps || isUnchecked)) {
        hasComparedValues = true;
        ranges.push(coverAll(true, valueSum));
      }
      return ranges.length > 0;
    },
  };
}
