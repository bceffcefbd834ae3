/** Sets of writes by their ids. note.proto defines the terms. */
import { BTree } from './btree.ts';

export interface WriteId {
  readonly origin: number;
  readonly seq: number;
}

/** The writes `seq` to `last` of an origin. */
export interface Span extends WriteId {
  readonly last: number;
}

interface GrowingSpan extends Span {
  last: number;
}

/** Spans that overlap or touch become one. */
export interface Spans {
  has(id: WriteId): boolean;
  /** Returns whether any of it is new. */
  add(span: Span): boolean;
  /** Returns those that begin from one id to before another, in their order. Default: all. `add` may change them. */
  list(from?: WriteId, to?: WriteId): Span[];
}

export const FIRST_ID: WriteId = { origin: 0, seq: 0 };
/** It comes after every id. */
export const END_ID: WriteId = { origin: 2 ** 53, seq: 0 };

export function compareIds(a: WriteId, b: WriteId): number {
  if (a.origin === b.origin) return a.seq - b.seq;
  return a.origin < b.origin ? -1 : 1;
}

export function toSpan({ origin, seq }: WriteId): Span {
  return { origin, seq, last: seq };
}

/** @param toggle is called for each span that enters or leaves the set */
export function createSpans(toggle?: (span: Span) => void): Spans {
  const tree = new BTree<WriteId, GrowingSpan>(undefined, compareIds);

  /** Returns the last one of an origin that begins at a seq or before. */
  function findBefore(origin: number, seq: number): GrowingSpan | undefined {
    const span = tree.getPairOrNextLower({ origin, seq })?.[1];
    return span?.origin === origin ? span : undefined;
  }

  return {
    has: ({ origin, seq }) => (findBefore(origin, seq)?.last ?? -1) >= seq,
    list(from = FIRST_ID, to = END_ID) {
      const spans: Span[] = [];
      tree.forRange(from, to, false, (_, span) => void spans.push(span));
      return spans;
    },
    add({ origin, seq, last }) {
      let old = findBefore(origin, last + 1);
      if (old !== undefined && old.seq <= seq && old.last >= last) return false;
      const end = Math.max(last, old?.last ?? last);
      for (; old !== undefined && old.seq > seq; old = findBefore(origin, old.seq)) {
        tree.delete(old);
        toggle?.(old);
      }
      if (old !== undefined && old.last >= seq - 1) {
        toggle?.(old);
        old.last = end;
      } else {
        old = { origin, seq, last: end };
        tree.set(old, old);
      }
      toggle?.(old);
      return true;
    },
  };
}
