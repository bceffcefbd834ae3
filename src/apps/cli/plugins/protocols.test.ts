import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { filesBelow, gossip, inFolder, KARATE, timeless } from '../command.fixture.ts';

const EXAMPLE = fileURLToPath(
  new URL('../../../../examples/protocols/hear-twice.ts', import.meta.url),
);
const FILES = { 'mine/hear-twice.ts': readFileSync(EXAMPLE, 'utf8') };
const RUN = ['run', KARATE, '--protocol', 'hear-twice', '--seed', '1', '--repetitions', '2'];

/** Runs the custom protocol, and returns the path of the manifest and all written files. */
async function simulated(folder: string, name = 'results', ...more: string[]) {
  const results = join(folder, name);
  const { code, stderr } = await gossip(
    ...RUN,
    '--results',
    results,
    '--protocols',
    join(folder, 'mine'),
    ...more,
  );
  assert.is(code, 0, stderr);
  const files = filesBelow(results);
  const manifest = Object.keys(files).find((path) => path.endsWith('manifest.json'))!;
  return { manifest: join(results, manifest), files };
}

test('gossip protocols lists all protocols, with those of a folder', async () => {
  const { code, stdout } = await gossip(
    'protocols',
    '--format',
    'json',
    '--protocols',
    dirname(EXAMPLE),
  );
  assert.is(code, 0);
  const rows = JSON.parse(stdout);
  assert.equal(
    rows.find(({ name }) => name === 'hear-twice'),
    {
      name: 'hear-twice',
      summary:
        'both nodes tell each other their value, and believe a better one when they hear it twice',
      speakers: 'both',
      aggregates: ['minimum', 'maximum'],
      keepsMean: false,
      supports: { synchronous: false, fanOut: true, interest: true },
    },
  );
  const table = await gossip('protocols');
  assert.match(table.stdout, /push-sum .*--schedule synchronous/);
});

test('gossip protocols lists timed protocols with their parameters and presets', async () => {
  const { stdout } = await gossip('protocols');
  assert.match(stdout, /heartbeat=1s +the time between two heartbeats/);
  assert.match(stdout, /--preset ethereum +d=8 dLow=6 heartbeat=700ms windows=6/);
  const rows = JSON.parse((await gossip('protocols', '--format', 'json')).stdout);
  const { timed, aggregates } = rows.find(({ name }) => name === 'gossipsub');
  assert.equal([timed.parameters.d.default, timed.warmUp, aggregates], [6, 90_000, []]);
});

test('gossip protocols lists membership protocols with their names elsewhere, defaults and +', async () => {
  const { stdout } = await gossip('protocols', '--protocols', dirname(EXAMPLE));
  const [, table] = stdout.split('│ membership protocol');
  const words = table.replace(/[│\s]+/g, ' ');
  assert.not.match(table, '…');
  for (const part of [
    '(memberlist: ProbeInterval; Consul: probe_interval)',
    'gossipToDead=60s, --warm-up 240s, --stream-timeout 30s',
    '(paper: ARWL; iroh: active_random_walk_length)',
    '--warm-up 600s, --items 20, --item-size 200B, --stream-timeout 10s',
    'patience=3s',
    '--protocol plumtree+hyparview',
  ]) {
    assert.match(words, part);
  }
});

slow(test)('gossip protocols check accepts a membership protocol without publish', async () => {
  const { code, stdout } = await gossip(
    'protocols',
    'check',
    join(dirname(EXAMPLE), 'heartbeat.ts'),
  );
  assert.equal([code, stdout.endsWith('no problems found\n')], [0, true]);
});

const TIMED = readFileSync(join(dirname(EXAMPLE), 'announce.ts'), 'utf8');

for (const [what, text, code, printed] of [
  ['nothing', TIMED, 0, /mine\.ts: no problems found/],
  [
    'a misspelled handler',
    TIMED.replace('receive(', 'recieve('),
    2,
    /should recieve be called receive\?/,
  ],
  [
    'two misnamed handlers',
    TIMED.replace('receive(', 'onReceive(').replace('publish:', 'onPublish:'),
    2,
    /should onPublish be called publish\?/,
  ],
  [
    'the line that throws',
    TIMED.replace('node.has(', 'node.hat('),
    1,
    /mine\.ts: runs: line 18: receive of node \d+ failed/,
  ],
  [
    'a harmless fault',
    TIMED.replace(
      '{ kind, item }) {',
      'message) { const { kind, item } = message; message.item++;',
    ),
    0,
    /message changed: .*\n.*no problems found/,
  ],
] as const) {
  test(`gossip protocols check names ${what} in a timed protocol`, () =>
    inFolder({ 'mine.ts': text }, async (folder) => {
      const result = await gossip('protocols', 'check', join(folder, 'mine.ts'));
      assert.match(result.stdout + result.stderr, printed);
      assert.is(result.code, code);
    }));
}

slow(test)('gossip protocols check exits with 1 if there are problems', () =>
  inFolder(FILES, async (folder) => {
    const file = join(folder, 'mine/hear-twice.ts');
    const good = await gossip('protocols', 'check', file);
    assert.equal([good.code, good.stdout], [0, `${file}: no problems found\n`]);
    writeFileSync(file, FILES['mine/hear-twice.ts'].replace('=> isBetter', '=> !isBetter'));
    const bad = await gossip('protocols', 'check', file);
    assert.is(bad.code, 1);
    assert.match(bad.stdout, `${file}: news: `);
  }),
);

slow(test)('a custom protocol executes the same runs in memory, in threads and on processes', () =>
  inFolder(FILES, async (folder) => {
    const memory = await simulated(folder, 'memory', '--jobs', '1');
    const threads = await simulated(folder, 'threads', '--jobs', '2');
    const processes = await simulated(
      ...([folder, 'processes', '--on', 'processes', '--processes', '2'] as const),
      '--nodes-per-host',
      '17',
    );
    const expected = timeless(memory.files);
    assert.equal(timeless(threads.files), expected);
    const there = Object.entries(timeless(processes.files));
    const stored = there.filter(([path]) => !path.endsWith('timings.csv'));
    assert.equal(Object.fromEntries(stored), expected);
  }),
);

test('repeats a custom protocol only with permission, and only if its file is the same', () =>
  inFolder(FILES, async (folder) => {
    const { manifest, files } = await simulated(folder);
    const again = ['run', '--from', manifest, '--results', join(folder, 'again')];
    const verify = ['verify', join(folder, 'results'), KARATE];
    rmSync(join(folder, 'mine'), { recursive: true });
    for (const command of [again, verify]) {
      const { code, stderr } = await gossip(...command);
      assert.is(code, 2, stderr);
      assert.match(stderr, /hear-twice is a custom protocol, whose code runs only with your permi/);
    }
    const copies = join(dirname(manifest), '_gossip/_protocols');
    const named = ['--protocols', copies];
    const repeated = await gossip(...again, ...named);
    assert.is(repeated.code, 0, repeated.stderr);
    assert.equal(filesBelow(join(folder, 'again')), files);
    assert.match((await gossip(...verify, ...named)).stdout, '2 of 2 equal');
    const { protocol } = JSON.parse(readFileSync(manifest, 'utf8'));
    writeFileSync(join(copies, 'hear-twice.ts'), "throw new Error('it was run');");
    const changed = await gossip(...again, ...named);
    assert.is(changed.code, 2);
    assert.match(changed.stderr, `but ${protocol.sha256} was expected`);
  }));

test('names the folder and the fix if a protocol cannot be used', async () => {
  const unknown = await gossip('run', KARATE, '--protocol', 'hear-twice');
  assert.is(unknown.code, 2);
  assert.match(unknown.stderr, /unknown protocol "hear-twice"\. Available: push-pull, /);
  const missing = await gossip('run', KARATE, '--protocols', '/no/such/folder');
  assert.match(missing.stderr, /the protocol directory \S+no.such.folder does not exist/);
  const mean = await gossip(...RUN, '--protocols', dirname(EXAMPLE), '--aggregate', 'mean');
  assert.match(mean.stderr, 'protocol hear-twice cannot compute the mean');
});

test.run();
