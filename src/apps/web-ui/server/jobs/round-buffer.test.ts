import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createHistoryDecoder } from '../../replay/history-decoder.ts';
import { type Cursor, createRoundBuffer, INITIAL_CURSOR } from './round-buffer.ts';

const NODES = 5000;
const START = Float64Array.from({ length: NODES }, (_, node) => node);
const RUN = { aggregate: 'minimum' as const, tolerance: 0.001, start: START };

/** Returns values that change at all nodes in each round. */
const after = (round: number) =>
  START.map((value) => Math.max(0, (value * 7919 + round * 104_729) % NODES));

/** A reader with the rounds that it has received. */
function reader(live: ReturnType<typeof createRoundBuffer>) {
  const decoder = createHistoryDecoder();
  let cursor: Cursor = INITIAL_CURSOR;
  let beginnings = 0;
  return {
    decoder,
    read(): number {
      const read = live.read(cursor);
      cursor = read.cursor;
      if (read.part === null) return 0;
      if (read.part.beginning !== undefined) beginnings++;
      decoder.add(read.part);
      return read.part.rounds.length;
    },
    get beginnings() {
      return beginnings;
    },
  };
}

function holds({ decoder }: ReturnType<typeof reader>, round: number): void {
  const codes = decoder.codes(round);
  assert.is(decoder.rounds.at(-1)!.round, round);
  assert.equal(Array.from(codes, decoder.valueOf), [...(round === 0 ? START : after(round))]);
}

test('fast readers share the same messages', () => {
  const live = createRoundBuffer();
  assert.is(live.read(INITIAL_CURSOR).part, null);
  live.begin(RUN);
  live.add(0, START);
  let cursors: Cursor[] = [INITIAL_CURSOR, INITIAL_CURSOR, INITIAL_CURSOR];
  for (let round = 1; round <= 5; round++) {
    const read = cursors.map((cursor) => live.read(cursor));
    assert.ok(read.every(({ part }) => part !== null && part === read[0].part));
    cursors = read.map(({ cursor }) => cursor);
    assert.is(live.read(cursors[0]).part, null);
    live.add(round, after(round));
  }
});

test('late readers get all buffered rounds, and slow readers only the newest', () => {
  const live = createRoundBuffer();
  live.begin(RUN);
  const slow = reader(live);
  live.add(0, START);
  slow.read();
  for (let round = 1; round <= 3; round++) live.add(round, after(round));
  const late = reader(live);
  assert.is(late.read(), 4);
  holds(late, 3);
  for (let round = 4; round <= 400; round++) {
    live.add(round, after(round));
    late.read();
  }
  holds(late, 400);
  assert.is(late.beginnings, 1);
  // The buffer is limited, so the slow reader's position was dropped.
  assert.is(slow.read(), 1);
  assert.is(slow.beginnings, 2);
  holds(slow, 400);
  live.add(401, after(401));
  for (const one of [slow, late]) {
    assert.is(one.read(), 1);
    holds(one, 401);
  }
});

test('a new run replaces the previous one', () => {
  const live = createRoundBuffer();
  const one = reader(live);
  live.begin(RUN);
  live.add(0, START);
  one.read();
  live.begin({ ...RUN, start: START.slice(0, 10) });
  assert.is(one.read(), 0);
  live.add(4, START.slice(0, 10));
  assert.is(one.read(), 1);
  assert.equal([one.beginnings, one.decoder.beginning!.nodes], [2, 10]);
});

test.run();
