import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { json, status, withApiServer } from './api-server.fixture.ts';
import { listMachines, listQuotas } from './capacity.ts';
import { KubernetesError } from './kubernetes-error.ts';

const listed = (items: readonly object[]) => json({ metadata: { resourceVersion: '1' }, items });

test('lists the quotas of a namespace', async () => {
  const items = [
    { metadata: { name: 'small' }, spec: { hard: { pods: '50' } } },
    { metadata: { name: 'best-effort' }, spec: { hard: { pods: '5' }, scopes: ['BestEffort'] } },
    { metadata: { name: 'urgent' }, spec: { hard: { pods: '5' }, scopeSelector: {} } },
    { metadata: { name: 'empty' } },
  ];
  await withApiServer(
    () => listed(items),
    async (cluster, asked) => {
      assert.equal(await listQuotas(cluster, 'team'), [
        { name: 'small', hard: { pods: '50' }, scoped: false },
        { name: 'best-effort', hard: { pods: '5' }, scoped: true },
        { name: 'urgent', hard: { pods: '5' }, scoped: true },
        { name: 'empty', hard: {}, scoped: false },
      ]);
      assert.is(asked[0].path, '/api/v1/namespaces/team/resourcequotas');
    },
  );
});

test('lists machines, and returns null if this is forbidden or there are none', async () => {
  const taints = [{ key: 'gpu', effect: 'NoSchedule' }];
  const allocatable = { pods: '110', cpu: '2' };
  const machine = { metadata: { labels: { a: 'b' } }, spec: { taints }, status: { allocatable } };
  const answers = [listed([machine, {}]), listed([]), status(403, 'Forbidden')];
  await withApiServer(
    () => answers.shift() ?? status(401, 'Unauthorized'),
    async (cluster) => {
      assert.equal(await listMachines(cluster), [
        { labels: { a: 'b' }, taints, allocatable },
        { labels: {}, taints: [], allocatable: {} },
      ]);
      assert.is(await listMachines(cluster), null);
      assert.is(await listMachines(cluster), null);
      const error = await listMachines(cluster).catch((error) => error);
      assert.instance(error, KubernetesError, 'what else goes wrong is told');
    },
  );
});

test.run();
