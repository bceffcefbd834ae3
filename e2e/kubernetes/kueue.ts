// node e2e/kubernetes/kueue.ts: tests Simulations in a queue of Kueue, on the cluster that KUBECONFIG names. Runs
// install-kueue if Kueue is missing.
import { execFileSync } from 'node:child_process';
import {
  apply,
  circle,
  ended,
  kubectl,
  NAMESPACE,
  notComplete,
  objectsInCluster,
  objectsInMemory,
  read,
  remove,
  type Simulation,
  simulation,
  simulationOf,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import { differences } from '../../testing/objects.ts';
import { check, exitCode } from '../../testing/report.ts';

const RUN_TIMEOUT = 300;
const NODES = 40;
/** Number of pods that the queue admits at the same time, which is enough for one Simulation. */
const PODS = 5;
const GRAPH = circle('circle', NODES);
const HOSTS = { deployment: 'hosts', nodesPerHost: NODES / PODS };
const WORKERS = { deployment: 'memory', parallelism: PODS };

if (!kubectl(['api-resources', '--api-group=kueue.x-k8s.io', '-o', 'name']).includes('localqueues'))
  execFileSync('testing/kubernetes/install-kueue', { stdio: ['ignore', 'ignore', 'inherit'] });
apply(GRAPH);
for (const object of queue()) apply(object);

await check(
  'two in a queue with capacity for one: played one after the other, with the same objects as in memory',
  async () => {
    const specs = { first: HOSTS, second: WORKERS };
    for (const [name, spec] of Object.entries(specs))
      apply(queued(name, { ...spec, repetitions: 50 }));
    const wrong = new Set<string>();
    let waited = false;
    await until('the end of both', RUN_TIMEOUT, () => {
      const pods = podsInQueue();
      if (new Set(pods).size > 1) wrong.add(`both have pods: ${pods}`);
      waited ||= reasonOf('second') === 'WaitingForQueue' && reasonOf('first') === 'Playing';
      return Object.keys(specs).every((name) => simulation(name).status?.state === 'Complete');
    });
    if (!waited) wrong.add('the second did not wait for the first');
    for (const [name, spec] of Object.entries(specs))
      for (const line of await differing(name, { ...spec, repetitions: 50 })) wrong.add(line);
    await remove(...Object.keys(specs));
    return [...wrong];
  },
);

await check(
  'preempted by an urgent one, it continues afterwards: the same objects as in memory',
  async () => {
    const spec = { ...HOSTS, repetitions: 600 };
    apply(queued('patient', spec));
    await until(
      'its first run',
      RUN_TIMEOUT,
      () => (simulation('patient').status?.runs?.done ?? 0) > 0,
    );
    apply(queued('urgent', HOSTS, { 'kueue.x-k8s.io/priority-class': 'urgent' }));
    await until('it waits', RUN_TIMEOUT, () => reasonOf('patient') === 'WaitingForQueue');
    const wrong = notComplete(await ended('urgent', RUN_TIMEOUT));
    const before = simulation('patient').status?.state;
    if (before === 'Complete') wrong.push('it was complete before it was preempted');
    wrong.push(
      ...notComplete(await ended('patient', RUN_TIMEOUT)),
      ...(await differing('patient', spec)),
    );
    await remove('patient', 'urgent');
    return wrong;
  },
);
process.exitCode = exitCode();

/** Returns a Simulation for the queue. */
function queued(name: string, spec: object, labels: object = {}): object {
  const resource = simulationOf(name, { name: 'circle' }, spec);
  return {
    ...resource,
    metadata: { name, labels: { 'kueue.x-k8s.io/queue-name': 'lab', ...labels } },
  };
}

/** Creates a queue that counts pods. */
function queue(): object[] {
  const apiVersion = 'kueue.x-k8s.io/v1beta2';
  const plenty = (name: string) => ({ name, nominalQuota: '1000' });
  const resources = [plenty('cpu'), { ...plenty('memory'), nominalQuota: '1000Gi' }];
  return [
    { apiVersion, kind: 'ResourceFlavor', metadata: { name: 'any' } },
    { apiVersion, kind: 'WorkloadPriorityClass', metadata: { name: 'urgent' }, value: 1000 },
    {
      apiVersion,
      kind: 'ClusterQueue',
      metadata: { name: 'lab' },
      spec: {
        namespaceSelector: {},
        preemption: { withinClusterQueue: 'LowerPriority' },
        resourceGroups: [
          {
            coveredResources: ['cpu', 'memory', 'pods'],
            flavors: [
              { name: 'any', resources: [...resources, { name: 'pods', nominalQuota: PODS }] },
            ],
          },
        ],
      },
    },
    {
      apiVersion,
      kind: 'LocalQueue',
      metadata: { name: 'lab', namespace: NAMESPACE },
      spec: { clusterQueue: 'lab' },
    },
  ];
}

/** Returns the Simulation of each admitted pod that has not finished. */
function podsInQueue(): string[] {
  const label = 'app.kubernetes.io/component in (host,worker)';
  const { items } = read<{ items: { metadata: { labels: Record<string, string> } }[] }>(
    'get',
    'pods',
    '-l',
    label,
    '--field-selector',
    'status.phase=Running',
  );
  return items.map(({ metadata }) => metadata.labels['gossip.io/simulation']);
}

function reasonOf(name: string): string | undefined {
  const { conditions = [] } = simulation(name).status ?? {};
  return conditions.find(({ type }) => type === 'Running')?.reason;
}

/** Returns the differences between the objects of a Simulation and those in memory with the same seed. */
async function differing(name: string, spec: object): Promise<string[]> {
  const done: Simulation = simulation(name);
  const here = await objectsInMemory([GRAPH, queued(name, spec)], done.status!.seed!);
  return differences(await objectsInCluster(done), here).map((key) => `differs: ${key}`);
}
