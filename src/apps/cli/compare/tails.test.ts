/** Commands whose means hide a late delivery, an idle tail or a wrong value. */
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder, KARATE } from '../command.fixture.ts';
import { compareRows, summarizeRows } from './rows.fixture.ts';

const simulation = (spec) =>
  JSON.stringify({ apiVersion: 'gossip.io/v1', kind: 'Simulation', metadata: { name: 'a' }, spec });
const FILES = {
  'up.csv': 'class,count,upload\nsuper,45,1Gbit\nhome,5,10Mbit\n',
  'worst-delay.yaml': simulation({
    nodes: 5,
    protocol: 'swim',
    parameters: { retransmitMult: 3, pushPullInterval: '60s' },
    latency: '5ms',
    items: 40,
    itemInterval: '90s',
    repetitions: 20,
  }),
};

/** Runs a command, and passes its output and a function that compares its stored results to `use`. */
function withResults(command, use) {
  return inFolder(FILES, async (folder) => {
    const results = join(folder, 'results');
    const args = `${command} --seed 1 --jobs 1`
      .split(' ')
      .map((word) => (word in FILES ? join(folder, word) : word));
    const { code, stdout, stderr } = await gossip(...args, '--results', results);
    assert.is(code, 0, stderr);
    return use(stdout, async (flags) => {
      const stored = await gossip('compare', results, '--no-exit-code', ...flags.split(' '));
      return stored.code === 0 ? stored.stdout : stored.stderr;
    });
  });
}
const compared = async (flags, ...paths) => (await compareRows(flags, ...paths)).text;
const summary = async (flags) => (await summarizeRows(flags)).text;
const headline = (output) => output.split('\n\n')[0];
const candidate = (json) => JSON.parse(json).choice.cases[0].candidates[0];
const outcomes = async (flags) =>
  JSON.parse(await summary(`${flags} --format json`)).rows[0].outcomes;

test('a limit on max_ms is not met if a run has a later delivery', () =>
  withResults(
    'compare worst-delay.yaml --require max_ms<10s --no-exit-code',
    async (output, compare) => {
      assert.match(
        output,
        /^No verdict: max_ms is 655 ms, .* delivery_max_ms is 48.2 s, and 11 of 20 runs exceeded/,
      );
      assert.match(
        await compare('--require max_ms:mean<10s'),
        /^With 95 % confidence, .* max_ms:mean</,
      );
      assert.is(
        candidate(await compare('--require delivery_max_ms<10s --format json')).verdict,
        'fails',
      );
      const met = await compare('--require delivery_max_ms<1min');
      assert.match(headline(met), 'none of 20 runs exceeded it');
      assert.not.match(headline(met), 'confidence');
      assert.match(await compare('--require delivery_max_ms>1s'), 'takes only an upper limit');
    },
  ));

test('a limit on p99_ms is not met if a tenth of the items are slow', () =>
  inFolder(FILES, async (folder) => {
    const output = await compared(
      '--upload nodes --protocol flood --item-size 128KiB --latency 10ms --repetitions 3 --require p99_ms<=1s',
      '--node-table',
      join(folder, 'up.csv'),
    );
    assert.match(output, /^No verdict: p99_ms is \d+ ms, .* delivery_p99_ms is 3\.\d+ s/);
  }));

test('a few items that are all fast do not show that 99 % are', async () => {
  const verdictOf = async (flags) =>
    candidate(
      await compared(
        `--nodes 10 --protocol flood --require delivery_p99_ms<=50ms --format json ${flags}`,
      ),
    );
  const few = await verdictOf('--items 1 --repetitions 30');
  assert.equal([few.verdict, few.runsToDecide > 298], ['undecided', true]);
  assert.is((await verdictOf('--items 20 --repetitions 30')).verdict, 'meets');
});

test('the load leaves out the idle tail, and a single item or a burst has none', async () => {
  const flood = '--nodes 30 --protocol flood --repetitions 1 --item-interval 10ms --items';
  const { load_bytes_per_s, bytes_per_s } = await outcomes(`${flood} 100`);
  assert.equal(
    [load_bytes_per_s, bytes_per_s].map(({ mean }) => Math.round(mean / 1000)),
    [383, 37],
  );
  assert.not.match(await summary(`${flood} 1`), /load|B\/s/);
  assert.match(
    await compared(`${flood} 3 --require bytes_per_s<=200kB`),
    /^No verdict: .* the load misses/,
  );
});

test('a quantile on a missing delivery is not reached, and fails only a limit that the runs outlasted', () =>
  withResults(
    'compare --nodes 20 --protocol flood --partition 0.2@0s-1h --items 3 --duration 20s --repetitions 10',
    async (output, compare) => {
      assert.match(output, /^flood .* 50\.0 ms.* not reached +not reached /m);
      const short = candidate(await compare('--require delivery_p99_ms<=14s --format json'));
      const long = candidate(await compare('--require delivery_p99_ms<=21s --format json'));
      assert.equal([short.verdict, short.checks[0].value], ['fails', null]);
      assert.equal([long.verdict, long.objection.reason], ['undecided', 'cut-short']);
      assert.match(
        await compare('--outcome delivery_p99_ms'),
        /not reached \(\d+\.\d % delivered\)/,
      );
      assert.match(await compare('--deadline 21s'), /^No conclusion: .* watched for less than 21s/);
    },
  ));

test('a superseded update counts as delivered when the newer one arrives', async () => {
  const { delivered, delivery_max_ms } = await outcomes(
    '--nodes 30 --protocol swim --latency 1ms --source 0 --items 20 --item-interval 100ms --repetitions 2',
  );
  assert.ok(delivered.mean < 0.6 && delivery_max_ms.mean > 0);
});

test('a deadline is shown, ranked and required, also for stored runs', async () => {
  const flags = '--nodes 30 --protocol flood,plumtree --latency 111ms --repetitions 10';
  // 20 of the 29 other nodes are peers of the source, and the others are two hops away.
  assert.match(
    await summary(`${flags} --deadline 221ms`),
    /^The share delivered in time is 69 % with flood/,
  );
  await withResults(`compare ${flags} --deadline 222ms`, async (output, compare) => {
    assert.match(
      output,
      /^The share delivered in time is 100 % with flood and 57\.8 % with plumtree/,
    );
    assert.match(
      await compare('--require delivered_in_time>=0.9'),
      /^With 95 % confidence, flood meets/,
    );
    assert.match(await compare('--deadline 111ms'), /^flood +69 %/m);
    assert.match(await compare('--deadline 221ms'), 'use 220ms or 222ms');
  });
});

test('the default duration lets the last item use its whole deadline', async () => {
  const { rows } = JSON.parse(
    await summary(
      '--nodes 5 --protocol flood --items 1 --deadline 1min --repetitions 1 --format json',
    ),
  );
  assert.is(rows[0].settings.max_duration_ms, 63_000);
});

test('rounds that end with a wrong mean or a lost rumor are not ranked, and the headline gives reached', async () => {
  const mean = '--aggregate mean --loss 0.3 --redraw graph --protocol';
  const unequal = await compared(`${mean} push-sum,flow-updating`, KARATE);
  assert.match(unequal, /^No conclusion for push-sum: only 9.6 % .* right mean \(reached\)/);
  assert.not.match(unequal, /fastest|^ *rank/m);
  const crashes = await compared('--start source --redraw graph --crash 0,0.9@1 --explain', KARATE);
  assert.match(headline(crashes), /^The mean share of nodes reached falls from 100 % .* to 3.6 %/);
  assert.match(crashes, /no ratio: only 3.6 % .* \(reached\)/);
  assert.not.match(crashes, 'the ratio is');
  // Crashed nodes need not get the rumor.
  assert.match(
    await compared('--nodes 100 --start source --sources 10 --crash 0,0.1@2 --explain'),
    'the ratio is',
  );
});

test('the beliefs of an unplugged node are no deaths among healthy nodes', async () => {
  const flags =
    '--nodes 10 --protocol swim --latency 2ms --partition name=0@0s-400s --duration 400s --repetitions 5';
  const { healthy_deaths, deaths_among_healthy } = await outcomes(flags);
  assert.equal([healthy_deaths.events, deaths_among_healthy.events], [45, 0]);
  assert.match(headline(await summary(`${flags}`)), 'but never among healthy nodes');
});

test('a rollout of all nodes reports its false deaths, and nothing about healthy nodes', async () => {
  const roll = (nodes) =>
    summary(
      `--nodes 12 --protocol swim --latency 1ms --rolling-restart ${nodes}@10s:batch=2:down=6s:stagger=0s --repetitions 5 --explain`,
    );
  const names = Array.from({ length: 12 }, (_, node) => node).join('+');
  for (const selection of ['all', '12', `name=${names}`]) {
    const all = await roll(selection);
    assert.match(all, /Running nodes were declared dead 3 times per rollout/);
    assert.not.match(all, /among healthy/, selection);
  }
  assert.match(await roll('8'), 'deaths among healthy');
});

test('a limit that is met inside its interval comes with the reason', async () => {
  const limit = (runs) =>
    compared(
      `--nodes 6 --protocol flood --deadline 1s --require delivered_in_time>=99% --repetitions ${runs}`,
    );
  assert.match(await limit(21), /meets.*\(98\.\d+ to 100\).*one-sided tests/s);
  assert.not.match(await limit(30), 'one-sided tests');
});

test('the headline says how many items a crashed publisher never published', async () => {
  const flags =
    '--nodes 50 --protocol plumtree+hyparview --source 0 --crash 0.5@10s --duration 70s';
  const output = await summary(`${flags} --explain`);
  assert.match(
    headline(output),
    'The publisher was down in 18 of 30 runs, so 288 of 600 items were never published.',
  );
  assert.match(output, /Published items reach 9\d(\.\d+)? % of the surviving nodes/);
});

test('a share in time is shown beside the delivered share of the same, published, items', async () => {
  const output = await compared(
    '--nodes 40 --protocol flood,plumtree --deadline 200ms --crash 0.3@10s --source 0 --repetitions 10',
  );
  assert.match(output, 'were never published');
  assert.match(output, /^flood +100 % \([\d.]+ to 100\) /m);
});

test('answers say what a heading alone leaves open', async () => {
  const flood = '--nodes 10 --protocol flood';
  const explained = await summary(`${flood} --repetitions 5 --explain`);
  assert.match(explained, 'The load covers the time of 20 items, 3s apart.');
  assert.match(explained, 'An interval needs at least 26 runs for p99.');
  assert.match(
    await summary(`${flood} --items 3 --item-interval 20ms --repetitions 2`),
    'much of the traffic came after publishing had ended',
  );
  const restart = await summary(`${flood} --source 2 --restart name=2@9s-30s --repetitions 2`);
  assert.match(restart, 'delivers 100 % of what was published');
  assert.match(restart, 'also count the items that were never published.');
  assert.match(
    await summary(
      '--nodes 25 --protocol swim --items 10 --item-interval 200ms --source 3 --repetitions 2',
    ),
    'a superseded update counts as delivered when the newer one arrives.',
  );
  assert.match(
    await compared(
      '--nodes 30 --protocol flood,plumtree --require load_bytes_per_s<=1kB/s --repetitions 10',
    ),
    'with the lowest mean time to delivery of those shown to qualify.',
  );
  assert.match(
    await compared('--protocol push,push-pull --start source --crash 0.6@2 --explain', KARATE),
    'the busiest node is in exchanges per round.',
  );
});

test.run();
