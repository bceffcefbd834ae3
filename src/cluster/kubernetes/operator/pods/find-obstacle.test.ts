import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { EVENT, JOB, type Job, POD } from '../../api/index.ts';
import { clusterFixture } from '../cluster.fixture.ts';
import { explainJob } from './explain.ts';
import { findObstacle } from './find-obstacle.ts';

const TIME = '2026-11-23T06:00:00Z';
const NAME = 'batch.kubernetes.io/job-name';

/** Returns a Job whose pod waits, or has waited, for a ConfigMap. */
function mounting(conditions: readonly object[], ready = 0) {
  const cluster = clusterFixture();
  cluster.put(JOB, { metadata: { name: 'j', namespace: 'n' }, status: { ready } } as object);
  const job: Job = cluster.find(JOB, 'j');
  const metadata = { name: 'p', namespace: 'n', labels: { [NAME]: 'j' } };
  cluster.put(POD, {
    metadata: { ...metadata, ownerReferences: [{ uid: job.metadata?.uid }] },
    status: { phase: 'Pending', startTime: TIME, conditions },
  } as object);
  cluster.put(EVENT, {
    ...{ metadata: { name: 'e', namespace: 'n' }, reason: 'FailedMount', firstTimestamp: TIME },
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
  const cluster = clusterFixture();
  const time = (seconds: number) => new Date(Date.parse(TIME) + seconds * 1000).toISOString();
  cluster.put(EVENT, {
    ...{ metadata: { name: 'e', namespace: 'n' }, reason: 'FailedCreate' },
    ...{ message: 'forbidden: a policy', firstTimestamp: time(0), lastTimestamp: time(5) },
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
