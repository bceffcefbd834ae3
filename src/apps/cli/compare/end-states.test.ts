/** Commands whose runs meet a limit, but end in a state that nobody wants. */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder } from '../command.fixture.ts';
import { compareRows, summarizeRows } from './rows.fixture.ts';

const KARATE = fileURLToPath(new URL('../../../../examples/karate.yaml', import.meta.url));
const SWIM = '--protocol swim --latency 1ms';

/** Adds the candidates, their verdicts and the headline to the JSON of an answer. */
function parseAnswer(text) {
  const json = JSON.parse(text);
  const candidates = json.choice?.cases[0].candidates ?? [];
  const verdicts = candidates.map(({ isChosen, verdict }) => (isChosen ? 'chosen' : verdict));
  return { ...json, candidates, verdicts, headline: json.answer?.headline.join(' ') };
}

const ask = async (flags, ...paths) =>
  parseAnswer((await compareRows(`${flags} --format json`, ...paths)).text);

async function askCommand(command) {
  const args = `${command} --seed 1 --jobs 1 --format json`.split(' ');
  const { code, stdout, stderr } = await inFolder({}, (folder) =>
    gossip(...args, '--results', folder, ...diagramFlags(command, folder)),
  );
  assert.ok(stdout, stderr);
  return { ...parseAnswer(stdout), code };
}

/** Returns the lines that `run` prints. */
const run = async (flags) => (await summarizeRows(flags)).text.split('\n');

const diagramFlags = (command, folder) =>
  command.includes('--check') ? ['--diagram', join(folder, 'violation.svg')] : [];

for (const who of ['0.5', '2']) {
  test(`a setting under which ${who} of the nodes stay cut off is not chosen`, async () => {
    const { candidates, verdicts, headline } = await ask(
      `--nodes 6 ${SWIM} --preset mimir --partition ${who}@10s-130s --parameter rejoin_interval=0s,1min --require false_deaths<=40 --repetitions 10`,
    );
    assert.equal(verdicts, ['undecided', 'chosen']);
    assert.match(candidates[1].name, '60s');
    assert.match(headline, /\d+ of 10 runs ended split/);
  });
}

for (const duration of ['30s', '5min']) {
  test(`views are neither right nor wrong at ${duration}, inside a partition`, async () => {
    const flags = `--nodes 6 ${SWIM} --preset mimir --partition 0.5@10s-10min --duration ${duration}`;
    const { code, check } = await askCommand(`run ${flags} --check views --repetitions 2`);
    assert.equal([code, check.objection.reason], [3, 'cut-short']);
    const limited = await ask(`${flags} --require converged>=0.5 --repetitions 10`);
    assert.equal(limited.verdicts, ['undecided']);
  });
}

test('a burst that is over before the queues level off decides no limit on times', async () => {
  const flags = '--nodes 12 --item-interval 10ms --require delivery_p99_ms<=3s --repetitions 10';
  const { verdicts, headline } = await ask(`${flags} ${SWIM} --preset alertmanager`);
  assert.equal(verdicts, ['undecided']);
  assert.match(headline, /queues were still growing .* raise --items/);
  const { candidates } = await ask(`${flags} --protocol flood --latency 300ms --streams reliable`);
  assert.is(candidates[0].objection, undefined);
});

test('a protocol that agrees on a wrong mean is not chosen, unless a limit accepts its error', async () => {
  const flags = '--aggregate mean --start source --protocol pull,push-sum --repetitions 20';
  const inRounds = await ask(`${flags} --require rounds<=200`, KARATE);
  const verdictOf = ({ candidates }) => candidates.find(({ name }) => /pull/.test(name)).verdict;
  assert.is(verdictOf(inRounds), 'undecided');
  assert.match(inRounds.headline, /agreeing on a wrong value.* push-sum meets/);
  const timed = `${flags} --nodes 8 --latency 1ms --require mean_ms<=1min`;
  assert.is(verdictOf(await ask(timed)), 'undecided');
  assert.is(verdictOf(await ask(`${timed} --require mean_error<=0.9`)), 'meets');
});

const GATE =
  '--require longest_exclusion_ms<=10s --require false_deaths_per_restart<=0.3 --repetitions 70';

test("the guide's limits fail a rollout whose nodes stay dead, or die again, however long it waits", async () => {
  const gate = (options) =>
    `--nodes 4 ${SWIM} --preset memberlist --rolling-restart all@10s:${options} ${GATE}`;
  const verdictsOf = ({ candidates }) => candidates[0].checks.map(({ verdict }) => verdict);
  assert.is((await askCommand(`compare ${gate('down=1s')} --exit-code`)).code, 0);
  assert.equal(verdictsOf(await ask(gate('down=20s:wait=2min:address=new'))), ['fails', 'meets']);
  assert.is(verdictsOf(await ask(gate('down=1s:wait=5min:address=new')))[1], 'fails');
});

test('a limit per restart covers the rate of false deaths', async () => {
  const { verdicts, headline } = await ask(
    `--nodes 6 ${SWIM} --rolling-restart all@10s:down=5s --require false_deaths_per_restart<=2 --repetitions 20`,
  );
  assert.equal(verdicts, ['chosen']);
  assert.match(headline, 'With the chosen combination, the number of false deaths');
});

test('an answer says how few nodes a batch leaves running', async () => {
  const rollout = '--rolling-restart all@10s:batch=11:down=1s --repetitions 1';
  assert.match((await run(`--nodes 12 ${SWIM} ${rollout}`)).join(), 'leaves only 1 running');
});

test('unnoticed restarts get no warning about undetected crashes', async () => {
  const { code, answer } = await askCommand(
    `compare --nodes 4 ${SWIM} --rolling-restart all@10s:down=1s ${GATE} --exit-code`,
  );
  assert.is(code, 0);
  assert.not.match([...answer.headline, ...answer.notes.map(({ text }) => text)].join(), /detect/);
});

test('an answer leads with the items that a rollout has wiped out, and they can be limited', async () => {
  const flags = `--nodes 3 ${SWIM} --preset mimir --items 20 --item-interval 1s --repetitions 10 --duration 2min --rolling-restart all@9500ms:down=100ms:stagger=0s:wait=1s`;
  const wiped = `${flags}:batch=100%`;
  const owed = await ask(`${wiped} --require delivered_to_survivors>=0.9`);
  assert.equal(owed.verdicts, ['undecided']);
  for (const [first] of [owed.answer.headline, await run(wiped)])
    assert.match(first, 'surviving nodes hold only 50 %');
  assert.equal((await ask(`${wiped} --require held_at_end>=0.9`)).verdicts, ['fails']);
  assert.equal((await ask(`${flags} --require held_at_end>=0.6`)).verdicts, ['chosen']);
});

test('no node holds the updates of swim after all have restarted', async () => {
  const { verdicts, answer } = await ask(
    `--nodes 3 ${SWIM} --items 5 --rolling-restart all@30s:batch=100% --require held_at_end>=0.5 --repetitions 10`,
  );
  assert.equal(verdicts, ['fails']);
  assert.match(JSON.stringify(answer.notes), 'is the state of its source');
});

test('a limit on catching up says why it fails if some nodes never do', async () => {
  const { verdicts, answer } = await ask(
    '--nodes 6 --protocol flood --latency 1ms --items 60 --item-interval 1s --restart 1@1s-55s --restart 1@56s-58s --require catch_up_ms<=5s --repetitions 10',
  );
  assert.equal(verdicts, ['fails']);
  assert.match(JSON.stringify(answer), 'At least 2 of 10 runs had a node that did not catch up');
});

test('a pass mentions a mean that is off after a permanent crash', async () => {
  const { verdicts, answer } = await ask(
    '--nodes 6 --latency 1ms --aggregate mean --protocol pull --crash 1@100ms --require duration_ms<=100s --repetitions 10',
  );
  assert.equal(verdicts, ['chosen']);
  assert.match(JSON.stringify(answer), 'away from the mean of all start values');
});

test('the headline of a join gives the time until the node has all keys', async () => {
  const [first] = await run(
    '--nodes 4 --protocol scuttlebutt --latency 1ms --items 200 --item-size 10kB --item-interval 100ms --join 1@60s --repetitions 1',
  );
  assert.match(first, /a node that joins has all earlier items after \d\d\.\d s/);
});

test('a node whose name has a space crashes once', () => {
  const files = {
    'spaced.csv':
      'source,target\nNew York,Paris\nParis,Rome\nRome,Oslo\nOslo,New York\nParis,Oslo\n',
    'spaced.yaml': `graphs: [spaced.csv]
protocol: flood
seed: 1
repetitions: 30
faults:
  crash: {nodes: ["New York"], at: 2s}
require: "delivery_p99_ms<=5s"
`,
  };
  return inFolder(files, async (folder) => {
    const args = [join(folder, 'spaced.yaml'), '--jobs', '1', '--results', join(folder, 'results')];
    assert.match((await gossip('study', ...args)).stdout, 'through 30 of 30 crashes');
  });
});

test.run();
