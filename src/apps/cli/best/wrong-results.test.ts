/** Searches whose answers once hid a wrong result, lost the true winner, or gave advice that did not work. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createBestAnswer } from '../../../analysis/best/answer.ts';
import { spellOption } from '../../../base/errors/index.ts';
import { readGraph } from '../../library/index.ts';
import { runPlans } from '../../library/run-plans.ts';
import { planCall } from '../../library/simulate-with.ts';
import { gossip, inFolder, KARATE } from '../command.fixture.ts';

/** The seeds were chosen for a cold start. */
const COLD = '--schedule ascending';
const QUICK = `${COLD} --effort 0.05`;

/** Runs a command in which the names of the graphs in testing/data/best stand for their paths. */
function run(line, results) {
  const args = line.split(' ').map((word) => word.replace(/^\w+\.txt$/, 'testing/data/best/$&'));
  return gossip(...args, '--results', results);
}

const outputOf = (line) => inFolder({}, (results) => run(line, results));

async function answerOf(line) {
  const { code, stdout, stderr } = await outputOf(`best ${line} --format json`);
  assert.is(code, 0, stderr);
  return JSON.parse(stdout);
}

for (const [line, sentence] of [
  ['er.txt --seed 2 --aggregate mean --loss 0.2', /share of nodes that end with the right mean/],
  ['er.txt --seed 2 --aggregate mean --churn 0.1:50/2', /the right mean/],
  ['ba.txt --seed 6 --crash 0.9@1 --start source', /share of nodes reached is 3\.4 %/],
]) {
  test(`the headline of compare reaches that of best: ${line}`, () =>
    inFolder({}, async (results) => {
      const { stdout } = await run(`best ${line} ${QUICK} --format json`, results);
      const { headline, tables, best } = JSON.parse(stdout);
      assert.match(headline[1], sentence);
      assert.ok(best.reached < 0.9);
      assert.ok(tables[0].columns.some(({ id }) => id === 'reached'));
      assert.match((await gossip('compare', results)).stdout.split('\n\n')[0], headline[1]);
    }));
}

for (const [rival, line, sentence] of [
  ['unfinished runs', 'er.txt --seed 2 --aggregate mean --churn 0.2:30/3', /the right mean/],
  [
    'unfinished runs',
    'er.txt --seed 1 --protocol push --aggregate mean --max-rounds 100',
    /can differ greatly/,
  ],
  [
    'an objection',
    'cave.txt --seed 1 --protocol push-sum --aggregate mean --loss 0.1',
    /the share .* right mean/i,
  ],
  ['long names', 'ba.txt --seed 3 --protocol pull --crash 0.1@2', /share of nodes reached/],
]) {
  test(`the winner's wrong result is in the headline despite ${rival}: ${line}`, async () => {
    assert.match((await answerOf(`${line} ${QUICK}`)).headline[1], sentence);
  });
}

test('an objection to default leaves the winner, without a speed-up', async () => {
  const { headline, best } = await answerOf(`ba.txt --seed 3 --crash 0.6@2 ${QUICK}`);
  assert.match(headline[0], `${best.algorithm} is `);
  assert.equal([best.won.includes('best'), best.speedUp], [true, null]);
});

test('a row does not become the pick because unfinished runs spare it an objection', async () => {
  const { headline, best } = await answerOf(
    `er.txt --seed 2 --aggregate mean --loss 0.2 --max-rounds 30 ${QUICK}`,
  );
  assert.match(headline[0], 'do not show which algorithm is fastest');
  assert.equal([best.algorithm, best.unfinished], ['overdue', 0]);
});

test('a single row says whom it missed', async () => {
  const { headline, finalists } = await answerOf(
    `--nodes 2 --seed 1 --aggregate mean --loss 0.3 ${QUICK}`,
  );
  assert.is(finalists.length, 1);
  assert.match(headline[1], /% of all nodes end with/);
});

test('an objection to a row that lost takes only that row out', async () => {
  const { headline, best, bestOriginal, notes } = await answerOf(
    `er.txt --seed 6 --protocol flow-updating --aggregate mean --loss 0.3 --effort 0.2 ${COLD}`,
  );
  assert.equal([best.algorithm, best.speedUp.ratio.toFixed(2)], ['overdue', '1.37']);
  assert.match(headline[0], 'overdue is fastest');
  assert.match(
    headline[1],
    /^No conclusion for weighted_factor_complex_memory \(.*\): only 74\.9 %/,
  );
  assert.is(bestOriginal.algorithm, 'default');
  assert.not.match(notes.map(({ text }) => text).join(), "Of the original's");
});

test('of rows that tie, the one that needs less knowledge is picked over the winner of the trials', async () => {
  const graph = await readGraph(readFileSync(KARATE), 'karate.yaml');
  const algorithm = ['default', 'overdue_reach', 'overdue_betweenness'];
  const runs = { algorithm, start: 'source', repetitions: 10, seed: 3 };
  const { completed } = await runPlans(await planCall(graph, runs), {});
  const finalists = algorithm.map((name) => ({
    algorithm: name,
    parameters: {},
    won: name === 'overdue_betweenness' ? ['best'] : [],
  }));
  const unresolved = { best: 0, bestKnowingNothing: 0, bestOriginal: 0 };
  const search = { finalists, unresolved, repetitions: 10, candidates: [], lowerBound: null };
  const { headline, best } = createBestAnswer(search, completed, spellOption);
  assert.is(best.algorithm, 'overdue_reach');
  assert.match(headline[0], 'the pick is overdue_reach, which ties with overdue_betweenness');
});

test('new runs that refute the pick of the race overrule it', async () => {
  const graph = await readGraph(readFileSync(KARATE), 'karate.yaml');
  const algorithm = ['default', 'default_memory', 'overdue'];
  const runs = { algorithm, start: 'random', redraw: 'run', repetitions: 200, seed: 1 };
  const { completed } = await runPlans(await planCall(graph, runs), {});
  const finalists = algorithm.map((name) => ({
    algorithm: name,
    parameters: {},
    won: name === 'default_memory' ? ['best', 'bestKnowingNothing', 'bestOriginal'] : [],
  }));
  const unresolved = { best: 0, bestKnowingNothing: 0, bestOriginal: 0 };
  const search = { finalists, unresolved, repetitions: 200, candidates: [], lowerBound: null };
  const { best, bestOriginal } = createBestAnswer(search, completed, spellOption);
  assert.equal([best.algorithm, bestOriginal.algorithm], ['overdue', 'default_memory']);
});

test('a finalist that has the default of favor names its side', async () => {
  const graph = await readGraph(readFileSync(KARATE), 'karate.yaml');
  const algorithm = ['default', 'weighted_factor'];
  const plans = await planCall(graph, { algorithm, repetitions: 5, seed: 1 });
  const { completed } = await runPlans(plans, {});
  const finalists = algorithm.map((name) => ({ algorithm: name, parameters: {}, won: [] }));
  const unresolved = { best: 0, bestKnowingNothing: 0, bestOriginal: 0 };
  const search = { finalists, unresolved, repetitions: 5, candidates: [], lowerBound: null };
  const [{ rows }] = createBestAnswer(search, completed, spellOption).tables;
  assert.match(rows.map(([{ text }]) => text).join(), /weighted_factor .*favor.*inside/);
});

test('one long trial does not end the race of a candidate', async () => {
  const { candidates } = await answerOf(`ba.txt --seed 6 --churn 0.5:5/5 --start source ${COLD}`);
  const { runs, unfinished } = candidates.find(({ algorithm }) => algorithm === 'overdue_reach');
  // That trial is among its first 16.
  assert.ok(unfinished === 1 && runs > 16, `${unfinished} of ${runs}`);
});

test('on a disconnected graph, it advises neither more rounds nor trust in the trials', async () => {
  const { stdout } = await outputOf(`best disc.txt --seed 2 --max-rounds 50 ${QUICK}`);
  assert.match(stdout, 'the graph has 2 components, so use --connect largest');
  assert.not.match(stdout, /raise --max-rounds|found none/);
});

for (const line of [
  'ba.txt --protocol push --start source',
  'ba.txt --crash 1@50',
  'er.txt --protocol flow-updating --aggregate mean --loss 0.3',
  '--nodes 20000',
]) {
  test(`advises only its own flags: ${line}`, async () => {
    const { stdout, stderr } = await outputOf(`best ${line} --seed 6 ${QUICK}`);
    // The table and the commands name the parameters of the rows.
    const [headline, , notes = ''] = stdout.split('\n\n');
    const advice = [stderr, headline, notes.split('Repeat it')[0]].join('\n');
    const { stdout: help } = await gossip('best', '--help');
    for (const flag of advice.match(/--[a-z-]+/g) ?? []) assert.match(help, `  ${flag} `, advice);
  });
}

test("every command says that a result holds for this seed's timetable", async () => {
  const runs = 'cave.txt --start random --redraw run --repetitions 20 --seed 2 --history none';
  for (const line of [
    `run ${runs} --algorithm timetable`,
    `run ${runs} --algorithm default,timetable`,
    `compare ${runs} --algorithm default,timetable`,
    `compare ${runs} --algorithm timetable --require rounds<=3`,
    `best cave.txt --seed 2 ${QUICK}`,
  ])
    assert.match((await outputOf(line)).stdout.split('\n\n')[0], "this seed's timetable", line);
  const { stdout } = await outputOf(`run ${runs} --algorithm timetable --running-for 40`);
  assert.not.match(stdout, "seed's timetable");
});

test('refuses --results before it searches', () =>
  inFolder({ file: '' }, async (folder) => {
    const { code, stdout } = await run('best ba.txt --effort 1000', join(folder, 'file/results'));
    assert.equal([code, stdout], [2, '']);
  }));

test('prints the answer even if it cannot be stored', () =>
  inFolder({}, async (folder) => {
    const line = `best ba.txt --seed 1 ${QUICK} --format json`;
    const stored = JSON.parse((await run(line, join(folder, 'stored'))).stdout);
    // A file has the name of the winner's folder.
    writeFileSync(join(folder, stored.best.folder), '');
    const { code, stdout, stderr } = await run(line, folder);
    assert.is.not(code, 0);
    assert.match(stderr, stored.best.folder);
    assert.equal(JSON.parse(stdout).tables, stored.tables);
  }));

test.run();
