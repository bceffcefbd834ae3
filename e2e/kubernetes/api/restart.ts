// node e2e/kubernetes/api/restart.ts: runs a watch, a leader and a writer while ../shared/kube restarts the API server
// of the cluster that KUBECONFIG names.
import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import {
  CONFIG_MAP,
  connectKubernetes,
  getObjectKey,
  openCluster,
  watchAll,
} from '../../../src/kubernetes/api/index.ts';
import { campaign } from '../../../src/kubernetes/operator/lead/election.ts';
import { check, exitCode } from '../../../testing/report.ts';

const RESTART = fileURLToPath(new URL('../../../../shared/kube/restart', import.meta.url));
const namespace = 'default';
const labels = { app: 'restart' };
/** Time limit of each wait, in milliseconds. */
const BACK = 300_000;

const connection = await connectKubernetes();
const cluster = openCluster(connection, { fieldManager: 'gossip-check' });
const controller = new AbortController();
const { signal } = controller;
const notices: string[] = [];
const terms: AbortSignal[] = [];
const reported = new Map<string, string | undefined>();

const watched = watchAll(cluster, CONFIG_MAP, {
  namespaces: null,
  labels,
  onChange(key, object) {
    if (object === null) reported.delete(key);
    else reported.set(key, object.data?.x);
  },
  notice: (text) => notices.push(text),
  signal,
});
const led = campaign(
  { cluster, namespace, name: 'restart', identity: 'one', signal },
  async (term) => {
    terms.push(term);
    await new Promise((resolve) => term.addEventListener('abort', resolve));
  },
);
const leads = () => terms.length > 0 && !terms.at(-1)!.aborted;

await watched.synced;
await check('the API server is unavailable for 3 s', () => away(3));
await check('the API server is unavailable for 15 s: the leader steps down', async () => {
  const [before] = terms.slice(-1);
  const wrong = await away(15);
  return before.aborted ? wrong : [...wrong, 'it leads on'];
});
controller.abort();
await Promise.all([watched.ended, led]);
connection.close();
process.exitCode = exitCode();

/** Restarts the API server while objects are written. Returns the problems. */
async function away(seconds: number): Promise<string[]> {
  await until(leads);
  notices.length = 0;
  const before = unanswered();
  const restarted = new AbortController();
  const written = write(restarted.signal);
  await sleep(500);
  const wrong = await promisify(execFile)(RESTART, ['kube-apiserver', `${seconds}`])
    .then(() => sleep(3000))
    .finally(() => restarted.abort())
    .then(() => written);
  if (unanswered() === before) wrong.push('no write met the outage');
  await until(leads);
  const { items } = await cluster.list(CONFIG_MAP, null, { labels });
  const there = JSON.stringify(items.map((item) => [getObjectKey(item), item.data?.x]).sort());
  const known = () =>
    JSON.stringify([...watched.objects].map(([key, { data }]) => [key, data?.x]).sort());
  await until(() => known() === there);
  if (known() !== there) wrong.push(`known: ${known()}`, `there: ${there}`);
  if (JSON.stringify([...reported].sort()) !== there) wrong.push(`told: ${[...reported]}`);
  const [ended, works] = notices;
  if (notices.length !== 2 || !/trying again/.test(ended) || !/has recovered/.test(works))
    wrong.push(`${notices.length} notices`, ...notices);
  if (!leads()) wrong.push('there is no leader');
  return wrong;
}

/** Counts the attempts to write or delete an object that got no response. */
function unanswered(): number {
  return cluster.requests
    .filter(({ verb, status }) => ['patch', 'delete'].includes(verb) && status === 0)
    .reduce((sum, { count }) => sum + count, 0);
}

/** Writes and deletes objects until the signal. None of these calls may fail. */
async function write(signal: AbortSignal) {
  const failed: string[] = [];
  for (let change = 0; !signal.aborted; change++) {
    const metadata = { namespace, name: `restart-${change % 7}`, labels };
    const object = { metadata, data: { x: `${change}` } };
    const act =
      change % 5 === 4 ? cluster.delete(CONFIG_MAP, metadata) : cluster.apply(CONFIG_MAP, object);
    await act.catch((error) => failed.push(error.message));
    await sleep(20);
  }
  return failed;
}

async function until(what: () => boolean): Promise<void> {
  for (const end = performance.now() + BACK; !what() && performance.now() < end; ) await sleep(50);
}
