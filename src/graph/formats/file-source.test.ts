import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { alikeWarning } from './label.ts';

test('warns about different labels that look the same', () => {
  const pairs = [
    ['2', '2.0'],
    ['007', '7'],
    ['01', '001'],
    ['bob\u00a0', 'bob'],
    ['Zürich', 'Zu\u0308rich'],
    ['\u200bann', 'ann'],
  ];
  for (const pair of pairs) {
    for (const labels of [pair, pair.toReversed()]) {
      const [warning, ...others] = alikeWarning('g.csv', ['x', ...labels, 'y']);
      assert.match(warning, /^g\.csv: ".*" and ".*" are read as two nodes\. If they are the same/);
      assert.equal(others, []);
    }
  }
});

test('warns about a label that is a list of other labels', () => {
  for (const list of ['ann,bob', 'ann; bob', 'bob|ann|x']) {
    const [warning] = alikeWarning('g.csv', ['x', 'ann', list, 'bob']);
    assert.match(warning, /^g\.csv: ".*" is read as one node\. If it is a list of nodes, write/);
  }
  assert.equal(alikeWarning('g.csv', ['ann', 'Doe, Ann', 'Doe']), []);
});

test('accepts other labels without a warning', () => {
  const labels = ['007', '008', '1.0', '2.0', '1.5', '15', '0', '00x', 'é', 'e', 'a b', 'ab', '-1'];
  assert.equal(alikeWarning('g.csv', labels), []);
  assert.equal(alikeWarning('g.csv', null), []);
});

test.run();
