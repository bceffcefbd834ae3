// node e2e/kubernetes/no-room.ts: runs Simulations that need more capacity than the cluster has, which KUBECONFIG
// names.
import {
  apply,
  circle,
  ended,
  idle,
  kubectl,
  leftOf,
  NAMESPACE,
  notComplete,
  PATIENCE,
  remove,
  simulationOf,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import { withMachinesRead } from '../../testing/kubernetes/machine-readers.ts';
import { check, exitCode } from '../../testing/report.ts';

/** Karate's 34 nodes on 5 hosts, and the runner. */
const PODS = 6;

await check('hosts larger than any machine are rejected if the operator may list machines', () =>
  withMachinesRead(async () => {
    apply('examples/karate.yaml');
    const resources = { requests: { memory: '1Pi' } };
    apply(simulationOf('giant', { name: 'karate' }, { deployment: 'hosts', pod: { resources } }));
    const { status } = await ended('giant', PATIENCE);
    await remove('giant');
    const said = status?.conditions?.find(({ type }) => type === 'Accepted');
    return said?.reason === 'DoesNotFit' ? [] : [`it is ${status?.state}: ${said?.message}`];
  }),
);

await check(
  '200 hosts with a quota of 50 pods: rejected or failed with the reason, and no pod is left',
  () =>
    withQuota(50, async () => {
      apply(circle('circle-200', 200));
      apply(
        simulationOf(
          'too-large',
          { name: 'circle-200' },
          { deployment: 'hosts', startDeadlineSeconds: 20 },
        ),
      );
      const { status } = await ended('too-large', PATIENCE);
      const said = (status?.conditions ?? []).map(({ message }) => message).join(' ');
      const wrong: string[] = [];
      if (!['Refused', 'Failed'].includes(status?.state ?? ''))
        wrong.push(`it is ${status?.state}`);
      if (!/quota/i.test(said) || !said.includes('50'))
        wrong.push(`the reason is missing: ${said}`);
      const pods = () => leftOf('too-large').filter((name) => name.startsWith('pod/'));
      await until('its pods are gone', PATIENCE, () => pods().length === 0);
      await remove('too-large');
      return wrong;
    }),
);

await check('two that only fit one after the other: both complete', () =>
  withQuota(2 * PODS - 1, () => runTwo(['first', 'second'])),
);

await check('two beside pods that the operator cannot see: both complete', () =>
  withQuota(3 * PODS, async () => {
    // The operator notices this because pods do not start.
    apply(idle('others', PODS + 1));
    const wrong = await runTwo(['third', 'fourth'], { startDeadlineSeconds: 30 });
    kubectl(['-n', NAMESPACE, 'delete', 'job', 'others', '--cascade=foreground']);
    return wrong;
  }),
);
process.exitCode = exitCode();

async function runTwo(names: readonly string[], deployment: object = {}): Promise<string[]> {
  apply('examples/karate.yaml');
  for (const name of names)
    apply(
      simulationOf(
        name,
        { name: 'karate' },
        { deployment: 'hosts', nodesPerHost: 7, repetitions: 5, ...deployment },
      ),
    );
  const both = await Promise.all(names.map((name) => ended(name, PATIENCE)));
  await remove(...names);
  return both.flatMap(notComplete);
}

async function withQuota(pods: number, action: () => Promise<string[]>): Promise<string[]> {
  apply({
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: { name: 'room' },
    spec: { hard: { pods: String(pods) } },
  });
  try {
    return await action();
  } finally {
    kubectl(['-n', NAMESPACE, 'delete', 'resourcequota', 'room']);
  }
}
