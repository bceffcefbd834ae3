import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createComparisonAnswers } from '../../../../analysis/compare/answers/comparison.ts';
import { timed } from '../../../../analysis/compare/data/sample.fixture.ts';
import { compare } from '../../../../analysis/compare/questions/comparison.ts';
import { spellFlag } from '../../../../simulator/model/notation/to-flags.ts';
import { listDotRows } from './dot-rows.ts';

const tablesOf = (samples, question = {}) =>
  createComparisonAnswers(compare(samples, question), spellFlag)[0].tables;

test('a ranking has a dot for each row, and says which row delivered less', () => {
  const samples = [timed('hasty', { time: 100, delivered: 0.6 }), timed('slow', { time: 400 })];
  const [table] = tablesOf(samples);
  const column = table.columns.findIndex(({ id }) => id === 'mean_ms');
  const rows = listDotRows([table], 'mean_ms', '');
  assert.equal(
    rows.map(({ label, value, interval, remark }) => [label, value, interval, remark]),
    [
      ['slow', table.rows[0][column].value, table.rows[0][column].interval, ''],
      ['hasty', table.rows[1][column].value, table.rows[1][column].interval, '60 % delivered'],
    ],
  );
});

test('a trend has a dot for each point, and none for the tables of details', () => {
  const samples = [0, 0.05].flatMap((loss) =>
    ['flood', 'plumtree'].map((protocol) => {
      const sample = timed(protocol, { time: 100 + 1000 * loss });
      const conditions = { ...sample.conditions, fields: { faults: `loss ${loss}` } };
      return { ...sample, conditions, settings: { ...sample.settings, loss } };
    }),
  );
  const rows = listDotRows(tablesOf(samples, { details: true }), 'mean_ms', 'loss');
  assert.equal(
    rows.map(({ label }) => label),
    ['flood · loss 0', 'plumtree · loss 0', 'flood · loss 0.05', 'plumtree · loss 0.05'],
  );
});

test.run();
