import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { JOB, KubernetesError, NETWORK_POLICY, SECRET, SERVICE } from '../../api/index.ts';
import { GRAPH, SIMULATION } from '../../api/kinds.ts';
import { type ClientFixture, clientFixture } from '../client.fixture.ts';
import { createObjectNames, LABELS, REQUESTED_ANNOTATION } from '../names.ts';
import { parseRawSimulation } from '../simulation.ts';
import { lead } from './lead.ts';

const COMPLETE = { conditions: [{ type: 'Complete', status: 'True' }] };

function graph(cluster: ClientFixture, name: string, adjacencyList = ['0 1', '1 2', '2']): void {
  cluster.put(GRAPH, {
    metadata: { name, namespace: 'n', labels: { series: 's' } },
    spec: { adjacencyList },
  } as object);
}

function simulation(
  cluster: ClientFixture,
  name: string,
  spec: object = {},
  labels: Readonly<Record<string, string>> = {},
): void {
  cluster.put(SIMULATION, {
    metadata: { name, namespace: 'n', uid: `uid-${name}`, labels },
    spec: { graphSelector: { matchLabels: { series: 's' } }, randomInitialization: true, ...spec },
  } as object);
}

const names = (name: string, index = 0) => createObjectNames({ name, uid: `uid-${name}` }, index);
const statusOf = (cluster: ClientFixture, name: string) =>
  parseRawSimulation(cluster.find(SIMULATION, name)).status;

/** Waits until a condition holds. Fails the test if it never does. */
async function until(what: string, holds: () => boolean): Promise<void> {
  for (let waited = 0; waited < 60_000; waited += 5) {
    if (holds()) return;
    await sleep(5);
  }
  throw new Error(`it never came: ${what}`);
}

/** Runs a leader until the test has ended. */
async function leading(
  cluster: ClientFixture,
  use: (reported: string[]) => Promise<void>,
): Promise<void> {
  const controller = new AbortController();
  const reported: string[] = [];
  const led = lead(
    {
      cluster,
      namespaces: ['n'],
      settings: {
        image: 'gossip:test',
        pullPolicy: undefined,
        installedAt: null,
        simulationsAtOnce: 4,
        maxHosts: 10,
        results: 's3://simulations',
        storageSecret: 'gossip-storage',
      },
      recorder: {
        record: ({ metadata }, { reason }) => void reported.push(`${metadata?.name} ${reason}`),
        flush: async () => {},
      },
      reconciled: () => {},
      notice: () => {},
    },
    controller.signal,
  );
  try {
    await use(reported);
  } finally {
    controller.abort();
    await led.ended;
  }
}

const state = (cluster: ClientFixture, name: string, wanted: string) =>
  until(`${name} is ${wanted}`, () => statusOf(cluster, name).state === wanted);

function ready(cluster: ClientFixture, name: string, index = 0): void {
  cluster.setStatus(JOB, names(name, index).hosts, { ready: 3 });
  cluster.setStatus(JOB, names(name, index).runner, { ready: 1 });
}

test('runs a Simulation: creates its objects in order, and removes them at the end', async () => {
  const cluster = clientFixture();
  graph(cluster, 'g');
  simulation(cluster, 'a', { seed: 3 });
  await leading(cluster, async (reported) => {
    const { hosts, runner, secret } = names('a');
    await until('the runner is made', () => cluster.names(JOB).includes(runner));
    assert.equal(cluster.changes, [
      'status Simulation a',
      'status Simulation a',
      `apply NetworkPolicy ${hosts}`,
      `create Secret ${secret}`,
      `apply Service ${hosts}`,
      `create Job ${hosts}`,
      `create Job ${runner}`,
    ]);
    ready(cluster, 'a');
    await state(cluster, 'a', 'Running');
    cluster.setStatus(JOB, runner, COMPLETE);
    await state(cluster, 'a', 'Complete');
    assert.is(statusOf(cluster, 'a').seed, 3);
    assert.match(statusOf(cluster, 'a').results ?? '', /^s3:\/\/simulations\/a-[0-9a-f]{8}$/);
    assert.equal(cluster.names(JOB), [runner]);
    for (const kind of [SERVICE, NETWORK_POLICY, SECRET]) assert.equal(cluster.names(kind), []);
    assert.equal(reported, ['a Queued', 'a StartingAlone', 'a Playing', 'a Complete']);
  });
});

test('another operator changes nothing when it takes over, in every state', async () => {
  const cluster = clientFixture();
  graph(cluster, 'g');
  simulation(cluster, 'a');
  const steps = [
    () => {},
    () => ready(cluster, 'a'),
    () => cluster.setStatus(JOB, names('a').runner, COMPLETE),
  ];
  for (const [index, wanted] of ['Starting', 'Running', 'Complete'].entries()) {
    steps[index]();
    await leading(cluster, async () => {
      await state(cluster, 'a', wanted);
      if (wanted === 'Starting') await until('all is made', () => cluster.names(JOB).length === 2);
      await sleep(20);
    });
    const before = cluster.changes.length;
    await leading(cluster, () => sleep(50));
    assert.equal(cluster.changes.slice(before), [], wanted);
  }
});

test('writes an Event for running Simulations when an operator becomes the leader', async () => {
  const cluster = clientFixture();
  for (const [name, word] of Object.entries({ a: 'Running', b: 'Complete' })) {
    simulation(cluster, name);
    cluster.setStatus(SIMULATION, name, { state: word });
  }
  await leading(cluster, async (reported) => {
    await until('it is told', () => reported.length > 0);
    assert.is(reported[0], 'a LeaderChanged');
    assert.not.ok(reported.includes('b LeaderChanged'));
  });
});

test('refuses a Simulation without a Graph, and runs it when the Graph exists', async () => {
  const cluster = clientFixture();
  simulation(cluster, 'a');
  simulation(cluster, 'b', { algorithm: 'nothing' });
  await leading(cluster, async () => {
    await state(cluster, 'a', 'Refused');
    await state(cluster, 'b', 'Refused');
    assert.match(
      statusOf(cluster, 'a').progress ?? '',
      /^spec\.graphSelector \(series: s\) matches no Graph/,
    );
    assert.match(statusOf(cluster, 'b').progress ?? '', /^spec\.algorithm: unknown algorithm/);
    graph(cluster, 'g');
    await state(cluster, 'a', 'Starting');
  });
});

test('refuses a Simulation that needs more hosts than allowed', async () => {
  const cluster = clientFixture();
  graph(
    cluster,
    'g',
    Array.from({ length: 11 }, (_, i) => (i < 10 ? `${i} ${i + 1}` : `${i}`)),
  );
  simulation(cluster, 'a');
  await leading(cluster, async () => {
    await state(cluster, 'a', 'Refused');
    assert.match(statusOf(cluster, 'a').progress ?? '', /11 .*10/);
  });
});

test("fails with the API server's message if it refuses an object", async () => {
  const cluster = clientFixture();
  graph(cluster, 'g');
  simulation(cluster, 'a');
  cluster.refuse(
    JOB,
    new KubernetesError('input', 'cannot patch jobs.batch "a": forbidden', {
      status: 403,
      reason: 'Forbidden',
      retryAfter: null,
    }),
  );
  await leading(cluster, async () => {
    await state(cluster, 'a', 'Failed');
    assert.is(statusOf(cluster, 'a').progress, 'cannot patch jobs.batch "a": forbidden');
    for (const kind of [JOB, SERVICE, NETWORK_POLICY, SECRET])
      assert.equal(cluster.names(kind), []);
  });
});

test('retries after a temporary failure', async () => {
  const cluster = clientFixture();
  graph(cluster, 'g');
  simulation(cluster, 'a');
  cluster.refuse(SERVICE, new Error('not now'));
  await leading(cluster, async () => {
    await until('a Secret is made', () => cluster.names(SECRET).length === 1);
    cluster.refuse(SERVICE, null);
    await until('the runner is made', () => cluster.names(JOB).length === 2);
    assert.is(cluster.changes.filter((change) => change.startsWith('create Secret')).length, 1);
  });
});

test('creates a deleted runner again, and changes nothing else', async () => {
  const cluster = clientFixture();
  graph(cluster, 'g');
  simulation(cluster, 'a');
  await leading(cluster, async () => {
    await state(cluster, 'a', 'Starting');
    await until('all is made', () => cluster.names(JOB).length === 2);
    ready(cluster, 'a');
    await state(cluster, 'a', 'Running');
    const { hosts, runner } = names('a');
    const before = cluster.changes.length;
    await cluster.delete(JOB, { namespace: 'n', name: runner });
    await until('the runner is made', () => cluster.names(JOB).length === 2);
    const applied = cluster.changes.slice(before);
    assert.ok(applied.includes(`create Job ${runner}`));
    assert.not.ok(applied.includes(`create Job ${hosts}`), 'its pods could not be changed');
  });
});

test('runs a series graph by graph beside another Simulation, and leaves nothing after deletion', async () => {
  const cluster = clientFixture();
  graph(cluster, 'g1');
  graph(cluster, 'g2', ['0 1', '1']);
  simulation(cluster, 'a');
  await leading(cluster, async () => {
    await state(cluster, 'a', 'Starting');
    simulation(cluster, 'b', { deployment: 'memory', parallelism: 2 });
    await state(cluster, 'b', 'Queued');
    ready(cluster, 'a');
    await state(cluster, 'b', 'Starting');
    cluster.setStatus(JOB, names('b').hosts, { ready: 1 });
    await state(cluster, 'b', 'Running');
    cluster.setStatus(JOB, names('a').runner, COMPLETE);
    await until('the second graph', () => cluster.names(JOB).includes(names('a', 1).runner));
    assert.is(cluster.find(JOB, names('a', 1).hosts).spec?.completions, 2);
    assert.is(cluster.names(JOB).includes(names('a').hosts), false);
    cluster.setStatus(JOB, names('b').hosts, COMPLETE);
    await state(cluster, 'b', 'Complete');
    for (const name of ['a', 'b']) await cluster.delete(SIMULATION, { namespace: 'n', name });
    for (const kind of [JOB, SERVICE, NETWORK_POLICY, SECRET])
      assert.equal(cluster.names(kind), []);
    await sleep(20);
    assert.equal(cluster.names(JOB), [], 'and nothing is made again');
  });
});

test("in a queue of Kueue, hosts wait suspended, the runner follows, and Kueue's changes are kept", async () => {
  const cluster = clientFixture();
  graph(cluster, 'g');
  const labels = { 'kueue.x-k8s.io/queue-name': 'lab', other: 'x' };
  simulation(cluster, 'a', {}, labels);
  const { hosts, runner } = names('a');
  const kueue = (suspend: boolean, status: object) => {
    const job = cluster.find(JOB, hosts);
    cluster.put(JOB, { ...job, spec: { ...job.spec!, suspend }, status } as object);
  };
  await leading(cluster, async () => {
    await until('the hosts are made', () => cluster.names(JOB).length === 1);
    const { metadata, spec } = cluster.find(JOB, hosts);
    assert.equal([spec?.suspend, spec?.parallelism], [true, 3]);
    assert.is(metadata?.labels?.['kueue.x-k8s.io/queue-name'], 'lab');
    assert.is(metadata?.labels?.other, undefined);
    await sleep(20);
    assert.equal(cluster.names(JOB), [hosts]);
    kueue(false, { startTime: new Date().toISOString() });
    await until('the runner is made', () => cluster.names(JOB).includes(runner));
    assert.equal(
      Object.keys(cluster.find(JOB, runner).metadata?.labels ?? {}).includes(
        'kueue.x-k8s.io/queue-name',
      ),
      false,
    );
    ready(cluster, 'a');
    await state(cluster, 'a', 'Running');
    kueue(true, {});
    await until('the runner goes', () => !cluster.names(JOB).includes(runner));
    await state(cluster, 'a', 'Queued');
    assert.is(cluster.changes.filter((change) => change === `create Job ${hosts}`).length, 1);
  });
});

test('requests pods again that a quota refused, by a change of their Job', async () => {
  const cluster = clientFixture();
  graph(cluster, 'g');
  simulation(cluster, 'a');
  const { hosts } = names('a');
  await leading(cluster, async () => {
    await until('both Jobs are made', () => cluster.names(JOB).length === 2);
    const job = cluster.find(JOB, hosts);
    const creationTimestamp = new Date(Date.now() - 60_000).toISOString();
    const status = { startTime: creationTimestamp, active: 1 };
    cluster.put(JOB, {
      ...job,
      metadata: { ...job.metadata, creationTimestamp },
      status,
    } as object);
    const asked = () => cluster.find(JOB, hosts).metadata?.annotations?.[REQUESTED_ANNOTATION];
    await until('they are asked for', () => asked() !== undefined);
    assert.is(cluster.find(JOB, hosts).spec?.parallelism, 3);
  });
});

test('does not touch Jobs of others', async () => {
  const cluster = clientFixture();
  const labels = { [LABELS.managedBy]: 'gossip-operator' };
  cluster.put(JOB, { metadata: { name: 'other', namespace: 'n', labels } });
  await leading(cluster, () => sleep(20));
  assert.equal(cluster.changes, []);
});

test.run();
