import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  json,
  kubeConfig,
  status,
  withApiServer,
} from '../../../kubernetes/api/api-server.fixture.ts';
import { gossip, inFolder, KARATE } from '../command.fixture.ts';
import { withoutKubernetes } from './no-kubernetes.fixture.ts';

const ON_KUBERNETES = ['plan', KARATE, '--seed', '1', '--on', 'kubernetes'];

withoutKubernetes(test);

test('checks the quotas and machines of a cluster, and reports which it could read', async () => {
  const list = (...items: object[]) => json({ metadata: { resourceVersion: '1' }, items });
  const machine = { status: { allocatable: { pods: '30', cpu: '2', memory: '8Gi' } } };
  const rows: [
    what: string,
    nodes: ReturnType<typeof json>,
    flags: string[],
    code: number,
    said: RegExp,
  ][] = [
    [
      'forbidden',
      status(403, 'Forbidden'),
      [],
      0,
      /^The namespace home has no quota\. The cluster's machines were not checked/m,
    ],
    [
      'too few',
      list(machine),
      [],
      2,
      /^Does not fit: it needs 34 node services, but .*: set --nodes-per-host 2\.$/m,
    ],
    [
      'enough',
      list(machine, machine),
      [],
      0,
      /^The namespace home has no quota\. The simulation fits on the cluster's machines, provided that nothing else runs on them\.$/m,
    ],
    [
      'another namespace',
      list(),
      ['--namespace', 'team'],
      0,
      /^The namespace team has no quota\./m,
    ],
  ];
  for (const [what, nodes, flags, code, said] of rows) {
    await withApiServer(
      ({ path }) => (path.endsWith('/nodes') ? nodes : list()),
      (cluster) =>
        inFolder({ config: kubeConfig(cluster.server) }, async (folder) => {
          const before = process.env.KUBECONFIG;
          process.env.KUBECONFIG = join(folder, 'config');
          const planned = await gossip(...ON_KUBERNETES, ...flags);
          process.env.KUBECONFIG = before;
          assert.match(planned.stdout, said, what);
          assert.is(planned.code, code, what);
        }),
    );
  }
});

test('does not claim that a simulation fits if no cluster answers', async () => {
  const { code, stdout } = await gossip(...ON_KUBERNETES);
  assert.is(code, 0);
  assert.not.match(stdout, /^It fits/m);
  assert.match(stdout, /^No cluster responded, so it is unknown.*KUBECONFIG names/m);
  const given = await gossip(...ON_KUBERNETES, '--max-pods', '40');
  assert.match(
    given.stdout,
    /^It fits the limits of --max-pods\. No cluster responded, so it is unknown whether the simulation fits/m,
  );
  const named = await gossip(...ON_KUBERNETES, '--namespace', 'team');
  assert.is(named.code, 2);
  assert.match(named.stderr, /KUBECONFIG names/);
});

test.run();
