import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createAnswer, findings, warnings, withBriefs } from './answer.ts';
import { countWords } from './headline.ts';

const sentence = (word, length) => `${Array(length).fill(word).join(' ')}.`;
const conclude = (create, word, lengths, isEssential) =>
  withBriefs(create(word, ...lengths.map((length) => sentence(word, length)))).map((note) => ({
    ...note,
    isEssential,
  }));
const lengthsOf = (...conclusions) =>
  createAnswer(conclusions.flat(), [], [], String).headline.map((text) => countWords([text]));

test('only an essential second sentence shortens the first', () => {
  const first = conclude(findings, 'a', [30, 20]);
  assert.equal(lengthsOf(first, conclude(warnings, 'b', [25], false)), [30]);
  assert.equal(lengthsOf(first, conclude(warnings, 'b', [25], true)), [20, 25]);
});

test('two small cuts are preferred to a large one', () => {
  const first = conclude(warnings, 'a', [30, 24, 10]);
  assert.equal(lengthsOf(first, conclude(findings, 'b', [30, 21], true)), [24, 21]);
});

test('a headline fits if its shortest first sentence does, and no full sentence is lost', () => {
  const lengths = fc.array(fc.integer({ min: 1, max: 70 }), { minLength: 1, maxLength: 4 });
  const property = fc.property(lengths, lengths, fc.boolean(), (first, second, isEssential) => {
    const conclusions = [
      ...conclude(findings, 'a', first),
      ...conclude(warnings, 'b', second, isEssential),
    ];
    const { headline, notes } = createAnswer(conclusions, [], [], String);
    assert.ok(countWords(headline) <= Math.max(45, Math.min(...first)));
    const said = [...headline, ...notes.map(({ text }) => text)];
    assert.ok(conclusions.every(({ text }) => said.includes(text)));
  });
  fc.assert(property, { seed: 1 });
});

test.run();
