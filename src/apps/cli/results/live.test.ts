import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync, gzipSync } from 'node:zlib';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { archiveOf, type Entry } from '../../../analysis/results/archive/archive.fixture.ts';
import { startS3Server } from '../../../storage/s3-server.fixture.ts';
import { filesBelow, gossip, gossipWith, inFolder } from '../command.fixture.ts';

const STORED = fileURLToPath(new URL('../../../../testing/data/results/format-2', import.meta.url));
const [LIVE, PREDICTED] = ['live-flood', 'time-flood'].map((kind) => join(STORED, kind));
const [FOLDER] = readdirSync(LIVE);
const { measurement } = JSON.parse(filesBelow(LIVE)[`${FOLDER}/manifest.json`]).spec;
const traceOf = (run: number) =>
  `${FOLDER}/_gossip/10-nodes/run-${run}/10-nodes-default_trace.csv.gz`;
const bytesOf = (key: string) => readFileSync(join(LIVE, key));

/** Each damage to run 2: its key, its new content, and what is said about it. */
const DAMAGED_TRACES: [string, Uint8Array, RegExp][] = [
  [
    traceOf(2),
    gzipSync(
      gunzipSync(bytesOf(traceOf(2)))
        .toString()
        .replace(',215\n', ',216\n'),
    ),
    /run-2\/\S+ is not a valid trace: line \d+: .* so the file has been changed/,
  ],
  [traceOf(2), bytesOf(traceOf(2)).subarray(0, 400), /run-2\/\S+ is not a valid trace: /],
  [traceOf(2), bytesOf(traceOf(1)), /run-2\/\S+: expected the trace of run 2 .*, found run 1 /],
];

test('verify says that it recomputes live runs, and does not call them repeated or played', () =>
  inFolder({}, async (folder) => {
    for (const results of [LIVE, PREDICTED]) cpSync(results, folder, { recursive: true });
    const all = await gossip('verify', folder);
    assert.equal([all.code, all.stdout], [0, '10 of 10 equal\n']);
    assert.match(all.stderr, 'not repeated: the outcomes of 5 live runs are recomputed from their');
    assert.match((await gossip('verify', LIVE, '--sample', '1')).stderr, 'checking 1 of 5 runs');
    assert.not.match((await gossip('verify', PREDICTED)).stderr, 'live');
  }));

test('verify names a changed row and a damaged trace, and checks the other runs', async () => {
  const changed = (key: string, from: RegExp, to: string) =>
    [key, bytesOf(key).toString().replace(from, to)] as const;
  const cases: [string, string | Uint8Array | null, RegExp][] = [
    ...DAMAGED_TRACES,
    [traceOf(2), null, /run-2\/\S+ is missing, and a live run cannot be reproduced from its seed/],
    [
      ...changed(`${FOLDER}/_gossip/10-nodes/runs-2-2.jsonl`, /"mean_ms":[\d.]+/, '"mean_ms":1'),
      /runs-2-2\.jsonl, line 1, field mean_ms: stored 1, recomputed \d\d/,
    ],
    [
      ...changed(`${FOLDER}/runs.csv`, /,2,7,(true|false),500,/, ',2,7,$1,501,'),
      /runs\.csv, line 3, column duration_ms: stored "501", recomputed "500"/,
    ],
  ];
  for (const [key, content, expected] of cases) {
    await inFolder({}, async (folder) => {
      cpSync(LIVE, folder, { recursive: true });
      if (content === null) rmSync(join(folder, key));
      else writeFileSync(join(folder, key), content);
      const { code, stdout } = await gossip('verify', folder);
      const [first, ...rest] = stdout.split('\n');
      assert.match(first, expected);
      assert.equal([code, rest], [1, ['4 of 5 equal', '']]);
    });
  }
});

test('traces pass through an archive and a bucket with the same bytes', () =>
  inFolder({}, async (folder) => {
    const server = await startS3Server('honored');
    try {
      const file = join(folder, 'live.tar.gz');
      const bucket = 's3://results';
      const packed = await gossip('results', 'export', LIVE, '--output', file);
      assert.equal([packed.code, packed.stderr], [0, '']);
      await gossipWith(server.environment, 'results', 'import', file, '--results', bucket);
      for (const key of Object.keys(filesBelow(LIVE))) {
        assert.is(Buffer.compare(server.objects.get(`results/${key}`)!.bytes, bytesOf(key)), 0);
      }
      assert.is((await gossipWith(server.environment, 'verify', bucket)).stdout, '5 of 5 equal\n');
    } finally {
      await server.stop();
    }
  }));

test('an archive with a damaged trace, or a trace of no live run, is refused whole', async () => {
  const [other] = readdirSync(PREDICTED);
  const cases: [string, string, Uint8Array, RegExp][] = [
    ...DAMAGED_TRACES.map((one): (typeof cases)[0] => [LIVE, ...one]),
    [LIVE, traceOf(6), bytesOf(traceOf(1)), /does not belong to the simulation 10-nodes-default/],
    [
      PREDICTED,
      `${other}/_gossip/calls/run-1/calls-default_trace.csv.gz`,
      bytesOf(traceOf(1)),
      /does not belong to the simulation calls-default/,
    ],
  ];
  for (const [results, key, content, expected] of cases) {
    const others = Object.keys(filesBelow(results)).filter((one) => one !== key);
    const entries = others.map((one): Entry => [one, readFileSync(join(results, one))]);
    await inFolder({}, async (folder) => {
      const file = join(folder, 'live.tar.gz');
      const to = join(folder, 'results');
      writeFileSync(file, await archiveOf([...entries, [key, content]]));
      const { code, stderr } = await gossip('results', 'import', file, '--results', to);
      assert.match(stderr, expected);
      assert.equal([code, filesBelow(to)], [2, {}]);
    });
  }
});

test('lists and tables say which runs are live, but only if some are', () =>
  inFolder({}, async (folder) => {
    const print = async (...flags: string[]) => (await gossip('results', folder, ...flags)).stdout;
    cpSync(PREDICTED, folder, { recursive: true });
    for (const format of [[], ...['table', 'csv', 'json'].map((one) => ['--format', one])]) {
      assert.not.match(await print(...format), /\blive\b|measurement|late\b|lateness|clock_unc/);
    }
    cpSync(LIVE, folder, { recursive: true });
    assert.match(
      await print(),
      new RegExp(` live\n.*\n10-nodes.* measurement ${measurement}\ncalls.* no\n$`),
    );
    assert.match(
      await print('--format', 'table'),
      new RegExp(` late .* true +${measurement}`, 's'),
    );
    const rows = JSON.parse(await print('--format', 'json'));
    assert.equal(
      [rows[0], rows[5]].map((row) => [row.live, row.measurement, row.is_late === null]),
      [
        ['true', measurement, false],
        ['false', null, true],
      ],
    );
  }));

const NAMES = ['live', 'measurement', 'is_late', 'lateness_p99_ms'];
const protocolWith = (declared: string) => `export default {
  summary: 'sends nothing', parameters: {}, ${declared}, start: () => null, publish() {}, receive() {} };`;
const each = (value: string) => NAMES.map((name) => `${name}: ${value}`).join();
const PROTOCOLS = {
  'counting.ts': protocolWith(`counters: { ${each("'a count'")} }`),
  'tuned.ts': protocolWith(
    `parameters: { ${each("{ type: 'number', description: 'x', default: 0 }")} }`,
  ),
};

test('counters and parameters may have the names of live columns, unless the runs are live', () =>
  inFolder(PROTOCOLS, async (folder) => {
    const flags = ['--nodes', '4', '--peers', '2', '--items', '1', '--protocols', folder];
    const run = (protocol: string, ...more: string[]) =>
      gossip('run', ...flags, '--protocol', protocol, '--results', join(folder, protocol), ...more);
    for (const protocol of ['counting', 'tuned']) {
      const simulated = await run(protocol, '--repetitions', '1');
      assert.is(simulated.code, 0, simulated.stderr);
      const { stdout } = await gossip('results', join(folder, protocol), '--format', 'json');
      const cells = Object.entries(JSON.parse(stdout)[0]);
      assert.equal(
        cells.filter(([name]) => NAMES.some((one) => name === one || name.endsWith(`_${one}`))),
        NAMES.map((name) => [name, 0]),
      );
    }
    const { stderr } = await run('counting', '--live', '--on', 'processes');
    assert.match(
      stderr,
      'the counter live has the same name as another result column: rename the counter',
    );
  }));

test('a page of live results has only their outcomes, and says so', () =>
  inFolder({}, async (folder) => {
    const { code, stderr } = await gossip(
      'page',
      'export',
      LIVE,
      '--output',
      join(folder, 'page.html'),
    );
    assert.is(code, 0);
    assert.match(stderr, /only the outcomes of \S+, because its runs are live: .* gossip serve/);
  }));

test.run();
