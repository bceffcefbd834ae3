import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { Event, Job, KubeClient, Pod } from '../../api/index.ts';
import { explain as explainStates, podState, readTerminationMessage } from './explain.ts';

const explain = (job: Job, pods: Pod[], events: Event[]) =>
  explainStates(job, pods.map(podState), events);

const JOB = { spec: { completions: 4, template: {} } };
let created = 0;

function pod(status: Pod['status'], index = created): Pod {
  created++;
  return {
    metadata: {
      name: `p-${created}`,
      annotations: { 'batch.kubernetes.io/job-completion-index': String(index) },
      creationTimestamp: new Date(created * 1000).toISOString(),
    },
    status,
  };
}

const event = (message: string, seconds = 0): Event => ({
  metadata: {},
  involvedObject: {},
  reason: 'FailedCreate',
  message,
  lastTimestamp: new Date(seconds * 1000).toISOString(),
});

const container = (state: object) => ({
  phase: 'Pending',
  containerStatuses: [
    { name: 'host', image: '', imageID: '', ready: false, restartCount: 0, state },
  ],
});
const READY = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
const UNSCHEDULED = {
  phase: 'Pending',
  conditions: [
    {
      type: 'PodScheduled',
      status: 'False',
      reason: 'Unschedulable',
      message:
        '0/1 nodes are available: 1 Insufficient cpu. preemption: 0/1 nodes are available: 1 No preemption victims found.',
    },
  ],
};

test('counts pods that a quota refused and pods that are not scheduled', () => {
  const quota = (name: string) =>
    `Error creating: pods "${name}" is forbidden: exceeded quota: small, requested: pods=1, used: pods=1, limited: pods=1`;
  const events = [
    event(`(combined from similar events): ${quota('x-3-abcde')}`, 2),
    event('Error creating: something older', 1),
  ];
  assert.is(
    explain(JOB, [pod(READY), pod(UNSCHEDULED)], events),
    '2: exceeded quota: small, requested: pods=1, used: pods=1, limited: pods=1; 1: not scheduled: 0/1 nodes are available: 1 Insufficient cpu',
  );
});

test('does not mention pods of later waves beside pods that are not scheduled', () => {
  assert.match(explain(JOB, [pod(UNSCHEDULED)], []), /^1: not scheduled: [^;]*$/);
  assert.is(explain(JOB, [], []), '4: not created yet');
});

for (const [what, status, words] of [
  [
    'explains an image that cannot be pulled',
    container({
      waiting: { reason: 'ErrImageNeverPull', message: 'Container image "x" is not present' },
    }),
    'ErrImageNeverPull: Container image "x" is not present',
  ],
  [
    'explains a pod that ran out of memory',
    container({ terminated: { reason: 'OOMKilled', exitCode: 137 } }),
    'OOMKilled: the pod needed more memory than its limit',
  ],
  [
    'explains a process that exited by the last line of its log',
    container({ terminated: { reason: 'Error', exitCode: 1, message: 'first\nthe last\n' } }),
    'Error (exit code 1): the last',
  ],
  [
    'explains a pod that is being created',
    container({ waiting: { reason: 'ContainerCreating' } }),
    'starting',
  ],
  ['explains a pod that is not ready yet', { phase: 'Running' }, 'running, but not responding yet'],
  [
    'explains an evicted pod',
    { phase: 'Failed', reason: 'Evicted', message: 'The node was low on resource: memory.' },
    'Evicted: The node was low on resource: memory.',
  ],
] as const) {
  test(what, () => {
    const one = { spec: { completions: 1, template: {} } };
    assert.is(explain(one, [pod(status as Pod['status'])], []), `1: ${words}`);
  });
}

test('counts only the newer one of a pod and its replacement', () => {
  const one = { spec: { completions: 1, template: {} } };
  const failed = pod(container({ terminated: { reason: 'OOMKilled', exitCode: 137 } }), 5);
  const second = pod(UNSCHEDULED, 5);
  assert.match(explain(one, [second, failed], []), /^1: not scheduled/);
});

test('for a failed Job, reports the pods that failed, not those that were removed with it', () => {
  const failed = { ...JOB, status: { conditions: [{ type: 'Failed', status: 'True' }] } };
  const oom = container({ terminated: { reason: 'OOMKilled', exitCode: 137 } });
  const reported = container({ terminated: { reason: 'Error', exitCode: 143 } });
  const pods = [pod({ ...oom, phase: 'Failed' }), pod(reported)];
  assert.is(explain(failed, pods, []), '1: OOMKilled: the pod needed more memory than its limit');
});

test('the explanation is never empty, and has a limited length', () => {
  assert.is(
    explain({ spec: { completions: 1, template: {} } }, [pod(READY)], []),
    'the cause is unknown',
  );
  const many = Array.from({ length: 50 }, (_, index) =>
    pod(container({ waiting: { reason: `Reason${index}`, message: 'x'.repeat(5000) } })),
  );
  const text = explain({ spec: { completions: 50, template: {} } }, many, []);
  assert.ok(text.length < 2000);
  assert.match(text, /and more$/);
});

test.run();

test('for a Job that did not fail, returns the results of a worker, not the error of a terminated one', async () => {
  const said = [
    { error: 'told to leave', code: 'failed' },
    { folder: 'x-0', runs: 3 },
    { error: 'told to leave, later', code: 'failed' },
  ];
  const items = said.map((message, index) => {
    const terminated = {
      finishedAt: `2026-11-23T06:00:0${index}Z`,
      message: JSON.stringify(message),
    };
    return {
      metadata: { ownerReferences: [{ uid: 'u' }] },
      status: { containerStatuses: [{ state: { terminated } }] },
    };
  });
  const mapList = async (_kind, _namespace, transform) => ({ items: items.map(transform) });
  const cluster = { mapList } as unknown as KubeClient;
  const job = (type: string): Job => ({
    metadata: { name: 'j', namespace: 'n', uid: 'u' },
    status: { conditions: [{ type, status: 'True' }] },
  });
  assert.equal(await readTerminationMessage(cluster, job('SuccessCriteriaMet')), said[1]);
  assert.equal(await readTerminationMessage(cluster, job('Failed')), said[2]);
});

test.run();
