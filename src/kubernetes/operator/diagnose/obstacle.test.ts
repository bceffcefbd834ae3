import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { EVENT, type Event, JOB, type Job, POD, type Pod } from '../../api/index.ts';
import { clientFixture } from '../client.fixture.ts';
import { explainJob } from './explain.ts';
import {
  findContainerObstacle,
  findObstacle,
  findObstacleInEvents,
  isQuotaExceeded,
} from './obstacle.ts';

const BEGIN = '2026-11-23T06:00:00Z';

function pod(state: object): Pod {
  const container = { name: 'runner', image: '', imageID: '', ready: false, restartCount: 0 };
  const containerStatuses = [{ ...container, state }];
  return { metadata: {}, status: { phase: 'Pending', startTime: BEGIN, containerStatuses } } as Pod;
}

function event(reason: string, message: string, seconds = 0): Event {
  const firstTimestamp = new Date(Date.parse(BEGIN) + seconds * 1000).toISOString();
  return { metadata: {}, involvedObject: {}, reason, message, firstTimestamp };
}

const refused = (why: string) =>
  event('FailedCreate', `Error creating: pods "a-x" is forbidden: ${why}`);

for (const [what, found, said] of [
  [
    'a missing Secret',
    findContainerObstacle(
      pod({ waiting: { reason: 'CreateContainerConfigError', message: 'secret "s" not found' } }),
    ),
    'secret "s" not found: create it in this namespace',
  ],
  [
    'a missing key',
    findContainerObstacle(
      pod({
        waiting: {
          reason: 'CreateContainerConfigError',
          message: "couldn't find key token in Secret n/s",
        },
      }),
    ),
    "couldn't find key token in Secret n/s: add the key",
  ],
  [
    'an image that cannot be pulled',
    findContainerObstacle(
      pod({ waiting: { reason: 'ImagePullBackOff', message: 'Back-off pulling image "x"' } }),
    ),
    'Back-off pulling image "x": in the installed Kustomize overlay, set the "images" field to an image that the machines can pull',
  ],
  [
    'a missing program',
    findContainerObstacle(pod({ terminated: { reason: 'StartError', message: 'no such file' } })),
    'no such file',
  ],
  [
    'a missing ConfigMap',
    findObstacleInEvents([
      event('FailedMount', 'failed to sync configmap cache: timed out waiting for the condition'),
      event('FailedMount', 'MountVolume.SetUp failed for volume "v" : configmap "c" not found'),
    ]),
    'configmap "c" not found: create it in this namespace',
  ],
  [
    'a missing ServiceAccount',
    findObstacleInEvents([
      refused('error looking up service account n/a: serviceaccount "a" not found'),
    ]),
    'error looking up service account n/a: serviceaccount "a" not found: install deploy/namespace in this namespace',
  ],
  [
    'an admission that forbids pods',
    findObstacleInEvents([refused('violates PodSecurity "restricted:latest"')]),
    'violates PodSecurity "restricted:latest"',
  ],
] as const) {
  test(`reports ${what}`, () => {
    assert.equal(found, { message: said, since: Date.parse(BEGIN) });
  });
}

test('a lack of room and a normal start are no obstacles', () => {
  for (const state of [
    { waiting: { reason: 'ContainerCreating' } },
    { running: {} },
    { terminated: { reason: 'OOMKilled', message: '' } },
    {},
  ])
    assert.is(findContainerObstacle(pod(state)), null, JSON.stringify(state));
  const quota = 'exceeded quota: small, requested: pods=1, used: pods=1, limited: pods=1';
  assert.is(findObstacleInEvents([refused(quota)]), null);
  assert.ok(isQuotaExceeded(quota));
  const late = event('FailedMount', 'failed to sync secret cache: timed out');
  assert.is(findObstacleInEvents([late]), null);
  const own = event(
    'FailedMount',
    'MountVolume.SetUp failed: configmap "kube-root-ca.crt" not found',
  );
  assert.is(findObstacleInEvents([own]), null);
});

test('reports the first of several causes', () => {
  const first = { ...refused('the first'), firstTimestamp: '2026-11-23T05:00:00Z' };
  assert.is(findObstacleInEvents([refused('the second'), first])?.message, 'the first');
});

test.run();

const TIME = '2026-11-23T06:00:00Z';
const NAME = 'batch.kubernetes.io/job-name';

/** Returns a Job whose pod waits, or has waited, for a ConfigMap. */
function mounting(conditions: readonly object[], ready = 0) {
  const cluster = clientFixture();
  cluster.put(JOB, { metadata: { name: 'j', namespace: 'n' }, status: { ready } } as object);
  const job: Job = cluster.find(JOB, 'j');
  const metadata = { name: 'p', namespace: 'n', labels: { [NAME]: 'j' } };
  cluster.put(POD, {
    metadata: { ...metadata, ownerReferences: [{ uid: job.metadata?.uid }] },
    status: { phase: 'Pending', startTime: TIME, conditions },
  } as object);
  cluster.put(EVENT, {
    metadata: { name: 'e', namespace: 'n' },
    reason: 'FailedMount',
    firstTimestamp: TIME,
    message: 'configmap "c" not found',
  } as object);
  return findObstacle(cluster, [job, job, undefined]);
}

test('reports a missing volume until the volumes are mounted', async () => {
  assert.match((await mounting([]))?.message ?? '', /^configmap "c" not found/);
  const there = { type: 'PodReadyToStartContainers', status: 'True' };
  assert.is(await mounting([there]), null);
});

test('does not check a Job with a ready pod', async () => {
  assert.is(await mounting([], 1), null);
});

test('ignores Events from before a Job was resumed', async () => {
  const cluster = clientFixture();
  const time = (seconds: number) => new Date(Date.parse(TIME) + seconds * 1000).toISOString();
  cluster.put(EVENT, {
    metadata: { name: 'e', namespace: 'n' },
    reason: 'FailedCreate',
    message: 'forbidden: a policy',
    firstTimestamp: time(0),
    lastTimestamp: time(5),
  } as object);
  const resumed = (seconds: number) =>
    ({
      metadata: { name: 'j', namespace: 'n', labels: { 'kueue.x-k8s.io/queue-name': 'q' } },
      status: { startTime: time(seconds) },
    }) as Job;
  assert.is((await findObstacle(cluster, [resumed(5)]))?.message, 'forbidden: a policy');
  assert.is(await findObstacle(cluster, [resumed(6)]), null);
  assert.match(await explainJob(cluster, resumed(6)), /not created yet/);
});

test.run();
