// node e2e/storage/minio.ts: tests a real MinIO server as the storage of results: whole simulations compared with the
// same in a folder, an outage of 10 s, a full disk (which needs root), and the messages for invalid settings.
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { withPublishedNodes } from '../../src/apps/cli/runner-command/published-nodes.fixture.ts';
import { readResources } from '../../src/simulator/requests/index.ts';
import { openStorage } from '../../src/storage/index.ts';
import { startMinio } from '../../testing/minio.ts';
import { differences, objectsOf } from '../../testing/objects.ts';
import { exitCode, report } from '../../testing/report.ts';

const OUTAGE = 10_000;
const SWEEP = ['run', 'examples/karate.yaml', 'examples/sweep.yaml'];
const CLUB = ['run', 'examples/karate.yaml', '--seed', '3', '--repetitions'];

const folder = mkdtempSync(join(tmpdir(), 'gossip-storage-'));
const minio = await startMinio();
try {
  await sameAsFolder('memory', [...SWEEP, '--seed', '1']);
  await sameAsFolder('processes', [...CLUB, '10', '--on', 'processes', '--processes', '2']);
  await sameAsFolder('below a prefix', [...CLUB, '2', '--history', 'changes'], '/deep/in/it');
  await publishedRunner();
  await outage();
  await interruptedWhileAway();
  await fullDisk();
  await typedWrong();
} finally {
  await minio.stop();
  rmSync(folder, { recursive: true });
}
process.exitCode = exitCode();

/** Runs the same simulation into a folder and a bucket. */
async function sameAsFolder(name: string, args: readonly string[], prefix = ''): Promise<void> {
  const title = name.replaceAll(' ', '-');
  const places = [join(folder, title), `s3://${title}${prefix}`];
  const ends = await Promise.all(
    places.map((place) => gossip([...args, '--results', place]).ended),
  );
  const wrong = ends.filter(({ code }) => code !== 0).map(({ stderr }) => stderr);
  const [here, there] = await Promise.all(places.map(objectsIn));
  wrong.push(...differences(here, there));
  if (ends[0].stdout !== ends[1].stdout) wrong.push('they print different answers');
  if (here.size === 0) wrong.push('there are no objects');
  report(`the same objects in a folder and in a bucket: ${name}, ${here.size} objects`, wrong);
}

/** A runner of nodes with the published protocol uses the published bucket if the environment names MinIO. */
async function publishedRunner(): Promise<void> {
  const { graphs } = await readResources(['examples/karate.yaml']);
  const shared = { ALGORITHM: 'default', REPETITIONS: '2', SEED: '7' };
  const said = {
    ...shared,
    SIMULATION: 'sim',
    SIMULATION_ID: '1',
    SERIES_SIMULATION: 'False',
    GRAPH_NAME: 'karate',
    ADJ_LIST: `${graphs[0].adjacencyText},`,
  };
  const wrong: string[] = [];
  const here = join(folder, 'seed');
  for (const more of [[], ['--results', here]]) {
    await withPublishedNodes(graphs[0].graph, 'sim-g0', shared, async (NODES) => {
      const { code, stderr } = await gossip(['runner', ...more], { ...said, NODES }).ended;
      if (code !== 0) wrong.push(stderr);
    });
  }
  const there = await objectsIn('s3://simulations');
  wrong.push(...differences(await objectsIn(here), there));
  report(
    `the runner of nodes with the published protocol: ${there.size} objects in the bucket simulations`,
    wrong,
  );
}

/** Fills the disk of the server during a simulation. */
async function fullDisk(): Promise<void> {
  const disk = join(folder, 'disk');
  mkdirSync(disk);
  execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=24m', 'gossip-test', disk]);
  try {
    const small = await startMinio(disk);
    const place = 's3://full';
    const args = [...CLUB, '5000', '--results', place];
    const { code, stderr } = await gossip(args, small.environment).ended;
    const wrong = code === 1 && /the bucket has reached its quota/.test(stderr) ? [] : [stderr];
    const objects = await objectsOf(await openStorage(place, small.environment));
    const rows = [...objects].filter(([key]) => key.endsWith('_run.json'));
    for (const [, row] of rows) JSON.parse(row);
    const [, finished] = /(\d+) of 5000 runs are finished/.exec(stderr) ?? [];
    if (!(rows.length >= Number(finished))) wrong.push(`${rows.length} rows: ${stderr}`);
    await small.stop();
    report(`MinIO's disk is full after ${rows.length} runs`, wrong);
  } finally {
    execFileSync('umount', ['--lazy', disk]);
  }
}

/** Stops the server for a while during a simulation. */
async function outage(): Promise<void> {
  const args = [...CLUB, '2000', '--history', 'summaries', '--results'];
  const there = gossip([...args, 's3://outage']);
  await objects('s3://outage', 100);
  await minio.halt();
  const begun = there.child.exitCode === null;
  await sleep(OUTAGE);
  await minio.start();
  const { code, stderr } = await there.ended;
  const here = join(folder, 'outage');
  const calm = await gossip([...args, here]).ended;
  const wrong = differences(await objectsIn(here), await objectsIn('s3://outage'));
  if (code !== 0 || calm.code !== 0) wrong.push(`exit codes ${code} and ${calm.code}: ${stderr}`);
  if (!begun) wrong.push('it had finished before the outage');
  const notices = stderr.match(/is not available/g)?.length;
  if (notices !== 1) wrong.push(`${notices} notices: ${stderr}`);
  report('MinIO is unavailable for 10 s during 2,000 runs', wrong);
}

/** Checks that Ctrl-C does not wait for an unavailable server, and that finished runs are kept. */
async function interruptedWhileAway(): Promise<void> {
  const args = [...CLUB, '2000', '--history', 'summaries', '--results', 's3://interrupted'];
  const { child, ended, said } = gossip(args);
  await objects('s3://interrupted', 100);
  await minio.halt();
  await said(/is not available/);
  child.kill('SIGINT');
  const { code, stderr } = await ended;
  await minio.start();
  const again = await gossip([...args, '--resume']).ended;
  const wrong: string[] = [];
  const [, finished] = /interrupted; (\d+) of 2000 runs are finished and stored/.exec(stderr) ?? [];
  if (code !== 130 || !(Number(finished) > 0)) wrong.push(`${code}: ${stderr}`);
  const [, found] = /skipped (\d+) of 2000 runs/.exec(again.stderr) ?? [];
  if (again.code !== 0 || !(Number(found) >= Number(finished))) wrong.push(again.stderr);
  report('interrupted while MinIO is unavailable, then resumed', wrong);
}

async function typedWrong(): Promise<void> {
  const cases: [string, Record<string, string>, RegExp][] = [
    ['a wrong password', { MINIO_PASSWORD: 'not-the-password' }, /rejects MINIO_PASSWORD/],
    ['an unknown user', { MINIO_USER: 'nobody' }, /does not know MINIO_USER/],
    ['a refused port', { MINIO_ENDPOINT: '127.0.0.1:1' }, /does not answer \(ECONNREFUSED\)/],
    ['TLS where there is none', { MINIO_USE_SSL: 'true' }, /does not speak TLS/],
    ['no password', { MINIO_PASSWORD: '' }, /MINIO_PASSWORD is empty/],
  ];
  for (const [what, environment, said] of cases) {
    const { code, stdout, stderr } = await gossip(
      [...CLUB, '1', '--results', 's3://wrong'],
      environment,
    ).ended;
    const right = code === 2 && stdout === '' && said.test(stderr) && !stderr.includes('    at ');
    report(`${what} is reported`, right ? [] : [`exit code ${code}: ${stdout}${stderr}`]);
  }
}

/** Starts a command; `said` waits for a text on standard error. */
function gossip(args: readonly string[], environment: Readonly<Record<string, string>> = {}) {
  const child = spawn(process.execPath, ['bin/gossip.js', ...args], {
    env: { ...process.env, ...minio.environment, ...environment },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let stdout = '';
  let stderr = '';
  child.stdout.on('data', (data) => {
    stdout += data;
  });
  child.stderr.on('data', (data) => {
    stderr += data;
  });
  const ended = new Promise<{ code: number | null; stdout: string; stderr: string }>(
    (resolve, reject) => {
      child.once('error', reject);
      child.once('close', (code) => resolve({ code, stdout, stderr }));
    },
  );
  const said = async (pattern: RegExp) => {
    while (child.exitCode === null && !pattern.test(stderr)) await sleep(20);
  };
  return { child, ended, said };
}

async function objectsIn(place: string): Promise<Map<string, string>> {
  return objectsOf(await openStorage(place, minio.environment));
}

/** Waits until this number of objects exists. */
async function objects(place: string, least: number): Promise<void> {
  const storage = await openStorage(place, minio.environment);
  for (let count = 0; count < least; await sleep(20)) {
    count = 0;
    for await (const _ of storage.list('')) count++;
  }
}
