import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { csvRecords } from '../../../../simulator/results/csv-records.ts';
import { csv, fileName } from './download.ts';

test('quotes fields if necessary', () => {
  const text = csv([
    ['round', 'a "b", c', 'x\ny'],
    [0, 1.5, null],
    [1, true, ''],
  ]);
  assert.is(text, 'round,"a ""b"", c","x\ny"\n0,1.5,\n1,true,\n');
});

test('escapes formulas, but not numbers', () => {
  assert.is(
    csv([['=HYPERLINK("x")', '@a', '+a1', '-b', -1, '-1', '+1e3']]),
    `"'=HYPERLINK(""x"")",'@a,'+a1,'-b,-1,-1,+1e3\n`,
  );
});

test('a CSV parser returns the same fields', () => {
  const field = fc.string().filter((text) => !/^[=+\-@\t\r]/.test(text));
  fc.assert(
    fc.property(fc.array(fc.array(field, { minLength: 1, maxLength: 4 })), (records) => {
      assert.equal([...csvRecords(csv(records))], records);
    }),
    { seed: 1 },
  );
});

test('the files of a long title keep their own ends', () => {
  const title = `compare-${'Community probabilities with complex memory-'.repeat(4)}`;
  for (const end of ['runs', 'rounds', 'ranking', 'run-1-holding']) {
    const name = fileName(title + end);
    assert.match(name, /^compare-[\w-]{1,72}$/);
    assert.ok(name.endsWith(`-${end}`), name);
    assert.is(fileName(name), name);
  }
});

test('a file name keeps letters of any script, and nothing of a path', () => {
  assert.equal(['node 東京', 'node Zürich', '../a\\b\u202e.exe', '?'].map(fileName), [
    'node-東京',
    'node-Zürich',
    'a-b-exe',
    'chart',
  ]);
});

test.run();
