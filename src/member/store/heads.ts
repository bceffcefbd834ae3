/** Which writes of each origin a store need not be sent. Heads only save bytes: ranges find what wrong ones hide. */
import type { Head } from '../../base/gen/gossip/v1/note_pb.ts';
import { createSpans, type Span, type WriteId } from './spans.ts';
import type { Slot } from './write.ts';

/** A message leaves out the heads of the origins with the fewest writes. */
export const MAX_HEADS = 4096;
/** Of all heads in a message. A head with more ends before them. */
const MAX_HOLES = 256;

export interface Heads {
  see(span: Span): void;
  /** Counts a slot, or with -1, no longer. */
  tally(slot: Slot, step: 1 | -1): void;
  /** Returns the origins of the slots. */
  origins(): number[];
  /** Returns the heads of those that have got a slot after a position. */
  list(after: number): Head[];
}

export function createHeads(): Heads {
  const seen = createSpans();
  /** The number of slots of each origin, and the position of its latest. */
  const origins = new Map<number, { count: number; position: number }>();

  function describe(origin: number, maxHoles: number): Head {
    const holes: number[] = [];
    let seq = 0;
    for (const span of seen.list({ origin, seq: 0 }, { origin, seq: Infinity })) {
      if (span.seq > seq + 1) {
        if (holes.length === 2 * maxHoles) break;
        holes.push(seq + 1, span.seq - 1);
      }
      seq = span.last;
    }
    return { $typeName: 'gossip.v1.Head', origin, seq, holes };
  }

  return {
    see: seen.add,
    origins: () => [...origins.keys()],
    tally({ write: { origin }, position }, step) {
      const known = origins.get(origin) ?? { count: 0, position };
      known.count += step;
      known.position = Math.max(known.position, position);
      if (known.count === 0) origins.delete(origin);
      else origins.set(origin, known);
    },
    list(after) {
      let room = MAX_HOLES;
      return [...origins]
        .filter(([, { position }]) => position > after)
        .sort(([, a], [, b]) => b.count - a.count)
        .slice(0, MAX_HEADS)
        .map(([origin]) => {
          const head = describe(origin, room);
          room -= head.holes.length / 2;
          return head;
        });
    },
  };
}

/** Returns whether a node with these heads has seen a write. */
export function readHeads(heads: readonly Head[]): (id: WriteId) => boolean {
  const seqs = new Map(heads.map(({ origin, seq }) => [origin, seq]));
  const missing = createSpans();
  for (const { origin, holes } of heads)
    for (let index = 1; index < holes.length; index += 2)
      missing.add({ origin, seq: holes[index - 1], last: holes[index] });
  return (id) => id.seq <= (seqs.get(id.origin) ?? 0) && !missing.has(id);
}
