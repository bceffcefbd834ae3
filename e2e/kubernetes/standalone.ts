// node e2e/kubernetes/standalone.ts: disturbs the clusters of `gossip configure --period --format kubernetes` while a
// client writes, and checks that no acknowledged write is lost, and what the pods know of each other. On the cluster
// that KUBECONFIG names, which needs Gossip's image but no operator.
import assert from 'node:assert/strict';
import { execFileSync, execSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gossip, gossipWith } from '../../src/apps/cli/command.fixture.ts';
import { daysAgo } from '../../src/apps/cli/configure/days-ago.fixture.ts';
import { ZONE_LABEL } from '../../src/kubernetes/standalone/stateful-set.ts';
import { kubectl, PATIENCE, until } from '../../testing/kubernetes/kubectl.ts';
import { check, exitCode, skip } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import {
  countSynced,
  deleteByForce,
  killProcess,
  waitForLoss,
  withWatches,
} from './standalone/members.ts';
import {
  createNamespace,
  deleteNamespace,
  inNamespace,
  NAMESPACE,
  runClient,
  startClient,
  startWriter,
  withForwardedPort,
} from './standalone/namespace.ts';

/** Longer than a node waits for neighbors that it cannot reach, before it is ready without them. */
const REJECTED_MS = 20_000;
const folder = temporaryFolder();
/** Older versions do not copy the zone of a machine to its pods. */
const hasPodZones =
  Number.parseInt(JSON.parse(kubectl(['version', '-o', 'json'])).serverVersion.minor, 10) >= 35;
/** The machines without a zone, which get one for a part of the checks. */
const zoneless = kubectl(['get', 'nodes', '-l', `!${ZONE_LABEL}`, '-o', 'name']).match(/\S+/g);

createNamespace(8 + 5);
try {
  await checkJoining();
  if (exitCode() === 0) await checkGraph();
} finally {
  labelMachines(`${ZONE_LABEL}-`);
  deleteNamespace();
}
process.exitCode = exitCode();

async function checkJoining(): Promise<void> {
  const name = 'gossip';
  await step(
    'five pods join from nothing with TLS, and a put through one is read through all',
    async () => {
      const createSecret = await daysAgo(800, () => configure('--nodes', '5'));
      runInShell(createSecret);
      assert.throws(() => runInShell(createSecret), /already exists/);
      startClient(name);
      await settle(name, 5);
      await spread(name, 'first');
    },
  );
  await step('the members have no zone unless their machines have one', () => checkZones(name));
  const stopWriter = startWriter(name);
  await step('a renewal replaces no pod, and changes no client', () => renew(name));
  await step('all know of a pod whose process is killed', async () => {
    await timeLoss(name, 'kill -9', killProcess);
    await until('the container runs again', PATIENCE, () => {
      const { restarts, isReady } = listPods(name)[2];
      return restarts === 1 && isReady;
    });
  });
  await step('all know of a pod that is deleted by force, and it returns', async () => {
    await withoutNewPods(() => timeLoss(name, 'kubectl delete --force', deleteByForce));
    await settle(name, 5);
  });
  for (const replicas of [8, 4]) {
    await step(`kubectl scale makes ${replicas} pods`, async () => {
      inNamespace('scale', 'statefulset', name, `--replicas=${replicas}`);
      await settle(name, replicas);
      await spread(name, `among-${replicas}`);
    });
  }
  labelMachines(`${ZONE_LABEL}=east`);
  await step('a rolling restart replaces all pods, and shows only left and alive', () =>
    roll(name),
  );
  await step('the members have the zones of their machines', () => checkZones(name));
  await step('a wrong PEER_TOKEN stops a rolling restart at the first pod', () =>
    rollWrongToken(name),
  );
  await step('all pods return after they are deleted at once', async () => {
    await withoutNewPods(() => inNamespace('delete', 'pods', '-l', selectPods(name)));
    await settle(name, 4);
  });
  await checkWrites(name, stopWriter);
}

/** The first certificate is in its last month. */
async function renew(name: string): Promise<void> {
  const before = listPods(name);
  const ca = join(folder, 'ca-of-client.pem');
  writeFileSync(ca, readFileSync(join(folder, 'cluster.tls', 'ca.pem')));
  assert.match(inNamespace('logs', `${name}-0`), /tls\.crt expires at/);
  await configure('--nodes', '5');
  const renewed = readFileSync(join(folder, 'cluster.tls', 'node.pem'), 'utf8').trim();
  const token = inNamespace('get', `secret/${name}-tokens`, '-o', 'jsonpath={.data.GOSSIP_TOKEN}');
  await withForwardedPort(name, async (port) => {
    const scrape = ['-fsS', '--cacert', ca, '-w', '%{certs}', `https://localhost:${port}/metrics`];
    await until('a pod serves the renewed certificate', PATIENCE, () =>
      execFileSync('curl', scrape, { encoding: 'utf8' }).includes(renewed),
    );
    const inspect = ['inspect', `127.0.0.1:${port}`, '--tls-ca', ca];
    const { code, stderr } = await gossipWith({ GOSSIP_TOKEN: atob(token) }, ...inspect);
    assert.equal(code, 0, stderr);
  });
  for (const suffix of ['', '.svc', '.svc.cluster.local'])
    runClient(name, 'list', `${name}.${NAMESPACE}${suffix}`);
  assert.deepEqual(listPods(name), before);
}

function labelMachines(label: string): void {
  if (zoneless) kubectl(['label', ...zoneless, label]);
}

/** Waits until each pod lists itself and the others with the zones of their machines. */
async function checkZones(name: string): Promise<void> {
  const pods = listPods(name);
  const readZone = (machine: string) =>
    JSON.parse(kubectl(['get', 'node', machine, '-o', 'json'])).metadata.labels[ZONE_LABEL];
  const zones = new Map(
    pods.map(({ pod, machine }) => [pod, hasPodZones ? readZone(machine) : undefined]),
  );
  for (const { host } of pods) {
    await until(`${host} knows the zones ${[...zones.values()]}`, PATIENCE, () => {
      const members = runClient(name, 'members', host) as Record<string, string>[];
      const alive = members.filter(({ status }) => status === 'alive');
      return alive.length > 2 && alive.every(({ name, zone }) => zone === zones.get(name));
    });
  }
}

/** Only prints how soon the others know of a killed pod, because that depends on the load of the machine. */
function timeLoss(name: string, how: string, kill: (pod: string) => number): Promise<void> {
  const pods = listPods(name);
  return withWatches(
    name,
    pods.map(({ host }) => host),
    async (messages) => {
      const killedAt = kill(pods[2].pod);
      const losses = await waitForLoss(messages, pods[2].pod, pods.length - 1);
      const times = losses.map(({ status, at }) => `${status} after ${at - killedAt} ms`);
      console.log(`      ${how}: ${times.join(', ')}`);
    },
  );
}

function roll(name: string): Promise<void> {
  const pods = listPods(name);
  return withWatches(
    name,
    pods.map(({ host }) => host),
    async (messages) => {
      inNamespace('rollout', 'restart', 'statefulset', name);
      await settle(name, pods.length);
      await until(
        'the new pods are watched',
        PATIENCE,
        () => countSynced(messages) === pods.length,
      );
      const others = messages.filter(({ status }) => status === 'suspect' || status === 'failed');
      assert.equal(others.length, 0, JSON.stringify(others));
      for (const { pod } of pods) await waitForLoss(messages, pod, pods.length - 1);
    },
  );
}

async function rollWrongToken(name: string): Promise<void> {
  const secret = `secret/${name}-tokens`;
  const setToken = (PEER_TOKEN: string) =>
    inNamespace('patch', secret, '-p', JSON.stringify({ data: { PEER_TOKEN } }));
  const right = inNamespace('get', secret, '-o', 'jsonpath={.data.PEER_TOKEN}');
  const before = listPods(name);
  setToken(btoa('not-the-token-of-the-others'));
  inNamespace('rollout', 'restart', 'statefulset', name);
  await until('the last pod runs again', PATIENCE, () => {
    const last = listPods(name)[3];
    return last?.isRunning && last.uid !== before[3].uid;
  });
  await sleep(REJECTED_MS);
  const after = listPods(name);
  setToken(right);
  assert.deepEqual(after.slice(0, 3), before.slice(0, 3));
  assert.equal(after[3].isReady, false);
}

async function checkGraph(): Promise<void> {
  const name = 'ring';
  const graph = join(folder, `${name}.txt`);
  const flags = [graph, '--algorithm', 'custom', '--strategies', folder];
  const strategy = `export default {
    summary: 'prefers hubs',
    parameters: {},
    measures: ['degree'],
    weigh: (view, _, out) => out.set(view.measures.degree.subarray(0, view.degree)),
  };`;
  writeFileSync(join(folder, 'custom.js'), strategy);
  await step('a ring of five sites starts, with a custom strategy', async () => {
    writeFileSync(graph, 'a b\nb c\nc d\nd e\ne a\n');
    runInShell(await configure(...flags));
    startClient(name);
    await settle(name, 5);
  });
  await step('the sites have the zones of their machines', () => checkZones(name));
  const stopWriter = startWriter(name);
  await step('the same graph replaces no pod', async () => {
    const before = listPods(name);
    await configure(...flags);
    await settle(name, 5);
    assert.deepEqual(listPods(name), before);
  });
  await step('a write spreads past a deleted pod', async () => {
    await withoutNewPods(async () => {
      inNamespace('delete', 'pod', `${name}-1`);
      await spread(name, 'the-long-way');
      assert.equal(listPods(name).length, 4);
    });
    await settle(name, 5);
  });
  await step('the removal of the middle site replaces all pods', async () => {
    const before = listPods(name);
    writeFileSync(graph, 'a b\nb d\nd e\ne a\n');
    await configure(...flags);
    await settle(name, 4);
    assert(listPods(name).every(({ uid }, index) => uid !== before[index].uid));
  });
  await checkWrites(name, stopWriter);
}

/** Each step builds on the ones before it, so after a failure it would only wait for its time limit. */
async function step(what: string, action: () => Promise<void>): Promise<void> {
  if (exitCode() !== 0) return skip(what, 'an earlier step failed');
  await check(what, () => action().then(() => []));
}

/** Writes a file, and applies it with its certificate. Returns the printed command that creates the tokens. */
async function configure(...args: string[]): Promise<string> {
  const file = join(folder, 'cluster.yaml');
  const flags = ['--period', '1s', '--format', 'kubernetes', '--output', file, '--force'];
  const { code, stderr } = await gossip('configure', ...args, ...flags, '--namespace', NAMESPACE);
  assert.equal(code, 0, stderr);
  runInShell(/renew it: (.*)/.exec(stderr)[1]);
  inNamespace('apply', '-f', file);
  return /printf .*/.exec(stderr)[0];
}

function runInShell(command: string): void {
  execSync(command, { stdio: 'pipe' });
}

/** Keeps deleted pods from returning, and so from helping, until an action has ended. */
async function withoutNewPods(action: () => unknown): Promise<void> {
  inNamespace('create', 'quota', 'no-pods', '--hard=pods=0');
  await action();
  inNamespace('delete', 'quota', 'no-pods');
}

function selectPods(name: string): string {
  return `app.kubernetes.io/instance=${name}`;
}

function listPods(name: string) {
  const { items } = JSON.parse(inNamespace('get', 'pods', '-l', selectPods(name), '-o', 'json'));
  return items.map(({ metadata, spec, status }) => ({
    uid: metadata.uid,
    pod: metadata.name,
    machine: spec.nodeName,
    host: `${metadata.name}.${name}-peers.${NAMESPACE}.svc`,
    revision: metadata.labels['controller-revision-hash'],
    restarts: status.containerStatuses?.[0].restartCount,
    isRunning: status.phase === 'Running',
    isReady: status.containerStatuses?.[0].ready && !metadata.deletionTimestamp,
  }));
}

/** Waits until a cluster has exactly this many pods, all ready and up to date. None may have crashed. */
async function settle(name: string, replicas: number): Promise<void> {
  await until(`${replicas} pods of ${name} are ready`, PATIENCE, async () => {
    // After a quota has refused its pods, the controller backs off for up to 17 minutes, unless the object changes.
    inNamespace('annotate', 'statefulset', name, '--overwrite', `checked-at=${Date.now()}`);
    await sleep(1000);
    const { metadata, status } = JSON.parse(inNamespace('get', 'statefulset', name, '-o', 'json'));
    const pods = listPods(name);
    assert(!pods.some(({ restarts }) => restarts > 0), 'a container has restarted');
    return (
      status.observedGeneration === metadata.generation &&
      pods.length === replicas &&
      pods.every(({ isReady, revision }) => isReady && revision === status.updateRevision)
    );
  });
}

/** Puts a key through the first pod, and waits until all pods have it. */
async function spread(name: string, key: string): Promise<void> {
  runClient(name, 'put', listPods(name)[0].host, key);
  await waitForKeys(name, [key]);
}

async function waitForKeys(name: string, keys: readonly string[]): Promise<void> {
  for (const { host } of listPods(name)) {
    await until(`${host} has ${keys.length} keys`, PATIENCE, () =>
      new Set(runClient(name, 'list', host)).isSupersetOf(new Set(keys)),
    );
  }
}

async function checkWrites(name: string, stop: ReturnType<typeof startWriter>): Promise<void> {
  const { acknowledged, failed } = await stop();
  await step(
    `each pod has all ${acknowledged.length} acknowledged writes; ${failed} failed`,
    () => {
      assert(acknowledged.length > failed, 'most writes failed');
      return waitForKeys(name, acknowledged);
    },
  );
}
