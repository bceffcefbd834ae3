/** Commands whose headlines once named the wrong row, passed without a word on what the pass hides, or were too long. */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { judgeComparison } from '../../../analysis/compare/questions/comparison.ts';
import { filesBelow, gossip, inFolder, KARATE } from '../command.fixture.ts';
import { compareRows, summarizeRows } from './rows.fixture.ts';

const DATA = fileURLToPath(new URL('../../../../testing/data', import.meta.url));
const [HARBOR, ISLANDS, MARKET, ORCHARD] = ['harbor', 'islands', 'market', 'orchard'].map((name) =>
  join(DATA, 'headlines', `${name}.txt`),
);
const REDRAWN = '--redraw run --seed 2';
const SWIM = '--nodes 8 --protocol swim --latency 1ms';

/** Returns the headline of a printed answer, which must be within the limit. */
function readHeadline(text) {
  const [headline] = text.split('\n\n');
  assert.ok(headline.split(/\s+/).length <= 45 && headline.split('\n').length <= 2, headline);
  return headline;
}

async function ask(flags, ...paths) {
  const { comparison, text } = await compareRows(flags, ...paths);
  return { text, headline: readHeadline(text), verdict: judgeComparison(comparison) };
}

const SPLIT = `--connect none --start source ${REDRAWN} --repetitions 50`;

test('a limit on rounds is undecided on a disconnected graph, until one on the reach accepts that', async () => {
  const { verdict, headline } = await ask(`${SPLIT} --require rounds<=10`, ISLANDS);
  assert.is(verdict, 'undecided');
  assert.match(headline, 'only 51.8 % of all nodes');
  const accepted = await ask(`${SPLIT} --require rounds<=10 --require reached>=0.3`, ISLANDS);
  assert.is(accepted.verdict, 'meets');
  const unmet = await ask(`${SPLIT} --until coverage=0.8 --require rounds<=30`, ISLANDS);
  assert.is(unmet.verdict, 'undecided');
});

test('older results on a disconnected graph do not pass either, and say how to get their reach', async () => {
  const stored = join(DATA, 'results/format-2/unmeasured-reach');
  const limited = await gossip('compare', stored, '--require', 'rounds<=10', '--exit-code');
  assert.is(limited.code, 3);
  assert.match(limited.stdout, 'runs did not reach all nodes');
  assert.match((await gossip('compare', stored, '--outcome', 'reached')).stderr, 'stored before');
});

test('the reach on a disconnected graph moves no column of runs.csv, an export or a ranking', async () => {
  async function readHeaders(group) {
    const results = join(DATA, `results/format-2/${group}-reach`);
    const [, stored] = Object.entries(filesBelow(results)).find(([path]) =>
      path.endsWith('runs.csv'),
    );
    const printed = [];
    for (const command of ['results', 'compare'])
      printed.push((await gossip(command, results, '--format', 'csv')).stdout);
    return [stored, ...printed].map((table) => table.split('\n')[0]);
  }
  const [stored, ...printed] = await readHeaders('unmeasured');
  assert.equal(await readHeaders('measured'), [`${stored},reached`, ...printed]);
});

test('the reach is read back from the last column of runs.csv', async () => {
  const results = join(DATA, 'results/format-2/measured-reach');
  const [, table] = Object.entries(filesBelow(results)).find(([path]) => path.endsWith('runs.csv'));
  const stored = Array.from(table.matchAll(/,([\d.]+)$/gm), ([, cell]) => Number(cell));
  const exported = JSON.parse((await gossip('results', results, '--format', 'json')).stdout);
  assert.ok(stored.length > 0 && stored.every((share) => share < 1));
  assert.equal(
    exported.map(({ reached }) => reached),
    stored,
  );
  assert.is((await gossip('compare', results, '--outcome', 'reached')).code, 0);
});

test('a ranking on a disconnected graph says so', async () => {
  const { headline } = await ask(`${SPLIT} --algorithm default,default_complex_memory`, ISLANDS);
  assert.match(headline, /fastest.*\nNo run reaches all nodes, because the graph is disconnected/);
});

for (const flags of [
  '--protocol cascade --beta 0.05,0.5,0.9',
  '--start source --interest blind,coin,1',
]) {
  test(`a pass with ${flags} begins with the reach`, async () => {
    const { verdict, headline } = await ask(
      `${flags} ${REDRAWN} --repetitions 100 --require rounds<=10`,
      MARKET,
    );
    assert.is(verdict, 'meets');
    assert.match(
      headline,
      /^With 95 % confidence, .*, which reaches \d+(\.\d)? % of the nodes, meets/,
    );
  });
}

test('the baseline has the name of its row, and a coverage that was asked for is no shortfall', async () => {
  const flags = `--protocol si --beta 0.1,0.5 ${REDRAWN}`;
  assert.match(
    (await ask(flags, MARKET)).headline,
    /beta 0\.5 is fastest.* as fast as beta 0\.1\.$/,
  );
  const { text } = await ask(`${flags} --until coverage=0.8`, MARKET);
  assert.not.match(text, /ended before|share of nodes reached/);
});

test('a pass on a mean counts the runs beyond the limit, unless the mean was asked for', async () => {
  const flags = `--protocol sir --beta 0.2 --gamma 0.6 ${REDRAWN} --repetitions 300 --require`;
  const { verdict, headline } = await ask(`${flags} peak<=8`, MARKET);
  assert.is(verdict, 'meets');
  assert.match(headline, '45 of 300 runs exceed it (see peak:p95)');
  for (const limit of ['peak:mean<=8', 'peak<=20'])
    assert.not.match((await ask(`${flags} ${limit}`, MARKET)).headline, 'exceed');
  assert.match(
    (await ask(`${flags} final_size>=5`, MARKET)).headline,
    /\d+ of 300 runs miss it \(see final_size:p5\)/,
  );
});

test('a pass on the mean of rollouts counts those beyond the limit', async () => {
  const { verdict, headline } = await ask(
    `${SWIM} --preset memberlist --loss 0.02 --rolling-restart all@10s:batch=2:down=45s:wait=60s:leave=true --require longest_exclusion_ms<=10s --repetitions 300`,
  );
  assert.is(verdict, 'meets');
  assert.match(headline, '29 of 300 runs exceed it');
});

test('two groups of outbreaks are named by what tells their row apart', async () => {
  const flags = `--protocol sir --beta 0.3 --gamma 0.3 --loss 0,0.4 ${REDRAWN} --repetitions 100`;
  assert.match((await ask(flags, MARKET)).headline, 'cases: without loss, 80 % of the runs');
});

test('a value that was still growing can meet a lower limit, but not fail it', async () => {
  const flags = `--protocol sir --beta 0.4 --gamma 0.02 ${REDRAWN} --repetitions 50 --max-rounds`;
  assert.is((await ask(`${flags} 30 --require final_size>=20`, MARKET)).verdict, 'meets');
  for (const limit of ['final_size>=20', 'final_size:median>=20'])
    assert.is((await ask(`${flags} 2 --require ${limit}`, MARKET)).verdict, 'undecided');
});

test('costs that were still growing choose nothing, and such runs miss no lower limit', async () => {
  const flags = `--protocol sir ${REDRAWN} --require final_size>=`;
  const unordered = await ask(`${flags}2 --beta 0.3 --gamma 0.01,0.9 --max-rounds 15`, MARKET);
  assert.match(unordered.headline, 'nothing is chosen');
  const early = await ask(`${flags}5 --beta 0.1 --gamma 0.02 --max-rounds 8`, MARKET);
  assert.match(early.headline, 'meets final_size>=5, at an unknown cost.');
});

test('a pass with every remark still fits', async () => {
  const { headline } = await ask(
    '--protocol sir --beta 0.12,0.15 --gamma 0.5,0.6 --loss 0,0.1 --redraw graph --seed 2,3 --repetitions 60 --require peak<=10 --require rounds<=9',
    MARKET,
    HARBOR,
  );
  assert.match(headline, /reaches .* of the nodes.* only on average.* one random start/);
});

test('the final size can be minimized', async () => {
  const flags = `--protocol sir --beta 0.2,0.4 --gamma 0.5 ${REDRAWN} --minimize final_size`;
  assert.match((await ask(flags, MARKET)).headline, 'beta 0.2 has the lowest mean final size');
});

test('rows whose reach differs only by chance are ranked alike', async () => {
  const { text } = await ask(
    '--algorithm default,default_complex_memory,betweenness_weighted --favor inside --crash 0.1@2 --redraw run --repetitions 100',
    ORCHARD,
  );
  assert.match(text, /^On orchard, betweenness_weighted and default_complex_memory may each be/);
  assert.not.match(text, 'No conclusion');
});

test('an exclusion that was still growing cannot win, but can lose', async () => {
  const flags = `${SWIM} --partition 0.5@10s-100s --repetitions 10 --minimize longest_exclusion_ms`;
  const { headline, text } = await ask(`${flags} --preset memberlist,mimir`);
  assert.match(headline, /still growing.*\nNothing is chosen/);
  assert.match(text, /memberlist +≥144 s.*\nmimir +≥423 s/);
  const healed = await ask(`${flags} --preset mimir --parameter rejoin_interval=0s,20s`);
  assert.match(healed.headline, /^Without requirements, rejoin interval 20s has the lowest mean/);
  assert.match(healed.text, /0ms +≥/);
});

test('a catch-up that another stop interrupts is undecided', async () => {
  const { verdict, headline } = await ask(
    '--nodes 10 --protocol gossipsub --restart name=3@10s-22s --restart name=3@25s-28s --duration 3min --items 20 --repetitions 20 --require catch_up_ms<=60s',
  );
  assert.is(verdict, 'undecided');
  assert.match(headline, 'stopped again');
  const lasting = await ask(
    '--nodes 10 --protocol gossipsub --restart 5@10s-50s --crash 1@100s --duration 5min --items 20 --repetitions 10 --require catch_up_ms<=60s',
  );
  assert.is(lasting.verdict, 'fails');
});

const ROLLOUTS =
  '--rolling-restart all@10s:batch=4:down=5s:wait=10s,all@10s:batch=4:down=40s:wait=10s';

test('a value that both presets share names neither', async () => {
  const { headline } = await ask(
    `${SWIM} --preset memberlist,consul-lan --repetitions 10 ${ROLLOUTS}`,
  );
  assert.match(headline, 'but 100 % with rolling restart down 40s.');
});

test('a check that passes after lost state leads with the loss', () =>
  inFolder({}, async (folder) => {
    const flags = `--nodes 6 --protocol swim --preset mimir --latency 1ms --seed 1 --items 40 --item-interval 1s --rolling-restart all@25s:batch=100% --repetitions 5 --check delivery --results`;
    const { code, stdout } = await gossip('run', ...flags.split(' '), folder);
    assert.is(code, 0);
    assert.match(stdout, /^650 of 875 deliveries are lost.*\nFor the others, "delivery" holds/);
  }));

test('one random start is said of the group that has it', () =>
  inFolder({}, async (folder) => {
    for (const flags of [
      '--algorithm default,default_complex_memory',
      '--protocol sir --beta 0.2,0.8 --gamma 0.5 --redraw graph',
    ])
      await gossip('run', HARBOR, ...flags.split(' '), '--seed', '1', '--results', folder);
    const [first, second] = readHeadline((await gossip('compare', folder)).stdout).split('\n');
    assert.match(first, /sir .*one random start/);
    assert.match(second, /default_complex_memory(?!.*one random start)/);
  }));

test('a large sweep has a short headline, and no sentence names a default duration', async () => {
  const { text } = await ask(
    `--nodes 8,16 --protocol swim --preset memberlist,mimir --latency 1ms --items 10 --loss 0,0.1 --repetitions 5 ${ROLLOUTS}`,
  );
  assert.not.match(text, /(with|and|of) duration/);
  const all = await summarizeRows('--algorithm all', KARATE);
  assert.match(readHeadline(all.text), 'other rows may each be the fastest');
});

test('a pass on items that were all published within the limit is about a burst', async () => {
  const flags =
    '--nodes 12 --protocol swim --parameter broadcasts=true --item-size 200B --latency 1ms --require delivery_p99_ms<=3s --item-interval';
  assert.match((await ask(`${flags} 28ms`)).headline, 'only for a burst of 532 ms (raise --items)');
  assert.match((await ask(`${flags} 1s`)).headline, /meets delivery_p99_ms<=3000\.$/);
});

test('a row that is never behind leaves room for what its rival costs', async () => {
  const { headline } = await ask(
    '--nodes 12,24 --protocol swim,scuttlebutt --latency 1ms --crash 1@10s --repetitions 5 --seed 28',
  );
  assert.equal(headline.split('\n'), [
    'At both sizes, no row has a significantly lower mean time until all know of a crash than swim: 5.89 s to 7.52 s.',
    'Nodes send 21 to 30 times as many bytes with scuttlebutt as with swim.',
  ]);
});

test('a row is named with the parameters that differ from their defaults', async () => {
  const rows = `--algorithm default,default_complex_memory ${REDRAWN} --repetitions 100`;
  const tuned = 'default_complex_memory (memory factor 0.001)';
  const ranking = await compareRows(`${rows} --prior-partner-factor 0.001`, KARATE);
  assert.match(readHeadline(ranking.text), `${tuned} is fastest`);
  assert.not.match(ranking.text, '; memory factor');
  const choice = await ask(`${rows} --prior-partner-factor 0.001 --minimize rounds`, KARATE);
  assert.match(choice.headline, `${tuned} has the lowest`);
  const untuned = await ask(`${rows} --prior-partner-factor 0.5`, KARATE);
  assert.not.match(untuned.text, 'memory (memory factor');
  const shared = await ask(
    `--algorithm default_memory,default_complex_memory --prior-partner-factor 0.001 ${REDRAWN}`,
    KARATE,
  );
  assert.not.match(shared.text, 'memory (memory factor');
});

test.run();
