// node e2e/storage/read-back.ts: reads results back: 10,000 runs as every kind of table within 200 MiB of memory, from
// their runs.csv and from separate objects. Then reads the same simulation, and one of the published system, from a
// folder and from a bucket of a real MinIO.
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { asStored } from '../../src/apps/cli/command.fixture.ts';
import { createDirectoryStorage } from '../../src/storage/index.ts';
import { startMinio } from '../../testing/minio.ts';
import { differences, objectsOf } from '../../testing/objects.ts';
import { publicData } from '../../testing/public-data.ts';
import { skip } from '../../testing/report.ts';

const RUNS = 10_000;
const MAX = 200;
const MAX_FILES = 100;
const MAX_BYTES = 30e6;
const PUBLISHED = publicData('published/example/objects');

/** Makes a process write its maximum memory, in KiB, to the file that PEAK names. */
const LEAVES_PEAK = `data:text/javascript,${encodeURIComponent(`import { writeFileSync } from 'node:fs';
process.on('exit', () => writeFileSync(process.env.PEAK, String(process.resourceUsage().maxRSS)));`)}`;

const folder = mkdtempSync(join(tmpdir(), 'gossip-results-'));
try {
  inLittleMemory();
  await inBucket();
} finally {
  rmSync(folder, { recursive: true });
}

/** Runs a command in a separate process. Returns its output and its maximum memory, in MiB. */
function gossip(args: readonly string[], environment: Readonly<Record<string, string>> = {}) {
  const PEAK = join(folder, 'peak');
  const program = ['--import', LEAVES_PEAK, 'bin/gossip.js'];
  const { status, stdout, stderr } = spawnSync(process.execPath, [...program, ...args], {
    encoding: 'utf8',
    env: { ...process.env, ...environment, PEAK },
    maxBuffer: 2 ** 28,
  });
  if (status !== 0) throw new Error(`gossip ${args.join(' ')} ended with ${status}: ${stderr}`);
  return { stdout, memory: Number(readFileSync(PEAK, 'utf8')) / 1024 };
}

function report(what: string, wrong: readonly string[]): void {
  console.log(`${wrong.length === 0 ? 'ok  ' : 'FAIL'}  ${what}`);
  for (const line of wrong.slice(0, 10)) console.log(`      ${line}`);
  if (wrong.length > 0) process.exitCode = 1;
}

function inLittleMemory(): void {
  const results = join(folder, 'many');
  const karate = ['run', 'examples/karate.yaml', '--seed', '1', '--history', 'none'];
  gossip([...karate, '--repetitions', String(RUNS), '--results', results]);
  const [simulation] = readdirSync(results);
  const files = readdirSync(results, { recursive: true, withFileTypes: true }).filter((entry) =>
    entry.isFile(),
  );
  const bytes = files.reduce(
    (sum, { parentPath, name }) => sum + statSync(join(parentPath, name)).size,
    0,
  );
  report(
    `${RUNS} runs without histories: ${files.length} files, ${(bytes / 1e6).toFixed(1)} MB`,
    files.length < MAX_FILES && bytes < MAX_BYTES ? [] : ['too much'],
  );
  const table = join(results, simulation, 'runs.csv');
  const expected = readFileSync(table, 'utf8');
  const parquet = ['--format', 'parquet', '--output', join(folder, 'runs.parquet')];
  for (const from of ['their runs.csv', 'their individual records']) {
    if (from !== 'their runs.csv') renameSync(table, join(folder, 'runs.csv'));
    for (const more of [
      [],
      ['--format', 'csv'],
      ['--format', 'json'],
      ['--format', 'table'],
      parquet,
    ]) {
      const { stdout, memory } = gossip(['results', results, ...more]);
      const wrong: string[] = [];
      if (memory > MAX) wrong.push(`more than ${MAX} MiB`);
      if (more[1] === 'csv' && asStored(stdout, expected) !== expected)
        wrong.push('it differs from runs.csv');
      if (more[1] === 'json' && JSON.parse(stdout).length !== RUNS) wrong.push('runs are missing');
      report(
        `${RUNS} runs from ${from}, ${more[1] ?? 'the list'}: ${memory.toFixed(0)} MiB`,
        wrong,
      );
    }
  }
  const file = join(folder, 'many.tar.gz');
  const packed = gossip(['results', 'export', results, '--output', file]);
  const there = join(folder, 'there');
  const restored = gossip(['results', 'import', file, '--results', there]);
  for (const [what, { memory }] of Object.entries({ export: packed, import: restored })) {
    report(
      `${RUNS} runs, ${what}: ${memory.toFixed(0)} MiB`,
      memory > MAX ? [`more than ${MAX} MiB`] : [],
    );
  }
}

async function inBucket(): Promise<void> {
  const results = join(folder, 'few');
  gossip([
    'run',
    'examples/karate.yaml',
    '--seed',
    '2',
    '--repetitions',
    '100',
    '--results',
    results,
  ]);
  const minio = await startMinio();
  try {
    if (existsSync(PUBLISHED)) cpSync(PUBLISHED, results, { recursive: true });
    else skip('the published example in a bucket', `${PUBLISHED} is missing`);
    const place = 's3://simulations/below/it';
    for (const name of readdirSync(results)) {
      const file = join(folder, `${name}.tar.gz`);
      gossip(['results', 'export', results, name, '--output', file]);
      gossip(['results', 'import', file, '--results', place], minio.environment);
    }
    const both = (...args: string[]) =>
      [results, place].map((where) => {
        const words = args.map((word) => (word === 'WHERE' ? where : word));
        return gossip(words, minio.environment).stdout;
      });
    for (const args of [
      ['results', 'WHERE'],
      ['results', 'WHERE', '--format', 'csv'],
      ['verify', 'WHERE', '--seed', '1'],
    ]) {
      const [here, there] = both(...args);
      console.log(here.split('\n').slice(0, 4).join('\n'));
      report(
        `${args.join(' ')}: the output is the same for a bucket and a folder`,
        here === there ? [] : [there],
      );
    }
    for (const name of readdirSync(results)) {
      const file = join(folder, 'back.tar.gz');
      gossip(['results', 'export', `${place}/${name}`, '--output', file], minio.environment);
      gossip(['results', 'import', file, '--results', join(folder, 'back')]);
    }
    const [before, after] = [results, join(folder, 'back')].map(createDirectoryStorage);
    const wrong = differences(await objectsOf(before), await objectsOf(after));
    report('copied back from the bucket: the same objects and bytes', wrong);
  } finally {
    await minio.stop();
  }
}
