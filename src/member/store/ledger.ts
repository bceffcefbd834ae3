/**
 * Each write that a store has seen, by its id: it is either a value that the store holds, or in a gap. A tombstone is in
 * a gap from its arrival on, so forgetting it changes nothing here, and no hash.
 */
import { createIdIndex } from './id-index.ts';
import { createSpans, type Span, type Spans, type WriteId } from './spans.ts';
import { type Hash, hashSpan, type Slot } from './write.ts';

export interface Ledger {
  readonly gaps: Spans;
  find(id: WriteId): Slot | undefined;
  /** Returns up to so many values from one id to before another, in their order. */
  listValues(from: WriteId, to: WriteId, limit?: number): Slot[];
  /** Adds a value, or with -1, removes it. */
  tally(slot: Slot, step: 1 | -1): void;
  /** Returns 53 bits. */
  hash(): number;
  sums(): Record<'gapSum' | 'valueSum', number>;
}

export function createLedger(): Ledger {
  const values = createIdIndex();
  const ofValues = { high: 0, low: 0 };
  const ofGaps = { high: 0, low: 0 };
  return {
    gaps: createSpans((gap: Span) => toggle(ofGaps, hashSpan(gap))),
    find: values.find,
    listValues: values.list,
    tally(slot, step) {
      toggle(ofValues, slot);
      if (step === 1) values.add(slot);
      else values.remove(slot);
    },
    hash: () =>
      ((ofValues.high ^ ofGaps.high) >>> 11) * 2 ** 32 + ((ofValues.low ^ ofGaps.low) >>> 0),
    sums: () => ({ gapSum: ofGaps.low >>> 0, valueSum: ofValues.low >>> 0 }),
  };
}

function toggle(total: { high: number; low: number }, { high, low }: Hash): void {
  total.high ^= high;
  total.low ^= low;
}
