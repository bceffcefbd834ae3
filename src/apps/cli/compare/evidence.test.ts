import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { judgeComparison } from '../../../analysis/compare/questions/comparison.ts';
import { slow } from '../../../base/slow.fixture.ts';
import { gossip, gossipWithThreads, inFolder } from '../command.fixture.ts';
import { compareRows, summarizeRows } from './rows.fixture.ts';

const ROOT = fileURLToPath(new URL('../../../..', import.meta.url));
const PROTOCOLS = ['--protocols', join(ROOT, 'testing/protocols')];
const STORED = join(ROOT, 'testing/data/results/format-2');

function ask(line, run = gossip) {
  return inFolder({}, (folder) => {
    const results = line.startsWith('fuzz') ? [] : ['--results', folder];
    const diagram = /^fuzz|--check/.test(line) ? ['--diagram', join(folder, 'v.svg')] : [];
    const jobs = line.includes('--jobs') ? [] : ['--jobs', '1'];
    return run(...line.split(' '), '--seed', '1', ...jobs, ...PROTOCOLS, ...results, ...diagram);
  });
}

async function assertAnswer(line, code, text, run = gossip) {
  const answer = await ask(line, run);
  assert.is(answer.code, code, `${line}: ${answer.stdout}${answer.stderr}`);
  assert.match(answer.stdout + answer.stderr, text);
  return answer.stdout;
}

const json = async (line) => JSON.parse((await ask(`${line} --format json`)).stdout);
const candidates = async (flags) =>
  (await compareRows(flags)).comparison.choice.cases[0].candidates;

async function assertUndecided(flags, problem) {
  const { comparison, text } = await compareRows(flags, ...PROTOCOLS);
  assert.is(judgeComparison(comparison), 'undecided', `${flags}: ${text}`);
  assert.match(text, problem);
}

function study(name, ...flags) {
  const file = join(ROOT, `testing/data/evidence/${name}-a.yaml`);
  return inFolder({}, (folder) =>
    gossip('study', file, '--jobs', '1', '--results', folder, ...flags),
  );
}

test('default items cover a fault after two hours', () =>
  assertAnswer(
    'run --nodes 3 --protocol flood --restart 1@2h-121min --check delivery --repetitions 1',
    1,
    'never got item 2400',
  ));

slow(test)('default items cover a rollout of two hours', () =>
  assertAnswer(
    'run --nodes 12 --protocol gossipsub --rolling-restart all@10s:down=60s:wait=10min --duration 130min --check delivery --repetitions 1',
    1,
    'gossipsub breaks "delivery"',
  ),
);

test('nothing passes if nothing was owed', async () => {
  for (const line of [
    'run --nodes 10 --source 0 --crash name=0@10s --repetitions 3 --check recovery',
    'run --nodes 10 --source 0 --crash name=0@10s --repetitions 3 --check delivery',
    'compare --nodes 2 --source 0 --crash name=1@1s --require delivered>=0.5 --exit-code',
    'fuzz --nodes 3 --source 0 --crash name=0@1ms --runs 12',
  ])
    await assertAnswer(`${line} --protocol mute`, 3, 'nothing was owed');
  for (const flags of [
    '--nodes 2 --source 0 --crash 1@1s --require delivered>=0.1',
    '--nodes 3 --source 0 --crash name=0@0s --require delivery_max_ms<1s',
    '--nodes 3 --source 0 --crash name=0@0s --require delivered_to_survivors>0.5',
  ])
    await assertUndecided(`${flags} --protocol mute`, 'nothing was owed');
});

for (const [index, [fault, workload, problem]] of [
  ['--rolling-restart all@1s:down=1s:wait=5s', '--duration 18s', 'start of the last batch'],
  ['--partition 1@1s-1500ms --partition 1@3s-4s', '--items 5', 'between two consecutive items'],
  ['--join 2@1s-40s', '--duration 30s', 'before the last join at 40s'],
  ['--restart 1@1s-40s', '--duration 30s', 'the restart lasts until 40s'],
].entries()) {
  const declare = index === 0 ? test : slow(test);
  declare(`a check and a limit object alike to ${fault}, and their fix passes`, async () => {
    for (const question of [
      'run --check delivery',
      'compare --require delivered_to_survivors:median>=1 --exit-code',
    ]) {
      const line = `${question} --nodes 4 --protocol reliable --repetitions 5 ${fault}`;
      const [, fix] = /to fix this, use (.*)\.$/m.exec(
        await assertAnswer(`${line} ${workload}`, 3, problem),
      );
      await assertAnswer(`${line} ${fix}`, 0, /deliveries checked, through (\d+) of \1 /);
    }
  });
}

test('a fault is not felt by items that were never published, nor applied if it never strikes', async () => {
  for (const [flags, problem] of [
    ['--source 0 --crash name=0@10s', 'no item could have felt the crash'],
    ['--items 20 --partition 0.5@0s-5s --crash 2@57200ms', 'publishing stopped at 57s'],
    ['--crash name=1@5s --partition name=1@12s-20s', 'stopped permanently by then'],
    ['--churn 0.5:10s/100h', 'churn'],
  ]) {
    const line = `--nodes 4 --protocol flood ${flags}`;
    await assertAnswer(`run ${line} --repetitions 3 --check delivery`, 3, problem);
    await assertUndecided(`${line} --require delivery_max_ms<60s`, problem);
  }
});

test('a pass counts its deliveries and faults, and random loss counts as applied', () =>
  assertAnswer(
    'run --nodes 4 --protocol reliable --items 20 --rolling-restart all@1s:down=1s:wait=5s --loss 0.1 --repetitions 2 --check delivery',
    0,
    '120 deliveries checked, through 8 of 8 restarts and random loss.',
  ));

test('a limit counts no restarts that may have met nodes that were gone', async () => {
  const { text } = await compareRows(
    '--nodes 4 --protocol flood --crash 2@1s --rolling-restart all@2s:wait=1s --require delivered>=0.5',
  );
  assert.match(text, '60 of 60 crashes and an unknown number of restarts');
});

test('the items of a second source feel the crash of the first', () =>
  assertAnswer(
    'run --nodes 4 --protocol flood --source 0,1 --crash name=0@10s-20s --check delivery',
    0,
    '30 of 30 crashes',
  ));

test('a protocol that delivers only what the engine calls new keeps its items', () =>
  assertAnswer(
    'run --nodes 4 --protocol swim --items 4 --source 0 --restart name=1@5s-8s --repetitions 1 --check delivery',
    0,
    '1 of 1 restart',
  ));

test('without items, protocols with different item sizes are ranked', async () => {
  const { text } = await compareRows(
    '--nodes 6 --protocol swim,hyparview --items 0 --crash 1@10s --repetitions 10',
  );
  assert.match(text, 'swim has the lowest');
});

test('one row without evidence makes a check of several undecided', () =>
  assertAnswer(
    'run --nodes 3 --protocol flood --items 3 --pause 1@0s-1s,1@15s-16s --repetitions 3 --check delivery',
    3,
    'publishing stopped at 6s',
  ));

test('an item that nodes keep across their restarts stays owed', () =>
  assertAnswer(
    'run --nodes 3 --protocol flood --source 0 --items 2 --item-interval 100s --restart name=2@0s-50s --restart name=0+1@60s-61s --check delivery',
    1,
    'node 2 never got item 0',
  ));

for (const jobs of [1, 2]) {
  slow(test)(`a handler that does not return is a finding with ${jobs} jobs`, () =>
    assertAnswer(
      `fuzz --protocol spin --faults pause,slow --jobs ${jobs}`,
      1,
      /receive of node \d failed .* did not return.*--nodes 2/s,
      gossipWithThreads,
    ),
  );
}

test('a search reports its runs with evidence, and is undecided without a finished run', async () => {
  const { verdict, runs, evidence } = await json(
    'fuzz --protocol reliable --faults pause --items 3 --runs 30',
  );
  assert.equal([verdict, runs, evidence.faults.map(({ kind }) => kind)], ['meets', 30, ['pause']]);
  assert.ok(evidence.runs > 0 && evidence.runs < runs);
  await assertAnswer('fuzz --protocol flood --budget 1ms --jobs 2', 3, 'no run finished');
});

test('the headline and the table give both delivered shares', async () => {
  const { text } = await summarizeRows(
    '--nodes 10 --protocol gossipsub --rolling-restart all@10s:batch=2:down=60s:wait=5s:stagger=0s --repetitions 1',
  );
  const [headline, table, notes] = text.split('\n\n');
  assert.match(
    headline,
    /^.*100 %.*84\.4 %.*\nSurviving nodes got 84\.4 % of all published items\.$/,
  );
  assert.match(table, /^protocol +delivered +to survivors .*\n.*\ngossipsub +100 % +84\.4 %/);
  assert.match(
    notes,
    /^Surviving nodes got 84\.4 % of all published items \(988 of 1,170 deliveries/,
  );
  const { stdout } = await study('missed-while-down');
  assert.match(stdout, /^.*\nSurviving nodes got 77\.5 % of all published items\.\n\n/);
  assert.match(
    stdout,
    /\n\nSurviving nodes got 77\.5 % of all published items \(31 of 40 deliveries/,
  );
});

test('earlier results lack the share for survivors, and runs without returns need not store it', async () => {
  const limit = (group) =>
    gossip('compare', join(STORED, `time-${group}`), '--require', 'delivered_to_survivors>=0.9');
  assert.match(
    (await limit('returns-restart')).stderr,
    'stored before Gossip recorded this outcome',
  );
  assert.is((await limit('survivors-restart')).code, 3);
  const [{ verdict }] = await candidates(
    '--nodes 4 --protocol flood --crash 1@1s --require delivered_to_survivors>=0.9',
  );
  assert.is(verdict, 'meets');
});

test('runs without a loss bound the delivered share as they bound the share in time', async () => {
  const [churn] = await candidates(
    '--nodes 10 --protocol plumtree --churn 0.2:10s/120s --require delivered>=0.99999',
  );
  assert.equal([churn.checks[0].value, churn.verdict], [1, 'undecided']);
  const [{ checks }] = await candidates(
    '--nodes 4 --protocol flood --deadline 1s --require delivered>=0.999,delivered_in_time>=0.999',
  );
  assert.ok(checks[0].interval.low < 0.999);
  assert.equal(...checks.map(({ interval, runsToDecide }) => [interval, runsToDecide]));
  await assertAnswer(
    'compare --nodes 4 --protocol flood --require delivered>=1',
    2,
    '--check delivery',
  );
  await assertAnswer(
    'compare --nodes 4 --protocol swim --require false_deaths<=0',
    2,
    '--check views',
  );
});

test('without healthy nodes, a limit on their deaths is undecided', () =>
  assertUndecided(
    '--nodes 4 --protocol swim --rolling-restart all@1s --repetitions 5 --require deaths_among_healthy<100',
    'none counts as healthy',
  ));

test('without items, a rival does not change the load of swim', async () => {
  const flags =
    '--nodes 20 --items 0 --crash 1@10s --require load_bytes_per_s<=300 --repetitions 10 --protocol';
  const [alone] = await candidates(`${flags} swim`);
  const both = await candidates(`${flags} swim,hyparview`);
  assert.equal(
    [both.length, both[0].verdict, both[0].checks[0].value],
    [2, 'meets', alone.checks[0].value],
  );
});

test('a superseded update is not owed, and the headline says what the items are', async () => {
  await assertAnswer(
    'run --nodes 5 --protocol swim --items 3 --source 0 --item-interval 100ms --repetitions 3 --check delivery',
    0,
    '36 deliveries checked, without faults',
  );
  assert.match((await study('superseded-in-time')).stdout, /^.*100 %.*\n.*metadata updates/);
});

test('items that a brief restart lost long ago are not in transit', async () => {
  const { stdout } = await study('false-in-transit');
  assert.match(stdout, /^On 4 nodes, gossipsub delivers 97\.4 %/);
  assert.not.match(stdout, 'to fix this');
});

test('a membership protocol without a handler for leaves says so', async () => {
  const { stderr } = await study(
    'no-leave-handler',
    '--protocols',
    join(ROOT, 'examples/protocols'),
  );
  assert.match(stderr, 'phi-accrual has no "leave" handler, so its leaves are crashes');
});

test('--exit-code tells a pass from a failure and from no verdict', async () => {
  for (const [flags, code] of [
    ['flood,mute --require delivered>=0.9 --exit-code', 0],
    ['mute --require delivered>=0.9 --exit-code', 1],
    ['mute --require delivered>=0.9 --no-exit-code', 0],
    ['flood,mute --require delivered>=0.9999 --exit-code', 3],
    ['flood --latency 1ms,2s --require delivery_max_ms<1s --exit-code', 1],
    ['flood --exit-code', 2],
  ])
    assert.is((await ask(`compare --nodes 3 --protocol ${flags}`)).code, code, flags);
  const limit = ['--exit-code', '--require', 'delivered_to_survivors:median>=0.9'];
  assert.is((await study('missed-while-down', ...limit)).code, 1);
});

test('stored results meet no limit until all their runs have finished', async () => {
  const limit = (name) =>
    gossip('compare', join(STORED, name), '--exit-code', '--require', 'converged>=0.01');
  const half = await limit('half-finished');
  const whole = await limit('whole');
  assert.equal([half.code, whole.code], [3, 0]);
  assert.match(half.stdout, '3 of 5 runs did not finish');
});

test.run();
