import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { KARATE } from '../command.fixture.ts';
import { compareRows, summarizeRows } from './rows.fixture.ts';

test('an answer names the favored side wherever factor matters', async () => {
  for (const [flags, side] of [
    ['--algorithm default,weighted_factor --factor 3', 'inside'],
    ['--algorithm default,betweenness_weighted_memory', 'inside'],
    ['--algorithm default,weighted_factor --favor outside', 'outside'],
    ['--algorithm default,weighted_factor --factor 1', undefined],
    ['--algorithm default,betweenness_weighted --weighting-param-a 0', undefined],
  ]) {
    for (const answer of [summarizeRows, compareRows]) {
      const { text } = await answer(`${flags} --repetitions 5`, KARATE);
      assert.is(/favor (\w+)/.exec(text)?.[1], side, text);
    }
  }
});

test('--by shows each combination once, with only the parameters that it has', async () => {
  const sweep =
    '--algorithm default,default_memory,weighted_factor,weighted_factor_memory --factor 2..7 --prior-partner-factor 0.1,0.5 --fan-out 1,2 --repetitions 2';
  for (const by of ['fan-out', 'factor']) {
    const { text: csv } = await compareRows(`${sweep} --by ${by} --format csv`, KARATE);
    assert.is(csv.trimEnd().split('\n').length - 1, 2 * (1 + 2 + 6 + 12), by);
    const { text } = await compareRows(`${sweep} --by ${by}`, KARATE);
    const rows = text.split('\n').filter((line) => / default {2}|^default {2}/.test(line));
    assert.is(rows.length, by === 'factor' ? 2 : 1, text);
    for (const row of rows) assert.is(row.match(/(^| )-( |$)/g)?.length, 2, text);
  }
});

test('max_ms is defined as a mean over items, beside the longest delivery', async () => {
  const flags = '--nodes 10 --protocol flood --pause 1@30s-35s --repetitions 1';
  const { text } = await compareRows(`${flags} --outcome max_ms --explain`);
  assert.match(text, /max_ms: mean over items .* delivery_max_ms is the longest time/s);
});

test.run();
