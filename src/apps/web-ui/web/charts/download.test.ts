import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { csvRecords } from '../../../../simulator/results/csv-records.ts';
import { csv } from './download.ts';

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

test.run();
