import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, gossip, inFolder, KARATE } from '../command.fixture.ts';

const STORED = fileURLToPath(new URL('../../../../testing/data/results', import.meta.url));
const mean = (values) => values.reduce((sum, value) => sum + value, 0) / values.length;

/** Runs 60 repetitions, and returns the rows of runs.csv and the answer. */
function simulate(line: string, graph = [KARATE]) {
  return inFolder({}, async (folder) => {
    const flags = [...graph, ...line.split(' '), '--repetitions', '60', '--seed', '1'];
    const { code, stdout, stderr } = await gossip('run', ...flags, '--results', folder);
    assert.is(code, 0, stderr);
    const table = filesBelow(folder)[`${readdirSync(folder)[0]}/runs.csv`];
    const [names, ...lines] = table.split('\n').map((cells) => cells.split(','));
    const rows = lines
      .filter((cells) => cells.length > 1)
      .map((cells) => Object.fromEntries(names.map((name, at) => [name, cells[at]])));
    return { rows, stdout };
  });
}

const RUMOR = '--start source --history none';

for (const flags of [
  '--source 0 --crash 0.3@1',
  '--source 0 --crash 0.3@1 --running-for 5',
  '--source max-degree --pause 0.3@1-20',
  '--source name=0+33 --crash 0.6@1',
  '--crash 0.3@1',
  '--crash 0.3@1 --redraw graph',
  '--source 0 --crash 0.3@1 --protocol sir --beta 1 --gamma 0.5',
]) {
  test(`${flags} never takes down the source`, async () => {
    const { rows } = await simulate(`${RUMOR} ${flags}`);
    // The nodes that are up agree on 1 only if none of them has the rumor.
    assert.equal(
      rows.filter(({ value }) => value === '1'),
      [],
    );
  });
}

for (const flags of [
  '--protocol flood --items 1 --crash 0.4@0s',
  '--protocol flood --items 1 --join 0.4@5s',
  '--protocol push-pull --period 100ms --crash 0.4@0s',
]) {
  test(`${flags} never takes down a named source`, async () => {
    const { rows } = await simulate(`--nodes 10 --source 3 ${flags}`, []);
    assert.ok(rows.every(({ mean_ms }) => Number(mean_ms) > 0));
  });
}

test('hosts spare the same source', async () => {
  const flags = `--nodes 6 ${RUMOR} --source 0 --crash 0.5@1`;
  const { rows } = await simulate(`${flags} --on processes --nodes-per-host 3`, []);
  assert.ok(rows.every(({ value }) => value === '0'));
  assert.equal(rows, (await simulate(flags, [])).rows);
});

// The only neighbor of node 11 is node 0.
for (const [fate, crash] of [
  ['is cut off', '0.3@1'],
  ['dies', '0.3@2 --loss 0.5'],
]) {
  test(`a run whose source ${fate} does not lower the mean rounds`, async () => {
    const { rows, stdout } = await simulate(`${RUMOR} --source 11 --crash ${crash}`);
    const spread = rows.filter(({ reached }) => reached > 0.15);
    const rounds = mean(spread.map(({ num_rounds }) => Number(num_rounds)));
    assert.match(stdout, `default takes ${rounds.toFixed(2)} `);
    assert.match(stdout, `not counting ${60 - spread.length} of 60 runs in which the rumor could`);
  });
}

// Without node 0, node 16 reaches at most four others.
for (const protocol of ['flood', 'push-pull --period 100ms']) {
  test(`a run whose source is cut off does not lower the mean time of ${protocol}`, async () => {
    const { rows, stdout } = await simulate(`--protocol ${protocol} --source 16 --crash 0.3@0s`);
    const spread = rows.filter(({ delivered }) => delivered >= 0.5);
    const time = mean(spread.map(({ mean_ms }) => Number(mean_ms)));
    assert.match(stdout, `in a mean time of ${Math.round(time)} `);
    assert.match(stdout, `leave out ${60 - spread.length} of 60 runs`);
  });
}

test('a verdict on a mean time says which runs it leaves out', () =>
  inFolder({}, async (folder) => {
    const flags = '--protocol flood --source 16 --crash 0.3@0s --seed 2 --require mean_ms<=200';
    const more = ['--explain', '--results', folder];
    const { stdout } = await gossip('compare', KARATE, ...flags.split(' '), ...more);
    assert.match(stdout, 'leave out 7 of 30 runs');
    assert.match(stdout, 'Each value is from 23 to 30 runs');
  }));

test('a source that is always down has no time, meets no limit, and starts no search', () =>
  inFolder({}, async (folder) => {
    const flags = '--start source --source 0 --crash name=0@1 --seed 1'.split(' ');
    const ask = (command, ...more) =>
      gossip(command, KARATE, ...flags, '--results', folder, ...more);
    const compare = (...more) => ask('compare', '--algorithm', 'default', ...more);
    assert.match((await compare()).stdout, 'the rumor could not spread in any run');
    assert.is((await compare('--require', 'rounds<=5')).code, 1);
    assert.match((await ask('best')).stderr, 'could not spread in any of 64 runs');
  }));

test('neither the trials nor the table of a search count runs that cannot spread', () =>
  inFolder({}, async (folder) => {
    const flags = '--source 11 --crash 0.3@1 --effort 0.0001 --seed 1 --format json'.split(' ');
    const { stdout } = await gossip('best', KARATE, ...flags, '--results', folder);
    const { candidates, finalists } = JSON.parse(stdout);
    // Runs that cannot spread end after one round. With them, these are 2.3 and 3.5.
    assert.ok(finalists.every(({ rounds }) => rounds > 3));
    assert.ok(candidates[0].meanRounds > 5);
  }));

test('rows with and without nodes that are down differ in nothing but the fault', () =>
  inFolder({}, async (folder) => {
    const flags = `${RUMOR} --source 0 --pause 0,3@1-4 --until all --seed 1`.split(' ');
    for (const command of ['run', 'compare']) {
      const { stdout } = await gossip(command, KARATE, ...flags, '--results', folder);
      assert.match(stdout, 'pause');
      assert.not.match(stdout, /\brules\b/);
    }
  }));

test('results whose source could be down are outdated, and a new command does not take them', () =>
  inFolder({}, async (folder) => {
    const stored = (group) => join(STORED, 'format-2', `${group}-named`);
    assert.match((await gossip('results', stored('sources-down'))).stderr, 'include its source');
    const flags = '--start source --crash 0.4@1 --repetitions 12 --history none --seed 7';
    const graph = join(STORED, 'inputs/friends.txt');
    await gossip('run', graph, ...flags.split(' '), '--source', 'max-degree', '--results', folder);
    assert.equal(readdirSync(folder), readdirSync(stored('sources-up')));
    assert.not.equal(readdirSync(folder), readdirSync(stored('sources-down')));
  }));

test.run();
