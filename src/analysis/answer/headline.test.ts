import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createAnswer, findings, warnings, withBriefs, withPrecedence } from './answer.ts';
import { countWords } from './headline.ts';

const sentence = (word, length) => `${Array(length).fill(word).join(' ')}.`;
const conclude = (create, word, lengths, precedence = 'objection') =>
  withPrecedence(
    precedence,
    withBriefs(create(word, ...lengths.map((length) => sentence(word, length)))),
  );
const emptyBody = () => ({ tables: [], notes: [] });
const lengthsOf = (...conclusions) =>
  createAnswer(conclusions.flat(), emptyBody, String).headline.map((text) => countWords([text]));

test('only an essential second sentence shortens the first', () => {
  const first = conclude(findings, 'a', [30, 20]);
  assert.equal(lengthsOf(first, conclude(warnings, 'b', [25], 'caveat')), [30]);
  assert.equal(lengthsOf(first, conclude(warnings, 'b', [25], 'failure')), [20, 25]);
});

test('two small cuts are preferred to a large one', () => {
  const first = conclude(warnings, 'a', [30, 24, 10]);
  assert.equal(lengthsOf(first, conclude(findings, 'b', [30, 21], 'failure')), [24, 21]);
});

test('a headline fits if its shortest first sentence does, and no full sentence is lost', () => {
  const lengths = fc.array(fc.integer({ min: 1, max: 70 }), { minLength: 1, maxLength: 4 });
  const property = fc.property(
    lengths,
    lengths,
    fc.constantFrom('failure', 'caveat'),
    (first, second, precedence) => {
      const conclusions = [
        ...conclude(findings, 'a', first),
        ...conclude(warnings, 'b', second, precedence),
      ];
      const { headline, notes } = createAnswer(conclusions, emptyBody, String);
      assert.ok(countWords(headline) <= Math.max(45, Math.min(...first)));
      const said = [...headline, ...notes.map(({ text }) => text)];
      assert.ok(conclusions.every(({ text }) => said.includes(text)));
    },
  );
  fc.assert(property, { seed: 1 });
});

test('conclusions are taken by precedence, and the body is told which were used', () => {
  function listUsed(lengthOfCaveat) {
    const conclusions = [
      ...conclude(findings, 'detail', [3], 'detail'),
      ...conclude(warnings, 'caveat', [lengthOfCaveat], 'caveat'),
      ...conclude(findings, 'answer', [20], 'answer'),
    ];
    const createBody = (used) => ({ tables: used.map(({ id }) => id), notes: [] });
    return createAnswer(conclusions, createBody, String).tables;
  }
  assert.equal(listUsed(25), ['answer', 'caveat']);
  assert.equal(listUsed(26), ['answer']);
});

test.run();
