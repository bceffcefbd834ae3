/** Commands whose runs do not test what they seem to, and the fixes that their answers name. */
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder } from '../command.fixture.ts';
import { compareRows, summarizeRows } from './rows.fixture.ts';

const EXAMPLES = fileURLToPath(new URL('../../../../examples/protocols', import.meta.url));

function ask(command) {
  const args = `${command} --seed 1 --jobs 1`.split(' ');
  return inFolder({}, (folder) => gossip(...args, '--results', folder));
}

async function output(command) {
  const { code, stdout, stderr } = await ask(command);
  assert.is(code, 0, stderr);
  return stdout;
}

const compared = async (flags) => (await compareRows(flags)).text;
const summary = async (flags, ...more) => (await summarizeRows(flags, ...more)).text;
const rowsOf = async (flags, ...more) =>
  JSON.parse(await summary(`${flags} --format json`, ...more)).rows;
const candidates = async (flags) =>
  JSON.parse(await compared(`--repetitions 10 ${flags} --format json`)).choice.cases[0].candidates;
const fixOf = ({ objection }) => objection.fix.match(/--[a-z-]+ \d\w*/g).join(' ');

async function assertRefused(question, message) {
  const { code, stderr } = await ask(`compare ${question} --repetitions 2`);
  assert.is(code, 2);
  assert.match(stderr, message);
}

/** Asserts that a question gets no verdict with some flags, and this one with the flags of its fix in their place. */
async function assertFixed(question, flags, reason, verdict) {
  const [before] = await candidates(`${question} ${flags}`.trim());
  assert.equal(
    [before.verdict, before.isChosen, before.objection?.reason],
    ['undecided', false, reason],
  );
  const [after] = await candidates(`${question} ${fixOf(before)}`);
  assert.equal([after.verdict, after.objection], [verdict, undefined]);
  return { before, after };
}

test('the default workload spans a late fault, and one that misses it gets no verdict', async () => {
  const question =
    '--nodes 10 --protocol gossipsub --partition 0.5@2min-4min --require delivered>=0.999';
  const [{ verdict, delivered }] = await candidates(`${question} --duration 5min`);
  assert.equal([verdict, delivered.toFixed(1)], ['fails', '0.8']);
  await assertFixed(question, '--duration 5min --items 20', 'missed-fault', 'fails');
});

test('a limit on leaves that nobody can notice is refused with a fix that works', async () => {
  const question =
    '--nodes 4 --protocol swim --require mistaken_leaves<=0.9 --rolling-restart all@1s:leave=true';
  await assertRefused(`${question}:batch=4`, 'let fewer nodes leave at once');
  assert.is((await candidates(`${question}:batch=2`))[0].verdict, 'meets');
});

test('a limit on crashes that nobody can notice is refused with a fix that works', async () => {
  const question =
    '--nodes 4 --protocol swim --require all_dead_ms<=60s --rolling-restart all@1s:batch=4';
  await assertRefused(question, /while another is running to notice it: .* such as --crash 1@10s/);
  assert.is((await candidates(`${question} --crash 1@10s`))[0].verdict, 'meets');
});

test('the fix for a diluted fault does not cut another fault short', async () => {
  const question = '--nodes 6 --protocol swim --require false_deaths<=4 --pause 1@400s-420s';
  const fixWith = async (other) => (await candidates(`${question} ${other}`))[0].objection.fix;
  assert.match(await fixWith('--rolling-restart all@1s:down=1s'), /80s, and test the other faults/);
  assert.match(await fixWith('--slow 1:1ms@0s-30s'), /--duration 80s$/);
});

test('a fault between two items, or too rare for the runs, gets no verdict', async () => {
  const question = '--nodes 10 --protocol flood --require max_ms<=70ms';
  await assertFixed(`${question} --partition 0.5@4s-5.8s`, '', 'missed-fault', 'fails');
  const [rare] = await candidates(`${question} --churn 1:10s/10h`);
  assert.match(
    rare.objection.problem,
    'expected number of times that the churn occurs is only 0.016',
  );
});

test('items that follow from a fault do not split its trend', async () => {
  const { trend } = (
    await compareRows('--nodes 10 --protocol flood --crash 0,2@2min --repetitions 5')
  ).comparison;
  assert.equal([trend.by.name, trend.ofLines, trend.degradations.length], ['crash_count', [], 1]);
});

test('a membership protocol in the list gives no row an idle tail', async () => {
  const rows = await rowsOf('--nodes 50 --protocol flood,hyparview --repetitions 1');
  assert.equal(
    rows.map(({ settings }) => settings.max_duration_ms),
    [70_000, 70_000],
  );
  assert.is(Math.round(rows[0].outcomes.bytes_per_s.mean / 10), 117);
});

test('an idle tail does not meet a limit on traffic', async () => {
  const question = '--nodes 10 --protocol flood --duration 5min --require';
  await assertFixed(`${question} busiest_bytes_per_s<=300`, '', 'idle', 'fails');
  const verdicts = [];
  for (const outcome of ['bytes_per_s', 'load_bytes_per_s', 'bytes_per_s:mean']) {
    const [{ verdict, objection }] = await candidates(`${question} ${outcome}<=300`);
    verdicts.push(objection?.reason ?? verdict);
  }
  assert.equal(verdicts, ['averaged', 'fails', 'meets']);
});

test('runs that ended before a fault have no ratio, in time and in rounds', async () => {
  for (const flags of [
    'push-pull,flood --partition 0,0.5@10s-40s',
    'push,push-pull --partition 0,0.5@30-40',
  ]) {
    const text = await compared(`--nodes 20 --repetitions 5 --protocol ${flags}`);
    assert.match(
      text,
      /^No conclusion for .*push-pull.* before the partition[\s\S]* in --partition to (0s-30s|1-11)/,
    );
    assert.not.match(text, 'degrade');
  }
});

test('nodes that agree on having no rumor have not converged', async () => {
  const flags =
    '--nodes 50 --protocol push-pull --latency 50ms --start source --source 0 --crash 0.5@1ms';
  const { choice } = (await compareRows(`${flags} --require converged>=0.85`)).comparison;
  const [{ verdict, checks }] = choice.cases[0].candidates;
  assert.equal([verdict, checks[0].value], ['fails', 0.4]);
  assert.is((await output(`run ${flags} --format csv`)).match(/,1,true,/g).length, 12);
});

test('values that a backlog cuts short can fail an upper limit, but neither meet it nor win', async () => {
  const flags = '--nodes 50 --protocol flood --item-size 1MB --upload 10Mbit';
  const { before, after } = await assertFixed(
    `${flags} --require p99_ms<=40s`,
    '',
    'cut-short',
    'fails',
  );
  assert.equal([before.cost.isLowerBound, after.cost.isLowerBound], [true, undefined]);
  assert.is((await candidates(`${flags} --require p99_ms<=5s`))[0].verdict, 'fails');
  assert.not.ok((await candidates(`${flags} --minimize bytes_per_item`))[0].isChosen);
  assert.match(
    await summary(`${flags} --repetitions 2`),
    /^Warning: .* backlog of .*\n.* delivers at least .*\n\nprotocol +flood\n.*\ndelivered +≥(.*\n)+backlog /,
  );
  assert.match(
    await output(`compare ${flags} --repetitions 2 --format csv`),
    /,objection\n.*,cut-short\n$/,
  );
});

test('a run that ends soon after a crash does not fail a limit on its detection', () =>
  assertFixed(
    '--nodes 10 --protocol swim --crash 1@10s --require all_dead_ms<=30s',
    '--duration 12s',
    'cut-short',
    'meets',
  ));

test('a membership protocol without publish keeps its default of no items', async () => {
  const flags = '--nodes 20 --crash 1@10s --repetitions 3 --protocol';
  assert.match(
    await summary(`${flags} heartbeat --explain`, '--protocols', EXAMPLES),
    / load\n.*\nheartbeat .* 18\.7 B\/s$/m,
  );
  assert.match(
    await summary(`${flags} flood+heartbeat --explain`, '--protocols', EXAMPLES),
    'has 20 items',
  );
});

test('superseded updates are told from lost ones', async () => {
  const flags =
    '--nodes 30 --protocol swim --latency 1ms --source 0 --items 20 --item-interval 100ms --repetitions 2';
  assert.match(
    await summary(flags),
    /a newer one that superseded it; the newest update .* reached all nodes/,
  );
  const { delivered, superseded } = (await rowsOf(flags))[0].outcomes;
  assert.equal(
    [delivered.mean < 0.6, (delivered.mean + superseded.mean).toFixed(9)],
    [true, '1.000000000'],
  );
  const [{ outcomes }] = await rowsOf(`${flags} --partition 15@0s-1h --duration 1min`);
  assert.is(outcomes.newest_delivered.mean.toFixed(6), (14 / 29).toFixed(6));
});

test('healthy time around a fault does not meet a limit', async () => {
  for (const [question, late, early] of [
    [
      'flood --stream-timeout 10s --require delivered>=0.9 --partition 0.5',
      '@200s-230s',
      '@0s-30s',
    ],
    ['flood --require mean_ms<=300ms --slow 3:2s', '@150s', '@0s'],
    [
      'swim --preset wan --require false_deaths<=1.6 --pause 2',
      '@10s-100s',
      '@0s-90s --duration 150s',
    ],
  ]) {
    const [{ objection }] = await candidates(`--nodes 10 --protocol ${question}${late}`);
    assert.is(objection?.reason, 'diluted', question);
    assert.match(objection.fix, new RegExp(early.replace(' ', '.*').replace('@', 'to ')));
    assert.is(
      (await candidates(`--nodes 10 --protocol ${question}${early}`))[0].verdict,
      'fails',
      question,
    );
  }
});

test('a limit that is met says on what in the workload that depends', async () => {
  for (const [flags, proviso] of [
    [
      'flood --item-size 100kB --upload 6Mbit --item-interval 1s --require p99_ms<=9s',
      /^No verdict: queues were still growing .* raise --items/,
    ],
    [
      'flood --item-size 100kB --upload 6Mbit --item-interval 1s --require delivered>=0.5',
      'if you raise --items',
    ],
    [
      'flood --pause 2@0s-1s --require max_ms:mean<=9s',
      'the 1 item published during the pause may still miss the limit',
    ],
    [
      'flood --pause 2:1s/20s --require mean_ms<=9s',
      'the items affected by the pause may still miss the limit',
    ],
    [
      'flood,plumtree --item-size 100kB --upload 6Mbit --item-interval 1s',
      'For flood, items were published faster',
    ],
    ['hyparview --crash 1@10s --require all_dead_ms<=60s', '(--items 0)'],
  ]) {
    const text = await compared(`--nodes 10 --repetitions 10 --protocol ${flags}`);
    assert.match(text.split('\n\n')[0], proviso);
  }
});

test('nothing is chosen while another candidate may cost less', async () => {
  const flags =
    '--nodes 12 --protocol flood,hyparview --crash 1@10s --require p99_ms<=2s --minimize bytes_per_s';
  const before = await candidates(flags);
  assert.equal(
    before.map(({ isChosen }) => isChosen),
    [false, false],
  );
  const [after] = await candidates(`${flags} ${fixOf(before[0])}`);
  assert.equal([after.name, after.isChosen], ['hyparview', true]);
});

test('outages that are shorter than a limit on their detection do not fail it', async () => {
  for (const fault of ['--restart 1@10s-12s', '--churn 0.5:5s/30s']) {
    const [{ objection }] = await candidates(
      `--nodes 10 --protocol swim ${fault} --require all_dead_ms<=15s`,
    );
    assert.match(objection.problem, 'came back');
  }
});

test('a run that a crash ends has met it', async () => {
  const [{ objection }] = await candidates(
    '--nodes 10 --latency 50ms --source 0 --crash name=0@10ms --require converged>=0.9',
  );
  assert.is(objection, undefined);
});

test('a run that ends in the middle of a fault does not meet a limit on false alarms', () =>
  assertFixed(
    '--nodes 16 --protocol swim --preset wan --partition 0.4@10s-300s --require false_deaths<=5',
    '--duration 35s',
    'cut-short',
    'fails',
  ));

test('rounds do not meet a limit by losing the rumor, or by leaving out paused nodes', async () => {
  const question = '--nodes 20 --start source --require rounds:median<=30';
  const ask = async (flags) => (await candidates(`${question} ${flags}`))[0];
  for (const aggregate of ['minimum', 'maximum']) {
    const flags = `--crash 0.5@2 --aggregate ${aggregate}`;
    assert.match((await ask(flags)).objection.problem, 'lost the rumor');
    assert.is((await ask(`${flags} --sources 11`)).verdict, 'meets');
  }
  assert.match((await ask('--pause 5@1-100')).objection.fix, '--until all');
  assert.is((await ask('--pause 5@1-100 --until all')).verdict, 'fails');
});

test('a count of unfinished runs does not look like a value in LaTeX', async () => {
  const text = await output(
    'compare --nodes 20 --loss 0,0.9 --max-rounds 6 --repetitions 5 --format latex',
  );
  assert.match(text, /\$\\geq\$6\.00\\.*scriptsize 5 of 5 did not converge/);
});

const HALVES = `export default {
  summary: 'relays forward each half of an item at once',
  start: () => new Set(),
  publish(node, item) {
    for (const half of [0, 1]) node.send(node.neighbors()[half], 2 * item + half, 100);
  },
  receive(node, from, chunk) {
    if (node.state.has(chunk)) return;
    if (node.state.add(chunk).has(chunk ^ 1)) node.deliver(chunk >> 1, from);
    for (const peer of node.neighbors()) node.send(peer, chunk, 100);
  },
};`;

test('relays may forward chunks of an item that they lack, and hops are then empty', () =>
  inFolder({ 'halves.js': HALVES }, async (folder) => {
    const flags = '--nodes 12 --protocol halves --latency 10ms..100ms --repetitions 2';
    const { delivered, hops, max_hops } = (await rowsOf(flags, '--protocols', folder))[0].outcomes;
    assert.equal([delivered.mean, hops.mean, max_hops.mean], [1, null, null]);
  }));

test.run();
