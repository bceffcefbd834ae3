import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { json, withApiServer } from '../../api/api-server.fixture.ts';
import { checkUnscheduled, type Unscheduled } from './unscheduled.ts';

const JOB = {
  metadata: {
    name: 'a-hosts',
    uid: 'u',
    namespace: 'n',
    creationTimestamp: '2026-11-23T06:00:00Z',
  },
};

const pod = (lastTransitionTime: string, reason = 'Unschedulable', status = 'False') => ({
  metadata: { ownerReferences: [{ uid: 'u' }] },
  status: { conditions: [{ type: 'PodScheduled', status, reason, lastTransitionTime }] },
});
const event = (name: string, creationTimestamp: string) => ({
  metadata: { creationTimestamp },
  involvedObject: { name },
});

const WAITS = [pod('2026-11-23T06:01:09Z'), pod('2026-11-23T06:01:07Z')];
const EARLIER = '2026-11-23T05:59:59Z';
const LATER = '2026-11-23T06:01:10Z';
const SINCE = '2026-11-23T06:01:07Z';

const ROWS: [what: string, pods: object[], events: Record<string, object[]>, said: Unscheduled][] =
  [
    [
      'none if all pods are scheduled',
      [pod(LATER, '', 'True'), {}],
      {},
      { since: null, machinesComing: false },
    ],
    [
      'none if pods are held back for other reasons',
      [pod(LATER, 'SchedulingGated')],
      {},
      { since: null, machinesComing: false },
    ],
    ['since the first pod was unschedulable', WAITS, {}, { since: SINCE, machinesComing: false }],
    [
      'machines are coming if the Cluster Autoscaler adds some',
      WAITS,
      { TriggeredScaleUp: [event('a-hosts-7-x', LATER)] },
      { since: SINCE, machinesComing: true },
    ],
    [
      'machines are coming if Karpenter adds some',
      WAITS,
      { Nominated: [event('a-hosts-7-x', LATER)] },
      { since: SINCE, machinesComing: true },
    ],
    [
      'no machines are coming if they are for another or an earlier Job',
      WAITS,
      { Nominated: [event('b-hosts-7-x', LATER), event('a-hosts-7-x', EARLIER)] },
      { since: SINCE, machinesComing: false },
    ],
  ];

test('counts pods that are terminating as free capacity', async () => {
  const leaving = { metadata: { deletionTimestamp: LATER } };
  await withApiServer(
    ({ query }) => {
      const isOfJob = query.get('labelSelector')?.includes('job-name');
      return json({ metadata: { resourceVersion: '1' }, items: isOfJob ? WAITS : [leaving] });
    },
    async (cluster) => assert.is((await checkUnscheduled(cluster, JOB)).since, null),
  );
});

test('ignores machines that were added before Kueue admitted the Job again', async () => {
  const labels = { 'kueue.x-k8s.io/queue-name': 'q' };
  const job = { metadata: { ...JOB.metadata, labels }, status: { startTime: LATER } };
  await withApiServer(
    ({ path, query }) => {
      const isAdded = query.get('fieldSelector')?.includes('TriggeredScaleUp');
      const added = isAdded ? [event('a-hosts-7-x', SINCE)] : [];
      const items = path.endsWith('/pods') ? WAITS : added;
      return json({ metadata: { resourceVersion: '1' }, items });
    },
    async (cluster) => assert.is((await checkUnscheduled(cluster, job)).machinesComing, false),
  );
});

for (const [what, pods, events, said] of ROWS) {
  test(`reports unscheduled pods: ${what}`, async () => {
    await withApiServer(
      ({ path, query }) => {
        const reason = /reason=(\w+)/.exec(query.get('fieldSelector') ?? '')?.[1] ?? '';
        const items = path.endsWith('/pods') ? pods : (events[reason] ?? []);
        return json({ metadata: { resourceVersion: '1' }, items });
      },
      async (cluster) => assert.equal(await checkUnscheduled(cluster, JOB), said),
    );
  });
}

test.run();
