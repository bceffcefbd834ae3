// node e2e/kubernetes/live.ts: runs live Simulations on the cluster that KUBECONFIG names, with deploy/try. No check
// depends on how punctual the hosts are.
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { csvRecords } from '../../src/simulator/results/index.ts';
import { openStorage, type Storage } from '../../src/storage/index.ts';
import { killed, podsOf } from '../../testing/kubernetes/faults.ts';
import {
  ended,
  kubectl,
  leftOf,
  NAMESPACE,
  notComplete,
  PATIENCE,
  read,
  remove,
  type Simulation,
  simulation,
  until,
  withStorage,
} from '../../testing/kubernetes/kubectl.ts';
import { check, exitCode } from '../../testing/report.ts';

const NAME = 'live-default';
const RUNS = 3;
const FLAGS = [
  '--live',
  '--protocol',
  'gossipsub',
  '--nodes',
  '12',
  '--nodes-per-host',
  '4',
  '--seed',
  '1',
  '--items',
  '3',
  '--item-interval',
  '200ms',
  '--warm-up',
  '2s',
  '--duration',
  '4s',
  '--rolling-restart',
  '4@1s:batch=2:down=300ms:wait=200ms:leave=true:grace=100ms:stagger=500ms',
  '--loss',
  '0.1@1s-2s',
  '--repetitions',
  `${RUNS}`,
  '--name',
  'live',
  '--on',
  'kubernetes',
  '--namespace',
  NAMESPACE,
];

const results = mkdtempSync(join(tmpdir(), 'gossip-live-on-'));
const gossip = (args: readonly string[], variables = {}) =>
  promisify(execFile)(process.execPath, ['bin/gossip.js', ...args], {
    env: { ...process.env, ...variables },
  });
const command = gossip(['run', ...FLAGS, '--results', results]);
// A check awaits it later.
command.catch(() => {});

try {
  await withStorage(async (storage, variables) => {
    await check('a host that is deleted in mid run costs that run only', () => lostHost(storage));
    const last = simulation(NAME);
    const folder = folderOf(last);
    await check('gossip verify passes on the results in MinIO', async () => {
      const { stdout } = await gossip(['verify', `s3://simulations/${folder}`], variables);
      return stdout.includes(`${RUNS} of ${RUNS} equal`) ? [] : [stdout];
    });
    await check('the status counts the late runs', () => lateRuns(storage, last));
    await check('gossip run downloads the traces and prints the prediction', async () => {
      const { stdout, stderr } = await command;
      const here = await runsIn(await openStorage(results, {}), folder);
      return [
        ...changed(await runsIn(storage, folder), here),
        ...(/^outcome +measured.* predicted/m.test(stdout) ? [] : [stdout]),
        ...(stderr.startsWith('gossip: 3 live runs take 18 s') ? [] : [stderr]),
      ];
    });
  });
  await check('only the runner remains, for its log, and nothing after the deletion', async () => {
    const others = () => leftOf(NAME).filter((name) => !/^(pod|job)\b.*-runner/.test(name));
    await until('the hosts and their objects are removed', PATIENCE, () => others().length === 0);
    await remove(NAME);
    return leftOf(NAME);
  });
} finally {
  command.child.kill();
  rmSync(results, { recursive: true });
}
process.exitCode = exitCode();

async function lostHost(storage: Storage): Promise<string[]> {
  let before = new Map<string, string>();
  await until('the first run is stored', PATIENCE, async () => {
    if (command.child.exitCode !== null) throw new Error((await command).stderr);
    const { items } = read<{ items: Simulation[] }>('get', 'simulations');
    const folder = folderOf(items.find(({ metadata }) => metadata.name === NAME));
    if (folder !== '') before = await runsIn(storage, folder);
    return before.size >= 2;
  });
  // The next run has begun by then, and two runs take far longer.
  await sleep(1500);
  killed(podsOf(NAME, 'host'));
  const last = await ended(NAME, PATIENCE);
  const after = await runsIn(storage, folderOf(last));
  const log = kubectl(['-n', NAMESPACE, 'logs', '-l', podsOf(NAME, 'runner'), '--tail=-1']);
  const again = new Set([...log.matchAll(/run (\d+): .*retrying the run/g)].map(([, n]) => n));
  return [
    ...notComplete(last),
    ...changed(before, after),
    ...(after.size === 2 * RUNS ? [] : [`traces and rows: ${[...after.keys()]}`]),
    ...(again.size === 1 && !again.has('1') ? [] : ['one later run must be replayed', log]),
  ];
}

async function lateRuns(storage: Storage, last: Simulation): Promise<string[]> {
  const table = await storage.get(`${folderOf(last)}/runs.csv`);
  const [header, ...rows] = csvRecords(new TextDecoder().decode(table!));
  const late = rows.filter((row) => row![header!.indexOf('is_late')] === '1').length;
  const isRight = rows.length === RUNS && last.status?.lateRuns === late;
  return isRight ? [] : [`${late} of ${rows.length} runs are late`, JSON.stringify(last.status)];
}

function folderOf(one?: Simulation): string {
  return (one?.status?.results ?? '').replace(/^.*\//, '');
}

/** Returns the traces and the rows of a simulation's runs, by key. */
async function runsIn(storage: Storage, folder: string): Promise<Map<string, string>> {
  const objects = new Map<string, string>();
  for await (const key of storage.list(`${folder}/`)) {
    if (!/(_trace\.csv\.gz|\.jsonl)$/.test(key)) continue;
    objects.set(key, Buffer.from((await storage.get(key))!).toString('base64'));
  }
  return objects;
}

function changed(before: Map<string, string>, after: Map<string, string>): string[] {
  return [...before].flatMap(([key, bytes]) => (after.get(key) === bytes ? [] : `differs: ${key}`));
}
