/** What one note of a repair brings its receiver. Caller and callee fill theirs alike. */
import { readHeads } from '../store/heads.ts';
import type { Store } from '../store/store.ts';
import { createWrite, isInDoubt, type Slot, toSent } from '../store/write.ts';
import type { Opened } from '../wire/seal.ts';
import { type Answer, answerRanges, type Range } from './ranges.ts';

/** A note with ranges has up to so many bytes of the log, and as many of answers. */
const MAX_COMPARING_BYTES = 32 * 1024;

/**
 * Returns the writes after a position that the sender of a note may lack, and the answers to some of its ranges.
 *
 * @param maxBytes with 0, it returns only ranges
 * @param ranges loses those that were answered
 */
export function readPage(
  store: Store,
  { sender, note }: Opened,
  { after, maxBytes }: Record<'after' | 'maxBytes', number>,
  ranges: Range[],
): Answer & { readonly through: number } {
  const hasSeen = readHeads(note.heads);
  const doubted = new Set(note.repair?.doubted);

  function select(slot: Slot) {
    const { write, source, timer } = slot;
    if (source?.origin !== sender.origin && !hasSeen(write)) return toSent(slot);
    if (timer === undefined || !doubted.has(write.origin) || isInDoubt(slot)) return false;
    return createWrite({ origin: write.origin, seq: write.seq, ttlMs: toSent(slot).ttlMs });
  }

  const size = Math.min(maxBytes, ranges.length > 0 ? MAX_COMPARING_BYTES : Infinity);
  const { writes, through } =
    size > 0 ? store.read(after, size, select) : { writes: [], through: after };
  const isComplete = size > 0 && through === store.position();
  const answer = answerRanges(store.ledger, ranges, size || MAX_COMPARING_BYTES, isComplete);
  return { ...answer, writes: writes.concat(answer.writes), through };
}
