import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { DEPLOYMENT, JOB, KubernetesError, type Pod } from '../api/index.ts';
import { clientFixture } from '../operator/client.fixture.ts';
import { LABELS, MANAGER } from '../operator/names.ts';
import { describePodProblem, fetchPod, resolvePodTemplate } from './fetch.ts';

const { signal } = new AbortController();
const RUNNER = { image: 'earlier:1', imagePullSecrets: [{ name: 'pull' }], storageSecret: 'then' };
const OWNER = { name: 'sim', uid: 'uid-of-sim' };
const SIMULATION = { ...OWNER, runner: RUNNER };

function containers(image: string, secret?: string) {
  const envFrom = secret === undefined ? [] : [{ secretRef: { name: secret } }];
  return { containers: [{ name: 'c', image, envFrom }] };
}

const operator = (namespace: string) => ({
  metadata: {
    name: 'gossip-operator',
    namespace,
    labels: { [LABELS.name]: 'gossip', [LABELS.component]: 'operator' },
  },
  spec: { selector: {}, template: { spec: containers('operators:1') } },
});

const job = (name: string, uid: string, spec: object) => ({
  metadata: {
    name,
    namespace: 'n',
    labels: { [LABELS.managedBy]: MANAGER },
    ownerReferences: [{ apiVersion: 'gossip.io/v1', kind: 'Simulation', name: 'x', uid }],
  },
  spec: { template: { spec: { ...spec } } },
});

test('copies the template from a Job of the simulation, or else from the operator', async () => {
  const cluster = clientFixture();
  const template = () => resolvePodTemplate([SIMULATION], cluster, 'n', signal);
  cluster.put(DEPLOYMENT, operator('elsewhere'));
  assert.is((await template()).image, 'operators:1');
  cluster.put(JOB, job('others', 'uid-of-other', containers('others:1', 'theirs')));
  cluster.put(JOB, job('hosts', SIMULATION.uid, containers('hosts:1')));
  assert.is((await template()).image, 'operators:1');
  const where = { nodeSelector: { disk: 'fast' }, imagePullSecrets: [{ name: 'pull' }] };
  cluster.put(JOB, job('runner', SIMULATION.uid, { ...where, ...containers('mine:1', 'store') }));
  const pod = fetchPod('p', 'n', [SIMULATION], await template());
  assert.equal(
    [pod.spec?.containers[0].image, pod.spec?.containers[0].envFrom, pod.spec?.nodeSelector],
    ['mine:1', [{ secretRef: { name: 'store' } }], where.nodeSelector],
  );
  assert.equal(pod.metadata?.ownerReferences?.[0], {
    apiVersion: 'gossip.io/v1',
    kind: 'Simulation',
    ...OWNER,
  });
});

/** Returns the pod's spec for a simulation whose Jobs are gone, as JSON has it. */
async function withoutJobs(
  cluster: Parameters<typeof resolvePodTemplate>[1],
  simulation: object = {},
) {
  const template = await resolvePodTemplate(
    [{ ...SIMULATION, ...simulation }],
    cluster,
    'n',
    signal,
  );
  const { containers, ...pod } = fetchPod('p', 'n', [SIMULATION], template).spec!;
  return JSON.parse(JSON.stringify({ ...pod, ...containers[0] }));
}

function withOperator(args: string[]) {
  const cluster = clientFixture();
  const own = { name: 'operator', image: 'operators:1', args, envFrom: [{ prefix: 'OTEL_' }] };
  const spec = {
    priorityClassName: 'gossip-operator',
    nodeSelector: { pool: 'system' },
    containers: [{ name: 'proxy', image: 'proxy:1' }, own],
  };
  cluster.put(DEPLOYMENT, { ...operator('n'), spec: { selector: {}, template: { spec } } });
  return cluster;
}

test("without Jobs, uses the runner's Secret and the operator's image", async () => {
  const { envFrom, image } = await withoutJobs(withOperator(['operator', '--storage-secret=now']));
  assert.equal([envFrom, image], [[{ secretRef: { name: 'then' } }], 'operators:1']);
  assert.is((await withoutJobs(withOperator(['operator', '--image=own:2']))).image, 'own:2');
});

test("without Jobs, runs where the Simulation's pods ran, not where the operator does", async () => {
  const cluster = withOperator(['operator']);
  const pod = {
    nodeSelector: { disk: 'fast' },
    tolerations: [{ key: 'lab', operator: 'Exists' }],
    priorityClassName: 'low',
    imagePullSecrets: [{ name: 'own' }],
  };
  const placed = await withoutJobs(cluster, { pod });
  const plain = await withoutJobs(cluster);
  for (const [field, value] of Object.entries(pod)) {
    assert.equal(placed[field], value, field);
    assert.is(plain[field], undefined, field);
  }
});

test("without Jobs, needs no rights in the operator's namespace", async () => {
  const cluster = clientFixture();
  const answer = { status: 403, reason: 'Forbidden', retryAfter: null };
  const list: typeof cluster.list = async (kind, namespace, options) => {
    if (namespace === null) throw new KubernetesError('input', 'forbidden', answer);
    return cluster.list(kind, namespace, options);
  };
  const pod = await withoutJobs({ ...cluster, list });
  assert.equal(
    [pod.image, pod.imagePullSecrets, pod.envFrom],
    ['earlier:1', [{ name: 'pull' }], [{ secretRef: { name: 'then' } }]],
  );
});

test('reports why a pod does not run in the words of Kubernetes', () => {
  const problem = (status: Pod['status']) => describePodProblem({ status });
  assert.is(problem({}), null);
  const waiting = { reason: 'ErrImagePull', message: 'no such image' };
  assert.is(
    problem({
      conditions: [{ type: 'Ready', status: 'False', message: 'containers with unready status' }],
      containerStatuses: [
        {
          name: 'fetch',
          image: '',
          imageID: '',
          ready: false,
          restartCount: 0,
          state: { waiting },
        },
      ],
    }),
    'ErrImagePull: no such image',
  );
  const message = '0/1 nodes are available: 1 Insufficient cpu.';
  assert.is(
    problem({
      conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }],
    }),
    `Unschedulable: ${message}`,
  );
  assert.is(problem({ reason: 'Evicted' }), 'Evicted');
});

test.run();
