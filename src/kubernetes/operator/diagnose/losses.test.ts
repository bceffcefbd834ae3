import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { JOB, type Job, POD } from '../../api/index.ts';
import { clientFixture } from '../client.fixture.ts';
import { LABELS } from '../names.ts';
import { createPodLosses } from './losses.ts';

const NAME = 'batch.kubernetes.io/job-name';
const INDEX = 'batch.kubernetes.io/job-completion-index';
const READY = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
const terminated = { reason: 'OOMKilled', exitCode: 137 };
const KILLED = { phase: 'Failed', containerStatuses: [{ state: { terminated } }] };

interface Changed {
  readonly metadata: Job['metadata'];
  readonly spec: object;
}

/** Creates a Job with three workers, and returns the message for each new status. */
function running() {
  const cluster = clientFixture();
  const losses = createPodLosses(cluster);
  const labels = { [LABELS.component]: 'worker' };
  cluster.put(JOB, {
    metadata: { name: 'j', namespace: 'n' },
    spec: { completions: 3, completionMode: 'Indexed', template: { metadata: { labels } } },
  } as object);
  let pods = 0;
  return {
    pod(index: number, status: object, name = `p${++pods}`, more: object = {}) {
      const { uid } = cluster.find(JOB, 'j').metadata ?? {};
      const metadata = {
        name,
        namespace: 'n',
        labels: { [NAME]: 'j' },
        annotations: { [INDEX]: `${index}` },
        creationTimestamp: new Date(pods * 1000).toISOString(),
        ownerReferences: [{ uid }],
        ...more,
      };
      cluster.put(POD, { metadata, status } as object);
      return name;
    },
    failures: losses.failures,
    async says(status: Job['status'], { metadata = {}, spec = {} }: Partial<Changed> = {}) {
      const job: Job = cluster.find(JOB, 'j');
      const event = await losses.check('n/j', {
        ...job,
        metadata: { ...job.metadata, ...metadata },
        spec: { ...job.spec!, ...spec },
        status,
      });
      return event?.message ?? null;
    },
  };
}

test('reports a lost pod once, with the cause', async () => {
  const { pod, says } = running();
  const [, , third] = [0, 1, 2].map((index) => pod(index, READY));
  assert.is(await says({ ready: 2 }), null);
  assert.is(await says({ ready: 3 }), null);
  pod(2, KILLED, third);
  const said = 'a worker was lost: OOMKilled: the pod needed more memory than its limit';
  assert.is(await says({ ready: 2 }), said);
  assert.is(await says({ ready: 2, failed: 1 }), null);
  pod(2, { phase: 'Pending' });
  assert.is(await says({ ready: 3 }), null);
  assert.is(await says({ ready: 2 }), said, 'though it is replaced already');
});

test('reports a deleted pod as lost', async () => {
  const { pod, says } = running();
  const deleted = 'a worker was lost: its pod was deleted';
  for (const index of [0, 1]) pod(index, READY);
  await says({ ready: 3 });
  assert.is(await says({ ready: 2 }), deleted);
  pod(2, READY, undefined, { deletionTimestamp: new Date().toISOString() });
  await says({ ready: 3 });
  assert.is(await says({ ready: 2 }), deleted, 'it still says that it is ready');
});

/** The status of a pod whose container has exited, although its phase has not changed yet. */
const ending = (reason: string, exitCode: number) => ({
  phase: 'Running',
  conditions: [{ type: 'Ready', status: 'False' }],
  containerStatuses: [{ state: { terminated: { reason, exitCode } } }],
});

test('uses the exit code of a pod that has just ended', async () => {
  const { pod, says } = running();
  const names = [0, 1, 2].map((index) => pod(index, ending('Completed', 0)));
  await says({ ready: 3 });
  assert.is(await says({ ready: 0 }), null);
  pod(0, ending('OOMKilled', 137), names[0]);
  await says({ ready: 3 });
  assert.match((await says({ ready: 0 })) ?? '', /lost: OOMKilled/);
  pod(0, ending('Error', 143), names[0]);
  await says({ ready: 3 });
  assert.match((await says({ ready: 0 })) ?? '', /lost: its pod was deleted/);
});

test('does not report a pod that succeeded', async () => {
  const { pod, says } = running();
  for (const index of [0, 1, 2]) pod(index, index === 0 ? { phase: 'Succeeded' } : READY);
  await says({ ready: 3 });
  assert.is(await says({ ready: 2, uncountedTerminatedPods: { succeeded: ['p1'] } }), null);
  assert.is(await says({ ready: 2, succeeded: 1 }), null);
});

const holding = (type: string) => ({ conditions: [{ type, status: 'True' }] });
for (const [what, status, changed] of [
  ['the success policy is met', holding('SuccessCriteriaMet'), {}],
  ['the Job is complete', holding('Complete'), {}],
  ['Kueue suspends the Job', {}, { spec: { suspend: true } }],
  ['the Job is deleted', {}, { metadata: { deletionTimestamp: new Date().toISOString() } }],
] as const) {
  test(`ignores pods that had to be killed although they were no longer needed: ${what}`, async () => {
    const { pod, says, failures } = running();
    const names = [0, 1, 2].map((index) => pod(index, READY));
    await says({ ready: 3 });
    for (const [index, name] of names.entries()) pod(index, KILLED, name);
    assert.is(await says({ ...status, ready: 3 }, changed), null);
    assert.is(await says({ ...status, ready: 0, failed: 2 }, changed), null);
    assert.is(failures.worker, 0);
    assert.is(await says({ ready: 0, failed: 2 }), null, 'nor when it is resumed');
    assert.is(failures.worker, 0);
  });
}

test('counts the last failure of a Job, and leaves the Event to its Simulation', async () => {
  const { says, failures } = running();
  await says({ ready: 3 });
  assert.is(await says({ ...holding('FailureTarget'), ready: 0, failed: 1 }), null);
  assert.is(failures.worker, 1);
});

test('counts each new failure once, by component', async () => {
  const { failures, check } = createPodLosses(clientFixture());
  const job = (component: string, failed?: number) => {
    const template = { metadata: { labels: { [LABELS.component]: component } } };
    return { spec: { template }, status: { failed } } as unknown as Job;
  };
  assert.equal(failures, { host: 0, runner: 0, worker: 0 });
  for (const failed of [3, 3]) await check('n/old', job('worker', failed));
  assert.is(failures.worker, 0);
  await check('n/old', job('worker', 5));
  for (let made = 0; made < 2; made++) {
    for (const failed of [undefined, 1, 1]) await check('n/a', job('runner', failed));
    await check('n/a', null);
  }
  for (const failed of [undefined, 1]) await check('n/b', job('constructor', failed));
  assert.equal(failures, { host: 0, runner: 2, worker: 2 });
});

test.run();
