/**
 * Finds the gaps and values that only one of two stores has, by splitting the ranges whose sums differ (Meyer,
 * "Range-based set reconciliation", 2023). Both sides follow the same rule, and the callee remembers nothing.
 */
import type { Range as RangeMessage, Write } from '../../base/gen/gossip/v1/note_pb.ts';
import type { Ledger } from '../store/ledger.ts';
import { END_ID, FIRST_ID, type Span, type WriteId } from '../store/spans.ts';
import { hashSpan, measureSent, type Slot, SPAN_BYTES, toSent } from '../store/write.ts';

export type Range = Omit<RangeMessage, '$typeName'>;
type Item = Span | Slot;

/** Into how many parts a range is split. */
const FAN_OUT = 8;
/** Its size in a message. */
const RANGE_BYTES = 48;

export interface Answer {
  readonly writes: Write[];
  readonly gaps: Span[];
  readonly ranges: Range[];
}

export function coverAll(values: boolean, sum: number): Range {
  return toRange(FIRST_ID, END_ID, values, sum);
}

/**
 * Answers ranges of another node, from the last one on, and removes them from their list.
 *
 * @param maxBytes it stops after so many
 * @param givesItems whether the answer may have gaps and values, and not only ranges
 */
export function answerRanges(
  ledger: Ledger,
  theirs: Range[],
  maxBytes: number,
  givesItems: boolean,
): Answer {
  const answer: Answer = { writes: [], gaps: [], ranges: [] };
  let room = maxBytes;

  function addRange(range: Range): void {
    answer.ranges.push(range);
    room -= RANGE_BYTES;
  }

  function give(item: Item): void {
    if ('write' in item) answer.writes.push(toSent(item));
    else answer.gaps.push(item);
    room -= measure(item);
  }

  /** The other node has nothing in the range. It will ask for what does not fit. */
  function fill(range: Range, items: Item[]): void {
    let given = 0;
    while (given < items.length && room > 0) give(items[given++]);
    const rest = items.slice(given);
    if (rest.length > 0)
      addRange(toRange(idOf(rest[0]), toBounds(range)[1], range.values, addUp(rest)));
  }

  while (room > 0 && theirs.length > 0) {
    const range = theirs.pop()!;
    const items = list(ledger, range);
    const sum = addUp(items);
    if (sum === range.sum) continue;
    if (range.sum === 0) fill(range, givesItems ? items : []);
    else if (!areFew(items)) split(range, items).forEach(addRange);
    else {
      if (givesItems) items.forEach(give);
      if (!range.sent) addRange({ ...range, sum, sent: true });
    }
  }
  return answer;
}

/** Returns a range with the sum of this store, so that the other node asks again. */
export function describeRange(ledger: Ledger, range: Range): Range {
  return { ...range, sum: addUp(list(ledger, range)), sent: false };
}

function toRange(from: WriteId, to: WriteId, values: boolean, sum: number): Range {
  const bounds = { fromOrigin: from.origin, fromSeq: from.seq, toOrigin: to.origin, toSeq: to.seq };
  return { ...bounds, sum, values, sent: false };
}

function toBounds(range: Range): [from: WriteId, to: WriteId] {
  return [
    { origin: range.fromOrigin, seq: range.fromSeq },
    { origin: range.toOrigin, seq: range.toSeq },
  ];
}

function list(ledger: Ledger, range: Range): Item[] {
  const [from, to] = toBounds(range);
  return range.values ? ledger.listValues(from, to) : ledger.gaps.list(from, to);
}

function split(range: Range, items: Item[]): Range[] {
  const [from, to] = toBounds(range);
  const size = Math.ceil(items.length / FAN_OUT);
  const parts: Range[] = [];
  for (let begin = 0; begin < items.length; begin += size) {
    const low = begin === 0 ? from : idOf(items[begin]);
    const high = begin + size < items.length ? idOf(items[begin + size]) : to;
    parts.push(toRange(low, high, range.values, addUp(items.slice(begin, begin + size))));
  }
  return parts;
}

/** Whether sending them costs no more than splitting their range. */
function areFew(items: Item[]): boolean {
  let room = FAN_OUT * RANGE_BYTES;
  const fits = (item: Item) => {
    room -= measure(item);
    return room >= 0;
  };
  return items.length <= 1 || items.every(fits);
}

function addUp(items: Item[]): number {
  return items.reduce((sum, item) => sum ^ ('write' in item ? item : hashSpan(item)).low, 0) >>> 0;
}

function idOf(item: Item): WriteId {
  return 'write' in item ? item.write : item;
}

function measure(item: Item): number {
  return 'write' in item ? measureSent(item) : SPAN_BYTES;
}
