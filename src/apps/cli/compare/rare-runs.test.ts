/** Limits that a few runs once met although rare runs refute them, or failed although the runs were only stopped. */
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { compareRows } from './rows.fixture.ts';

const [BA, LEAF, DISCONNECTED] = ['limits/ba', 'limits/leaf', 'best/disc'].map((name) =>
  fileURLToPath(new URL(`../../../../testing/data/${name}.txt`, import.meta.url)),
);

/** Returns the only candidate of a question, and the printed answer. */
async function ask(flags, ...paths) {
  const { comparison, text } = await compareRows(flags, ...paths);
  const [headline] = text.split('\n\n');
  assert.ok(headline.split(/\s+/).length <= 45, headline);
  return { ...comparison.choice.cases[0].candidates[0], text };
}

const verdictOf = async (flags, ...paths) => (await ask(flags, ...paths)).verdict;

test('runs without an exclusion do not rule out one as long as the run', async () => {
  const { verdict, runsToDecide, text } = await ask(
    '--nodes 5 --protocol swim --preset memberlist --latency 1ms --loss 0.2 --repetitions 10 --require longest_exclusion_ms<=150ms',
  );
  assert.is(verdict, 'undecided');
  assert.ok(runsToDecide > 1000);
  assert.match(text, 'rare runs with up to 60.0 s');
});

test('outbreaks that all die at their source do not rule out one that reaches all nodes', async () => {
  const flags = '--protocol cascade --beta 0.06 --source 60 --seed 2 --repetitions';
  for (const outcome of ['final_size', 'peak']) {
    const { verdict, text } = await ask(`${flags} 10 --require ${outcome}<=2`, LEAF);
    assert.is(verdict, 'undecided');
    assert.match(text, /about 230 repetitions.*up to 61,/s);
  }
  assert.is(await verdictOf(`${flags} 1000 --require final_size<=2`, LEAF), 'fails');
  const met = await ask(`${flags} 1000 --require final_size<=10 --explain`, LEAF);
  assert.is(met.verdict, 'meets');
  assert.not.match(met.text, 'outliers');
});

test('the number of runs that an exact test asks for decides it', async () => {
  const flags =
    '--protocol cascade --beta 0.0001 --source 60 --require final_size<=5 --repetitions';
  const { runsToDecide } = await ask(`${flags} 10`, LEAF);
  assert.is(await verdictOf(`${flags} ${runsToDecide - 1}`, LEAF), 'undecided');
  assert.is(await verdictOf(`${flags} ${runsToDecide}`, LEAF), 'meets');
});

test('outbreaks that all take off do not rule out one that dies at its source', async () => {
  const flags = '--protocol cascade --beta 0.95 --source 60 --seed 2 --repetitions 10 --require';
  const { verdict, checks } = await ask(`${flags} final_size>=59`, LEAF);
  assert.equal([verdict, checks[0].value], ['undecided', 61]);
});

test('a limit at or beyond the number of nodes needs no test', async () => {
  const flags = '--protocol si --beta 1 --source 0 --repetitions 2 --require final_size';
  const verdicts = { '<=40': 'meets', '<=50': 'meets', '<40': 'fails', '>=50': 'fails' };
  for (const [limit, verdict] of Object.entries(verdicts))
    assert.is(await verdictOf(flags + limit, BA), verdict, limit);
});

test('a stream that may lose a message may wait for its retransmission', async () => {
  const flags =
    '--nodes 2 --protocol flood --items 1 --latency 1ms --repetitions 10 --require mean_ms<=2ms';
  for (const streams of ['tcp', 'quic', 'retransmitted']) {
    const { verdict, checks } = await ask(`${flags} --loss 0.03 --streams ${streams}`);
    assert.equal([verdict, checks[0].value], ['undecided', 1], streams);
  }
  assert.is(await verdictOf(`${flags} --loss 0.03 --streams reliable`), 'meets');
  assert.is(await verdictOf(flags), 'meets');
});

test('a load that is 0 in all runs gets no verdict on its mean, but on the advised quantile', async () => {
  const flags =
    '--nodes 4 --protocol hyparview --source 0 --item-size 400B --duration 4s --restart name=0@0ms-8000ms --leave name=1@0ms --loss 0.5@20ms-50020ms --repetitions 10 --require';
  const { verdict, objection } = await ask(`${flags} load_bytes_per_s<=0.5`);
  assert.equal([verdict, objection.fix], ['undecided', 'limit load_bytes_per_s:p95 instead']);
  assert.is((await ask(`${flags} load_bytes_per_s:p95<=0.5`)).runsToDecide, 59);
});

test('times that are all 0 meet a limit only without chance', async () => {
  const flags = '--nodes 3 --protocol flood --latency 0ms --repetitions 10 --require mean_ms<=5ms';
  assert.is(await verdictOf(flags), 'meets');
  assert.is(await verdictOf(`${flags} --items 1 --source 0 --crash name=1@0s`), 'meets');
  const { objection } = await ask(`${flags} --loss 0.0001`);
  assert.match(objection.problem, 'mean_ms is 0 in 10 runs');
});

test('a count that is 0 in all runs allows for one event, and says so', async () => {
  const { verdict, text } = await ask('--nodes 4 --loss 0.0001 --repetitions 10 --require lost<=1');
  assert.is(verdict, 'meets');
  assert.match(text, 'assumes that no rare run exceeds the limit by more than 1.');
});

test('a count at the round limit fails only a limit that it has already exceeded', async () => {
  const flags =
    '--protocol sir --beta 0.01 --gamma 0.1 --redraw run --seed 5 --repetitions 100 --require';
  for (const limit of ['peak<=4', 'peak:p90<=15', 'rounds<=50', 'useful<=50']) {
    const { verdict, objection } = await ask(`${flags} ${limit} --max-rounds 30`, BA);
    assert.equal([verdict, objection.reason], ['undecided', 'cut-short'], limit);
    assert.is(await verdictOf(`${flags} ${limit}`, BA), 'meets', limit);
  }
  const { verdict, text } = await ask(`${flags} peak<=50 --max-rounds 30`, BA);
  assert.is(verdict, 'meets');
  assert.not.match(text, 'exceed');
  assert.is(await verdictOf(`${flags} rounds<=5 --max-rounds 30`, BA), 'fails');
  assert.is(await verdictOf(`${flags} rounds:median<=25 --max-rounds 30`, BA), 'meets');
});

test('a moment that runs did not reach by the round limit is only known to be later', async () => {
  const flags = '--start source --protocol push --max-rounds 3 --repetitions 20 --require';
  assert.is(await verdictOf(`${flags} t99<=50`, BA), 'undecided');
  for (const limit of ['t99<=3', 'rounds<=3', 'rounds:p90<=3'])
    assert.is(await verdictOf(`${flags} ${limit}`, BA), 'fails', limit);
  assert.is(await verdictOf(`${flags} rounds<=4`, BA), 'undecided');
});

test('a node that stopped again does not count as one that did not catch up', async () => {
  const { verdict, text } = await ask(
    '--nodes 12 --protocol gossipsub --restart name=5@10s-24s --restart name=5@26s-29s --duration 3min --items 20 --repetitions 20 --require catch_up_ms<=60s --seed 28',
  );
  assert.is(verdict, 'fails');
  assert.match(text, 'At least 8 of 20 runs had a node that did not catch up');
});

test('a rare outbreak also counts against the messages of an epidemic', async () => {
  const flags = '--protocol cascade --beta 0.06 --source 60 --seed 2 --repetitions 10 --require';
  for (const limit of ['messages<=2', 'useful<=2']) {
    const { verdict, checks } = await ask(`${flags} ${limit}`, LEAF);
    assert.equal([verdict, checks[0].value], ['undecided', 0], limit);
  }
});

test('an epidemic without chance has no rare runs', async () => {
  const flags = '--protocol cascade --repetitions 10';
  assert.is(await verdictOf(`${flags} --beta 1 --source 0 --require final_size>=35`, BA), 'meets');
  assert.is(await verdictOf(`${flags} --beta 0 --source 0 --require final_size<=2`, BA), 'meets');
  assert.is(await verdictOf(`${flags} --beta 1 --source 0 --require peak<=25`, BA), 'meets');
  assert.is(
    await verdictOf(`${flags} --beta 1 --redraw run --require final_size>=35`, BA),
    'undecided',
  );
});

test('no higher round limit is advised on a disconnected graph', async () => {
  const flags = '--start source --max-rounds 50 --seed 5 --require rounds<=100';
  assert.match((await ask(flags, DISCONNECTED)).text, 'use --connect largest');
  assert.match(
    (await ask(`${flags} --connect largest`, DISCONNECTED)).text,
    'with the outcome "reached"',
  );
  assert.is(await verdictOf(`${flags},reached>=0.1 --connect largest`, DISCONNECTED), 'meets');
});

test.run();
