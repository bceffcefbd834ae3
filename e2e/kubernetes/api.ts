// node e2e/kubernetes/api.ts: checks the features of the API server that the operator needs, on the cluster that
// KUBECONFIG names, with Node and Deno: objects, watches, events, and a Lease with two candidates, of which one is
// killed. Also restarts an API server, in a separate cluster from ../shared/kube.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import {
  connectKubernetes,
  LEASE,
  NAMESPACE,
  openCluster,
} from '../../src/kubernetes/api/index.ts';
import { freePort } from '../../src/server/free-port.fixture.ts';
import { check, exitCode, report } from '../../testing/report.ts';

const KUBE = fileURLToPath(new URL('../../../shared/kube/', import.meta.url));
/** Time limit until a candidate leads, in milliseconds. */
const PATIENCE = 300_000;
const namespace = `gossip-leader-${process.pid}`;

run('Node', [process.execPath], 'e2e/kubernetes/api/conformance.ts');
if (spawnSync('deno', ['--version']).status === 0)
  run('Deno', ['deno', 'run', '-A'], 'e2e/kubernetes/api/conformance.ts');

const connection = await connectKubernetes();
const cluster = openCluster(connection, { fieldManager: 'gossip-check' });
await cluster.create(NAMESPACE, { metadata: { name: namespace } });
try {
  await leaders();
} finally {
  await cluster.delete(NAMESPACE, { name: namespace });
  connection.close();
}
await restart();
process.exitCode = exitCode();

/** Runs a program that prints the results of its checks. */
function run(
  name: string,
  [command, ...more]: readonly string[],
  program: string,
  environment: Readonly<Record<string, string>> = {},
): void {
  const { status, stdout, stderr } = spawnSync(command, [...more, program], {
    env: { ...process.env, ...environment },
    encoding: 'utf8',
  });
  process.stdout.write(stdout.replaceAll(/^(ok|FAIL) +/gm, (result) => `${result}${name}: `));
  if (status !== 0) report(`${name}: ${program}`, [`exit code ${status}`, stderr]);
}

/** A candidate in a separate process, and the times when it was the leader. */
function candidate(identity: string) {
  const args = ['e2e/kubernetes/api/candidate.ts', namespace, identity];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const times: number[] = [];
  child.stdout.on('data', (data) => times.push(...`${data}`.trim().split('\n').map(Number)));
  const ended = new Promise((resolve) => child.once('close', resolve));
  const end = (signal: NodeJS.Signals) => {
    child.kill(signal);
    return ended;
  };
  return { identity, times, end };
}

type Candidate = ReturnType<typeof candidate>;

async function leaders(): Promise<void> {
  const all = [candidate('a'), candidate('b')];
  let [leader, other] = all;
  try {
    await check('one of two candidates leads', async () => {
      await until(() => all.some(({ times }) => times.length > 0));
      if (leader.times.length === 0) [leader, other] = [other, leader];
      await sleep(5000);
      return other.times.length === 0 ? [] : ['so does the other'];
    });
    for (const signal of ['SIGKILL', 'SIGTERM'] as const) {
      const begin = Date.now();
      await leader.end(signal);
      const lease = await cluster.get(LEASE, { namespace, name: 'candidates' });
      // A leader that can release its Lease spares the next one the wait until it expires.
      const isKept = signal === 'SIGTERM' && lease?.spec?.holderIdentity === leader.identity;
      await until(() => other.times.length > 0);
      const took = other.times[0] - begin;
      report(
        `a new leader replaces one stopped by ${signal} after ${(took / 1000).toFixed(1)} s`,
        isKept ? ['the Lease was not released'] : [],
      );
      leader = other;
      other = candidate(`after ${signal}`);
      all.push(other);
      await sleep(3000);
    }
  } finally {
    await Promise.all(all.map(({ end }) => end('SIGTERM')));
  }
  report(`${all.length} candidates never have two leaders at the same time`, overlaps(all));
}

/** Returns the candidates that were leader between the first and the last time of another. */
function overlaps(all: readonly Candidate[]): string[] {
  const terms = all
    .filter(({ times }) => times.length > 0)
    .map(({ identity, times }) => ({ identity, begin: times[0], end: times.at(-1)! }))
    .sort((a, b) => a.begin - b.begin);
  return terms
    .slice(1)
    .filter(({ begin }, index) => begin <= terms[index].end)
    .map(({ identity, begin }) => `${identity} leads from ${begin}: ${JSON.stringify(terms)}`);
}

async function restart(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-api-'));
  const own = { MINIKLUSTER_STATE: join(folder, 'state'), MINIKLUSTER_PORT: `${await freePort()}` };
  const env = { ...process.env, ...own };
  try {
    const KUBECONFIG = execFileSync(`${KUBE}up`, { env, encoding: 'utf8' }).trim();
    run('restart', [process.execPath], 'e2e/kubernetes/api/restart.ts', { ...own, KUBECONFIG });
  } finally {
    execFileSync(`${KUBE}down`, ['--purge'], { env });
    rmSync(folder, { recursive: true, force: true });
  }
}

async function until(what: () => boolean): Promise<void> {
  for (const end = Date.now() + PATIENCE; !what(); await sleep(20))
    if (Date.now() > end) throw new Error('nobody leads');
}
