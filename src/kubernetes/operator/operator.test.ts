import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { withCollector } from '../../server/telemetry/collector.fixture.ts';
import { DEPLOYMENT, JOB, LEASE } from '../api/index.ts';
import { GRAPH, SIMULATION } from '../api/kinds.ts';
import { type ClientFixture, clientFixture } from './client.fixture.ts';
import { createObjectNames } from './names.ts';
import { runOperator } from './operator.ts';
import { parseRawSimulation } from './simulation.ts';

/** Environment variables that runners get in addition to their assignment. */
const ENVIRONMENT = { OTEL_EXPORTER_OTLP_ENDPOINT: 'http://collector:4318' };

function withSimulation(uid = 'u'): ClientFixture {
  const cluster = clientFixture();
  cluster.put(GRAPH, {
    metadata: { name: 'g', namespace: 'n' },
    spec: { adjacencyList: ['0 1', '1'] },
  } as object);
  cluster.put(SIMULATION, {
    metadata: {
      name: 'a',
      namespace: 'n',
      uid,
      creationTimestamp: '2026-11-23T06:00:00Z',
    },
    spec: { graphSelector: { matchLabels: { name: 'g' } } },
  } as object);
  return cluster;
}

function installed(cluster: ClientFixture, creationTimestamp: string): void {
  cluster.put(DEPLOYMENT, {
    metadata: { name: 'gossip-operator', namespace: 'home', creationTimestamp },
    spec: {
      template: {
        spec: {
          imagePullSecrets: [{ name: 'registry' }],
          containers: [
            { name: 'proxy', image: 'other' },
            { name: 'operator', image: 'gossip:9', imagePullPolicy: 'Never' },
          ],
        },
      },
    },
  } as object);
}

function operate(cluster: ClientFixture, signal: AbortSignal, image?: string): Promise<void> {
  return runOperator({
    cluster,
    installation: { namespace: 'home', deployment: 'gossip-operator', image },
    namespaces: ['n'],
    settings: {
      simulationsAtOnce: 1,
      maxHosts: 10,
      results: 's3://simulations',
      storageSecret: 'gossip-storage',
      environment: ENVIRONMENT,
    },
    port: 0,
    identity: 'me',
    notice: () => {},
    signal,
  });
}

async function until(holds: () => boolean): Promise<void> {
  for (let waited = 0; waited < 60_000; waited += 5) {
    if (holds()) return;
    await sleep(5);
  }
  throw new Error('it never came');
}

test('gives pods the image of its Deployment, and keeps them when it stops and releases its Lease', async () => {
  const cluster = withSimulation();
  installed(cluster, '2026-11-23T05:00:00Z');
  const controller = new AbortController();
  const operated = operate(cluster, controller.signal);
  const { hosts, runner } = createObjectNames({ name: 'a', uid: 'u' }, 0);
  await until(() => cluster.names(JOB).length === 2);
  assert.is(cluster.find(LEASE, 'gossip-operator').spec?.holderIdentity, 'me');
  controller.abort();
  await operated;
  const pod = cluster.find(JOB, hosts).spec!.template.spec!;
  const [container] = pod.containers;
  assert.equal([container.image, container.imagePullPolicy], ['gossip:9', 'Never']);
  assert.equal(pod.imagePullSecrets, [{ name: 'registry' }]);
  assert.equal(cluster.names(JOB).sort(), [hosts, runner]);
  assert.is(cluster.find(LEASE, 'gossip-operator').spec?.holderIdentity, '');
});

test('records a Simulation as a trace with its UID if the environment enables traces', async () => {
  const uid = '0f8fad5b-d9cb-469f-a165-70867728950e';
  const cluster = withSimulation(uid);
  installed(cluster, '2026-11-23T05:00:00Z');
  const spans = await withCollector(async () => {
    const controller = new AbortController();
    const operated = operate(cluster, controller.signal);
    await until(() => cluster.names(JOB).length === 2);
    controller.abort();
    await operated;
  });
  assert.equal(
    spans.map(({ service, name, traceId }) => [service, name, traceId]),
    ['accepting', 'queued'].map((name) => ['gossip-operator', name, uid.replaceAll('-', '')]),
  );
  const { hosts, runner } = createObjectNames({ name: 'a', uid }, 0);
  const reported = (name: string) =>
    cluster
      .find(JOB, name)
      .spec!.template.spec!.containers[0].env!.filter(({ name }) => name in ENVIRONMENT)
      .map(({ value }) => value);
  assert.equal([reported(hosts), reported(runner)], [[], Object.values(ENVIRONMENT)]);
});

test('does not run Simulations that are older than the installation', async () => {
  const cluster = withSimulation();
  installed(cluster, '2026-11-23T07:00:00Z');
  const controller = new AbortController();
  const operated = operate(cluster, controller.signal);
  const status = () => parseRawSimulation(cluster.find(SIMULATION, 'a')).status;
  await until(() => status().state === 'Refused');
  assert.match(status().progress ?? '', /was created before this operator/);
  controller.abort();
  await operated;
});

test('without a Deployment, requires an image and runs all Simulations', async () => {
  const cluster = withSimulation();
  const controller = new AbortController();
  try {
    await operate(cluster, controller.signal);
    assert.unreachable();
  } catch (error) {
    assert.match(
      (error as Error).message,
      /no Deployment gossip-operator .*"deployment" or "image"/,
    );
  }
  const operated = operate(cluster, controller.signal, 'localhost/mine:1');
  await until(() => cluster.names(JOB).length === 2);
  controller.abort();
  await operated;
});

test.run();
