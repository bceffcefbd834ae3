import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { COMMON_OUTCOMES, OUTCOMES } from './outcomes.ts';
import { outcomesOf } from './record-of.ts';

const DOCS = new URL('../../../docs/statistics.md', import.meta.url);
const TABLE = /^\| outcome \|.*\n(\|.*\n)*/m;
const SUMMARIES = {
  mean: 'mean',
  interval: 'mean with interval',
  censored: 'mean with interval, median',
};

function markdownTable(): string {
  const head = ['outcome', 'definition', 'unit', 'better', 'over runs', 'exists with'];
  const rows = OUTCOMES.map(({ name, definition, unit, lessIsBetter, summary, existsWith }) => [
    ...[`\`${name}\``, definition, unit],
    lessIsBetter === null ? '-' : lessIsBetter ? 'less' : 'more',
    ...[SUMMARIES[summary?.kind] ?? '-', existsWith ?? 'always'],
  ]);
  const [first, ...rest] = [head, ...rows].map((cells) => `| ${cells.join(' | ')} |\n`);
  return [first, `${'|---'.repeat(head.length)}|\n`, ...rest].join('');
}

test('docs/statistics.md has the table of outcomes; npm run generate writes it', () => {
  if (process.argv.includes('--update')) {
    writeFileSync(DOCS, readFileSync(DOCS, 'utf8').replace(TABLE, markdownTable));
  }
  assert.is(TABLE.exec(readFileSync(DOCS, 'utf8'))?.[0], markdownTable());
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
    const found = outcomesOf({ schedule: 'ascending', aggregate: 'minimum', ...settings });
    const names = found.slice(COMMON_OUTCOMES.length).map(({ name }) => name);
    assert.is(names.join(' '), expected, JSON.stringify(settings));
  }
});

test.run();
