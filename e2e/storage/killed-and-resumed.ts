// node e2e/storage/killed-and-resumed.ts COUNT [WHERE [SERVER]]: kills the runner of a sweep of 200 runs with signal 9 at COUNT
// seeded random moments, in memory and on processes, with a folder and with a bucket. No object may be incomplete, and
// `gossip run --resume` must give the same results as an undisturbed sweep. Then two runners run one simulation at the
// same time. WHERE: only this entry of WHERE_PLAYED, or all. SERVER: an entry of S3_SERVERS (default: MinIO).
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { deriveKey, sequence } from '../../src/base/random/index.ts';
import { openStorage, type Storage } from '../../src/storage/index.ts';
import { differences, objectsOf } from '../../testing/objects.ts';
import { S3_SERVERS } from '../../testing/s3-servers.ts';

const SEED = 5;
const RUNS = 200;
const SWEEP = ['--algorithm', 'weighted_factor', '--favor', 'inside', '--factor', '1.5,3'];
const ARGUMENTS = ['examples/karate.yaml', ...SWEEP, '--repetitions', `${RUNS / 2}`];
const DEPLOYMENTS: Readonly<Record<string, readonly string[]>> = {
  memory: [],
  'memory, in blocks': ['--history', 'none'],
  processes: ['--on', 'processes', '--processes', '2', '--nodes-per-host', '17'],
};

const [, , counted, where = 'all', serverName = 'MinIO'] = process.argv;
const count = Number(counted);
if (!Number.isInteger(count) || count < 1)
  throw new Error('usage: node e2e/storage/killed-and-resumed.ts COUNT [WHERE [SERVER]]');
const random = sequence(deriveKey([SEED]));
const root = mkdtempSync(join(tmpdir(), 'gossip-resume-'));
const server = await S3_SERVERS[serverName]();
const environment = { ...process.env, ...server.environment };
let failures = 0;
let places = 0;
try {
  const cases = Object.entries(DEPLOYMENTS)
    .filter(([deployment]) => where === 'all' || deployment === where)
    .flatMap(([deployment, flags]) =>
      [newFolder, newBucket].map((newPlace) => ({ deployment, flags, newPlace })),
    );
  /** Objects of an undisturbed sweep, by the way it stores its runs. */
  const kept: Record<string, Map<string, string>> = {};
  const expectedOf = (flags: readonly string[]) => kept[String(flags.includes('--history'))];
  for (const { deployment, flags, newPlace } of cases) {
    const place = newPlace();
    const { code, stderr } = await simulate(place, ['--seed', `${SEED}`, ...flags]).ended;
    const objects = await objectsIn(place);
    kept[String(flags.includes('--history'))] ??= objects;
    const wrong = code === 0 ? differences(objects, expectedOf(flags)) : [stderr];
    report(`undisturbed, ${deployment}, ${kindOf(place)}: ${objects.size} objects`, wrong);
  }
  for (let moment = 0; moment < count; moment++) {
    for (const { deployment, flags, newPlace } of cases) {
      // The speed of the machine should not determine the moment. The pause makes any point of a write possible.
      const expected = expectedOf(flags);
      const objects = 1 + Math.floor(random() * (expected.size - 1));
      const pause = random() * 10;
      report(...(await killed(newPlace(), deployment, flags, objects, pause, expected)));
    }
  }
  for (const { deployment, flags, newPlace } of cases.slice(1, 5)) {
    const place = newPlace();
    const both = ['--seed', `${SEED}`, ...flags];
    const ends = await Promise.all([simulate(place, both).ended, simulate(place, both).ended]);
    const bad = ends.filter(({ code }) => code !== 0).map(({ stderr }) => stderr);
    const wrong = bad.length > 0 ? bad : differences(await objectsIn(place), expectedOf(flags));
    report(`two runners, ${deployment}, ${kindOf(place)}`, wrong);
  }
} finally {
  await server.stop();
  rmSync(root, { recursive: true });
}
process.exitCode = failures === 0 ? 0 : 1;

function newFolder(): string {
  return join(root, `place-${++places}`);
}

function newBucket(): string {
  return `s3://place-${++places}`;
}

function kindOf(place: string): string {
  return place.startsWith('s3:') ? serverName : 'folder';
}

/** Runs the sweep. Returns the process and its end. */
function simulate(place: string, flags: readonly string[]) {
  const program = ['bin/gossip.js', 'run', ...ARGUMENTS, '--results', place, ...flags];
  const child: ChildProcess = spawn(process.execPath, program, {
    env: environment,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let stderr = '';
  child.stderr?.on('data', (data) => {
    stderr += data;
  });
  const ended = new Promise<{ code: number | null; stderr: string }>((resolve, reject) => {
    child.once('error', reject);
    child.once('close', (code) => resolve({ code, stderr }));
  });
  return { child, ended };
}

/** Kills a sweep when this number of objects exists, checks them, resumes the sweep, and prints the problems. */
async function killed(
  place: string,
  deployment: string,
  flags: readonly string[],
  objects: number,
  pause: number,
  expected: ReadonlyMap<string, string>,
): Promise<[string, string[]]> {
  const { child, ended } = simulate(place, ['--seed', `${SEED}`, ...flags]);
  let over = false;
  ended.finally(() => {
    over = true;
  });
  const storage = await openStorage(place, environment);
  while (!over && (await sizeOf(storage)) < objects) await sleep(1);
  await sleep(pause);
  child.kill('SIGKILL');
  const { code } = await ended;
  // The sweep finished before the objects were counted.
  if (code !== null && objects > 1)
    return killed(
      kindOf(place) === 'folder' ? newFolder() : newBucket(),
      deployment,
      flags,
      objects >> 1,
      pause,
      expected,
    );
  const left = await objectsIn(place);
  const runs = [...left].reduce((sum, [key, text]) => sum + runsIn(key, text), 0);
  const half = differences(left, expected).filter((key) => left.has(key));
  const wrong = half.map((key) => `${key} is half there`);
  // The stored objects contain the seed.
  const again = await simulate(place, ['--resume', ...flags]).ended;
  if (again.code !== 0) wrong.push(again.stderr);
  wrong.push(...differences(await objectsIn(place), expected));
  if (kindOf(place) === 'folder') {
    const files = readdirSync(place, { recursive: true, encoding: 'utf8' });
    wrong.push(...files.filter((name) => name.endsWith('.tmp')));
  }
  if (code !== null) wrong.push('it finished before it was killed');
  return [`${deployment}, ${kindOf(place)}: killed with ${runs} of ${RUNS} runs`, wrong];
}

/** Returns the number of runs that an object marks as finished. */
function runsIn(key: string, text: string): number {
  if (key.endsWith('_run.json')) return 1;
  return key.endsWith('.jsonl') ? text.split('\n').length - 1 : 0;
}

async function sizeOf(storage: Storage): Promise<number> {
  let count = 0;
  for await (const _ of storage.list('')) count++;
  return count;
}

async function objectsIn(place: string): Promise<Map<string, string>> {
  return objectsOf(await openStorage(place, environment));
}

function report(what: string, wrong: readonly string[]): void {
  console.log(`${wrong.length === 0 ? 'ok   ' : 'FAIL '} ${what}`);
  for (const line of wrong.slice(0, 5)) console.log(`      ${line}`);
  if (wrong.length > 0) failures++;
}
