// node e2e/kubernetes/default-deployment.ts: checks which pods a Simulation without `deployment` gets, on the cluster
// that KUBECONFIG names, with deploy/try. Ports 51051 and 51052 must be free.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { documented } from '../../testing/kubernetes/documented.ts';
import { podsOf } from '../../testing/kubernetes/faults.ts';
import {
  apply,
  circle,
  ended,
  kubectl,
  NAMESPACE,
  notComplete,
  objectsInCluster,
  objectsInMemory,
  PATIENCE,
  read,
  remove,
  simulation,
  simulationOf,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import { differences } from '../../testing/objects.ts';
import { check, exitCode } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';

const NODES = 5;
const GRAPH = circle('circle-5', NODES);
/** The name that the documented commands expect. */
const ENDLESS = 'villages';
const ADDRESS = '127.0.0.1:51052';
const grpcurl = execFileSync(
  'testing/go-tool',
  ['github.com/fullstorydev/grpcurl/cmd/grpcurl@v1.9.4'],
  { encoding: 'utf8' },
).trim();

/** Returns a Simulation with only fields of the original Python implementation, and any further ones. */
function original(name: string, more: object = {}): object {
  return simulationOf(name, GRAPH.metadata, {
    algorithm: 'weighted_factor_complex_memory',
    repetitions: 4,
    visualize: true,
    randomInitialization: true,
    factor: [1.25],
    priorPartnerFactor: [0.75],
    simulationProperties: { test: '42' },
    ...more,
  });
}

/** Waits for a Simulation, and returns how its objects differ from those in memory. */
async function compareWithMemory(resource, deployment: string): Promise<string[]> {
  const done = await ended(resource.metadata.name, PATIENCE);
  assert.deepEqual(notComplete(done), []);
  assert.equal(done.status.deployment, deployment);
  const expected = await objectsInMemory([GRAPH, resource], done.status.seed);
  assert(expected.size > 0);
  return differences(await objectsInCluster(done), expected);
}

/** Calls gossip.Gossip/History on a pod, with the credentials of its runner. */
async function callHistory(pod: string) {
  const [{ data }] = read('get', 'secret', '-l', `gossip.io/simulation=${ENDLESS}`).items;
  const secret = (key: string) => Buffer.from(data[key], 'base64').toString();
  const folder = temporaryFolder();
  const files = Object.entries({ cert: 'cert', key: 'key', cacert: 'ca' }).flatMap(
    ([flag, part]) => {
      writeFileSync(join(folder, part), secret(`runner-${part}.pem`));
      return [`-${flag}`, join(folder, part)];
    },
  );
  const forward = spawn('kubectl', ['-n', NAMESPACE, 'port-forward', pod, '51052:50051']);
  const exited = once(forward, 'exit');
  try {
    await Promise.race([once(forward.stdout, 'data'), exited]);
    const access = ['-authority', 'host.gossip.internal', '-H', `gossip-token: ${secret('token')}`];
    const args = [...files, ...access, '-emit-defaults', ADDRESS, 'gossip.Gossip/History'];
    return JSON.parse(execFileSync(grpcurl, args, { encoding: 'utf8' }));
  } finally {
    forward.kill();
    await exited;
  }
}

async function checkPods(): Promise<string[]> {
  apply(original(ENDLESS, { repetitions: 100_000, visualize: false }));
  await until('a run is stored', PATIENCE, () => simulation(ENDLESS).status?.runs?.done);
  const { items } = read('get', 'pods', '-l', podsOf(ENDLESS, 'host'));
  assert.equal(items.length, NODES);
  for (const { metadata } of items)
    assert(Array.isArray((await callHistory(metadata.name)).valueEntries));
  assert.match(
    documented('docs/operate/kubernetes/operate.md', 'Looking into a host'),
    /^gossip_value\{/m,
  );
  await remove(ENDLESS);
  return [];
}

function checkKind(name: string, more: object, deployment: string): Promise<string[]> {
  const resource = original(name, more);
  apply(resource);
  return compareWithMemory(resource, deployment);
}

async function checkEarlierStatus(): Promise<string[]> {
  const resource = original('earlier', { suspend: true });
  apply(resource);
  await ended('earlier', PATIENCE, ['Suspended']);
  const patch = (fields: object, ...flags: string[]) =>
    kubectl([
      '-n',
      NAMESPACE,
      'patch',
      'sim',
      'earlier',
      '--type=merge',
      '-p',
      JSON.stringify(fields),
      ...flags,
    ]);
  patch({ status: { deployment: null } }, '--subresource=status');
  patch({ spec: { suspend: false } });
  return compareWithMemory(resource, 'hosts');
}

try {
  apply(GRAPH);
  await check("the original's form of Simulation gives pods that answer gossip.Gossip", checkPods);
  await check('its node services store the objects of memory', () =>
    checkKind('original', {}, 'node-services'),
  );
  await check('with tls: true, it gets hosts, which store them too', () =>
    checkKind('encrypted', { tls: true }, 'hosts'),
  );
  await check('one that was accepted without a recorded kind keeps hosts', checkEarlierStatus);
} finally {
  await remove(ENDLESS, 'original', 'encrypted', 'earlier');
  kubectl(['-n', NAMESPACE, 'delete', 'graph', '--ignore-not-found', GRAPH.metadata.name]);
}
process.exitCode = exitCode();
