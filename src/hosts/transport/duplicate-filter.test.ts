import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createDuplicateFilter } from './duplicate-filter.ts';
import { request } from './request.fixture.ts';
import { type ExchangeRequest, type ExchangeResult, refused, TransportError } from './transport.ts';

/**
 * Returns a duplicate filter in epoch 1 for a graph of 10 nodes, and a partner that replies with the number of applied exchanges.
 */
function begun() {
  const filter = createDuplicateFilter();
  filter.begin(1, 10);
  let applied = 0;
  const answer = (given: Partial<ExchangeRequest>): unknown =>
    short(filter.answer(request(given), () => ({ value: ++applied })));
  return { filter, answer };
}

function short(result: ExchangeResult | Promise<ExchangeResult>): unknown {
  if (result instanceof TransportError) return result.refusal;
  return 'value' in result ? result.value : result;
}

test('a repeated exchange gets the same reply and is not applied again', () => {
  const { answer } = begun();
  assert.is(answer({ round: 1 }), 1);
  assert.is(answer({ round: 1 }), 1);
  assert.is(answer({ round: 1, initiator: 5 }), 2);
  assert.is(answer({ round: 1 }), 1);
  assert.is(answer({ round: 2 }), 3);
  assert.is(answer({ round: 1, initiator: 5 }), 2);
});

test('orders exchanges by repetition, round and turn', () => {
  const { answer } = begun();
  const names = [
    { repetition: 1, round: 9, turn: 9 },
    { repetition: 2, round: 1, turn: 5 },
    { repetition: 2, round: 1, turn: 6 },
    { repetition: 2, round: 2, turn: 0 },
    { repetition: 3, round: 1, turn: 0 },
  ];
  names.forEach((name, i) => {
    assert.is(answer(name), i + 1);
    for (const older of names.slice(0, i)) assert.is(answer(older), 'stale');
    assert.is(answer(name), i + 1);
  });
});

test('a refused exchange does not replace the last one', () => {
  const { filter, answer } = begun();
  assert.is(answer({ round: 1 }), 1);
  const far = filter.answer(request({ round: 1000 }), () =>
    refused('unknown-node', 'no such round'),
  );
  assert.is(short(far), 'unknown-node');
  assert.is(answer({ round: 1 }), 1, 'the repeat is answered (started by another node) before');
  assert.is(answer({ round: 2 }), 2, 'the next community is not stale');
});

test('refuses another epoch', () => {
  const { filter, answer } = begun();
  assert.is(answer({ epoch: 0 }), 'old-epoch');
  assert.is(answer({ epoch: 2 }), 'not-configured');
  assert.is(answer({}), 1);
  filter.begin(2, 10);
  assert.is(answer({}), 'old-epoch');
  assert.is(answer({ epoch: 2 }), 2, 'the exchange of the epoch before is forgotten');
});

test('refuses all exchanges before the first epoch', () => {
  const result = createDuplicateFilter().answer(request({ epoch: 0 }), () => ({ value: 1 }));
  assert.is((result as TransportError).refusal, 'not-configured');
});

test('refuses initiators that are not in the graph', () => {
  const { answer } = begun();
  assert.is(answer({ initiator: 9 }), 1);
  assert.is(answer({ initiator: 10 }), 'unknown-node');
});

test('applies a refused or failed exchange when it is repeated', async () => {
  const { filter, answer } = begun();
  const no = refused('overloaded', 'not now');
  const fail = () => {
    throw new Error('broken');
  };
  assert.is(short(filter.answer(request(), () => no)), 'overloaded');
  assert.throws(() => filter.answer(request(), fail), /broken/);
  assert.is(short(await filter.answer(request(), async () => no)), 'overloaded');
  await Promise.resolve(filter.answer(request(), async () => fail())).catch(() => {});
  assert.is(answer({}), 1);
  assert.is(answer({}), 1);
});

test('a repeat waits for an exchange that is still being applied', async () => {
  const { filter, answer } = begun();
  let settle: (result: ExchangeResult) => void = () => {};
  let applied = 0;
  const apply = () => {
    applied++;
    return new Promise<ExchangeResult>((resolve) => {
      settle = resolve;
    });
  };
  const both = [filter.answer(request(), apply), filter.answer(request(), apply)];
  settle({ value: 8 });
  assert.equal(await Promise.all(both), [{ value: 8 }, { value: 8 }]);
  assert.is(applied, 1);
  assert.is(answer({}), 8);
});

test('an exchange that finishes late does not overwrite a later one', async () => {
  const { filter, answer } = begun();
  let settle: (result: ExchangeResult) => void = () => {};
  const apply = () =>
    new Promise<ExchangeResult>((resolve) => {
      settle = resolve;
    });
  const slow = filter.answer(request(), apply);
  assert.is(answer({ round: 2 }), 1);
  settle({ value: 8 });
  assert.equal(await slow, { value: 8 });
  assert.is(answer({ round: 2 }), 1);
  assert.is(answer({ round: 1 }), 'stale');
});

test.run();
