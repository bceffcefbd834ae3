/** What answers say about strategies that call the neighbor with the highest weight. */
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../analysis/report/figures.fixture.ts';
import { resolveProgramFile } from '../../../base/runtime/program-files.ts';
import { compareRows, summarizeRows } from './rows.fixture.ts';

const KARATE = fileURLToPath(resolveProgramFile('examples/karate.yaml'));
const SHARED = 'Runs that are all alike share one start';

const STARTS = {
  '--start source --redraw graph': '--redraw run',
  '--start source --source 3': '--source random',
  '--start numbers': '--start random',
  '--start numbers --redraw run': '--start random',
};
for (const [start, fix] of Object.entries(STARTS)) {
  test(`says why runs with ${start} are all alike, and ${fix} makes them vary`, async () => {
    const flags = '--algorithm default,overdue_betweenness';
    for (const answer of [summarizeRows, compareRows]) {
      const { text } = await answer(`${flags} ${start}`, KARATE);
      assert.match(text, SHARED);
      assert.match(text, `to vary the start, use ${fix}.`);
    }
    const kept = start.includes('source') ? '--start source' : '';
    assert.not.match((await summarizeRows(`${flags} ${kept} ${fix}`, KARATE)).text, 'all alike');
  });
}

test('does not blame the start if runs vary, or have their own starts', async () => {
  for (const flags of ['--algorithm overdue', '--algorithm timetable --loss 0.3'])
    assert.not.match(
      (await summarizeRows(`${flags} --start source --redraw graph`, KARATE)).text,
      SHARED,
    );
  const { text } = await summarizeRows('--nodes 2 --start source --redraw run');
  assert.match(text, 'all alike');
  assert.not.match(text, SHARED);
});

test('of rows that are both all alike, the faster leads in these runs', async () => {
  const flags = '--algorithm timetable,overdue_betweenness --start source --redraw graph';
  assert.match((await summarizeRows(flags, KARATE)).text, 'timetable is fastest in these runs');
  const { text } = await compareRows(flags, KARATE);
  assert.match(text, 'timetable is fastest in these runs');
  assert.not.match(text, 'significant');
});

test('does not say which setting matters most if the best algorithm is left out with a protocol', async () => {
  const flags = '--protocol push,push-pull --start source --redraw run --algorithm';
  assert.match(
    (await summarizeRows(`${flags} default,default_memory`, KARATE)).text,
    'matters most',
  );
  assert.not.match(
    (await summarizeRows(`${flags} default,timetable`, KARATE)).text,
    'matters most',
  );
});

const ALL_LEVELS =
  '--algorithm default,weighted_factor,community_label_propagation,overdue_reach,overdue_betweenness,timetable --start source --redraw run';

test('the alternative to timetable needs no whole graph, with or without the order', async () => {
  const { text } = await compareRows(ALL_LEVELS, KARATE);
  assert.match(
    text,
    'must know the whole graph and the order of turns; without knowledge of the whole graph, overdue_reach is fastest',
  );
});

test('a legend gives each level of knowledge its own color, and wraps on a narrow canvas', async () => {
  const { comparison } = await compareRows(ALL_LEVELS, KARATE);
  const { all } = read(comparison, 'speed-up', { isNarrow: true });
  const dots = all('tspan').filter(({ textContent }) => textContent.startsWith('•'));
  assert.is(new Set(dots.map((dot) => dot.getAttribute('fill'))).size, 5);
  assert.ok(new Set(dots.map((dot) => dot.parentNode)).size > 1);
});

test.run();
