import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type Answer, HANGS, withNames } from './lookup.fixture.ts';
import { lookUpAll, lookUpOrRecall, recall } from './lookup.ts';

test('callers share the pending lookup of a name, and get IPv4 first', () =>
  withNames({ shared: ['::1', '127.0.0.1'] }, async (queries) => {
    const found = await Promise.all([lookUpAll, lookUpOrRecall, recall].map((f) => f('shared')));
    assert.equal(found, Array(3).fill(['127.0.0.1', '::1']));
    assert.is(queries.length, 1);
  }));

test('the last known address serves while a lookup fails or hangs, until a new one is found', () => {
  const answers: Record<string, Answer> = {};
  const late = Promise.withResolvers<string[]>();
  return withNames(answers, async () => {
    for (const [answer, address] of [
      [['127.0.0.1'], '127.0.0.1'],
      [['127.0.0.2'], '127.0.0.2'],
      ['EAI_AGAIN', '127.0.0.2'],
      [late.promise, '127.0.0.2'],
    ]) {
      answers.moving = answer;
      assert.equal(await lookUpOrRecall('moving'), [address]);
    }
    const current = lookUpAll('moving');
    late.resolve(['127.0.0.3']);
    assert.equal(await current, ['127.0.0.3']);
    answers.moving = HANGS;
    assert.equal(await lookUpOrRecall('moving'), ['127.0.0.3']);
  });
});

test('a name that no longer exists loses its address', () => {
  const answers = { removed: ['127.0.0.1'] };
  return withNames(answers, async () => {
    await lookUpOrRecall('removed');
    answers.removed = [];
    assert.is(await lookUpOrRecall('removed').catch(({ code }) => code), 'ENOTFOUND');
  });
});

test('only the latest names are remembered', () => {
  const names = Array.from({ length: 5000 }, (_, index) => `name-${index}`);
  const answers = Object.fromEntries(names.map((name): [string, Answer] => [name, ['127.0.0.1']]));
  return withNames(answers, async () => {
    for (const name of names) await lookUpAll(name);
    for (const name of names) answers[name] = 'EAI_AGAIN';
    assert.equal([await recall(names[0]), await recall(names.at(-1))], [undefined, ['127.0.0.1']]);
  });
});

test.run();
