import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { COMMON_OUTCOMES, OUTCOMES, OUTCOMES_IN_TIME } from './outcomes.ts';
import { outcomesOf } from './record-of.ts';

const DOCS = new URL('../../../docs/concepts/statistics.md', import.meta.url);
const TABLES = { outcome: OUTCOMES, 'outcome in time': OUTCOMES_IN_TIME };
const SUMMARIES = {
  mean: 'mean',
  interval: 'mean with interval',
  rate: '[rate with interval](#rates-of-false-alarms)',
  censored: 'mean with interval, median',
};

function markdownTable(title: keyof typeof TABLES): string {
  const head = [title, 'definition', 'unit', 'better', 'over runs', 'exists with'];
  const rows = TABLES[title].map(
    ({ name, definition, unit, lessIsBetter, summary, existsWith }) => [
      ...[`\`${name}\``, definition, unit],
      lessIsBetter === null ? '-' : lessIsBetter ? 'less' : 'more',
      ...[SUMMARIES[summary?.kind] ?? '-', existsWith ?? 'always'],
    ],
  );
  const [first, ...rest] = [head, ...rows].map((cells) => `| ${cells.join(' | ')} |\n`);
  return [first, `${'|---'.repeat(head.length)}|\n`, ...rest].join('');
}

test('docs/concepts/statistics.md has the tables of outcomes; npm run generate writes them', () => {
  for (const title of Object.keys(TABLES)) {
    const table = new RegExp(`^\\| ${title} \\|.*\\n(\\|.*\\n)*`, 'm');
    if (process.argv.includes('--update')) {
      writeFileSync(
        DOCS,
        readFileSync(DOCS, 'utf8').replace(table, () => markdownTable(title)),
      );
    }
    assert.is(table.exec(readFileSync(DOCS, 'utf8'))?.[0], markdownTable(title));
  }
});

test('no outcome is added to all simulations, since stored results would lack its column', () => {
  assert.is(
    COMMON_OUTCOMES.map(({ name }) => name).join(' '),
    'num_rounds exchanges useful t50 t90 t99 max_load',
  );
  for (const { name, exists, existsWith } of OUTCOMES) assert.is(!exists, !existsWith, name);
});

test('the settings of a simulation decide which other outcomes it has', () => {
  const faults = { loss: 0.1 };
  const cases = [
    [{}, ''],
    [{ protocol: 'push-pull' }, 'messages'],
    [{ fanOut: 2 }, 'messages'],
    [{ interest: { k: 2 } }, 'messages residue traffic t_last'],
    [{ schedule: 'asynchronous' }, 'time50 time90 time99 time100'],
    [{ schedule: 'asynchronous', aggregate: 'mean' }, ''],
    [{ until: { coverage: 0.5 } }, 'reached'],
    [{ until: { quiet: 3 } }, ''],
    [{ faults }, 'messages lost reached'],
    [{ faults, aggregate: 'mean' }, 'messages lost reached sum_up sum_down sum_missing'],
    [{ faults, aggregate: 'mean', protocol: 'custom' }, 'messages lost reached'],
  ];
  for (const [settings, expected] of cases) {
    const found = outcomesOf({
      spec: { schedule: 'ascending', aggregate: 'minimum', ...settings },
    });
    const names = found.slice(COMMON_OUTCOMES.length).map(({ name }) => name);
    assert.is(names.join(' '), expected, JSON.stringify(settings));
  }
});

test.run();
