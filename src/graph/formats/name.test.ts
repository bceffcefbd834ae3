import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { nameFromFile, nameProblem } from './name.ts';

test('accepts only DNS-1123 subdomains', () => {
  for (const name of ['a', '0', 'holme-n1000-e1.0237-t0.3226-1', 'x'.repeat(253)]) {
    assert.is(nameProblem(name), null, name);
  }
  for (const name of [
    '',
    '.',
    '..',
    'a.',
    '-a',
    'a-',
    'a-.b',
    'A',
    'a_b',
    'a\n',
    'ä',
    'a b',
    'a/b',
  ]) {
    assert.type(nameProblem(name), 'string', name);
  }
});

test("derives a graph's name from its file", () => {
  assert.is(nameFromFile('/data/p2p-Gnutella08.txt.gz'), 'p2p-gnutella08');
  assert.is(nameFromFile('My Graph_1.0.csv'), 'my-graph-1.0');
  assert.is(nameFromFile('_a_._b_.txt'), 'a.b');
  assert.throws(() => nameFromFile('x/___.txt'), /x\/___\.txt: .*rename the file/);
});

test('derives a valid name from any file, or rejects it', () => {
  fc.assert(
    fc.property(fc.string({ unit: fc.constantFrom(...'aZ9.-_ ä') }), (stem) => {
      let name = 'x';
      try {
        name = nameFromFile(`${stem}.txt`);
      } catch {}
      assert.is(nameProblem(name), null);
    }),
    { seed: 1 },
  );
});

test.run();
