// node e2e/kubernetes/hosts-in-waves.ts [HOSTS [MEMORY]]: creates a Simulation with HOSTS (400) hosts of one node each
// on the cluster that KUBECONFIG names, which has not enough capacity for them. With a MEMORY request per host, such as
// 1Gi, fewer hosts are enough. Prints the duration and the load of the machine without checking them.
import { loadavg } from 'node:os';
import {
  apply,
  circle,
  ended,
  leftOf,
  read,
  remove,
  simulationOf,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import { withMachinesRead } from '../../testing/kubernetes/machine-readers.ts';
import { check, exitCode } from '../../testing/report.ts';

const hosts = Number(process.argv[2] ?? 400);
const memory = process.argv[3];
const spec = {
  deployment: 'hosts',
  ...(memory !== undefined && { pod: { resources: { requests: { memory }, limits: { memory } } } }),
};
const NAME = `circle-${hosts}`;
const ENDS = 900;

apply(circle(NAME, hosts));

await check(
  `${hosts} hosts, with permission to list machines: rejected with settings that fit`,
  () =>
    withMachinesRead(async () => {
      apply(simulationOf('refused', { name: NAME }, spec));
      const { status } = await ended('refused', ENDS);
      await remove('refused');
      const said = status?.conditions?.find(({ type }) => type === 'Accepted');
      if (said?.reason !== 'DoesNotFit' || !/: set "nodesPerHost: \d+"$/.test(said.message))
        return [`it is ${status?.state}: ${JSON.stringify(said)}`];
      console.log(`      ${said.message}`);
      return [];
    }),
);

await check(
  `${hosts} hosts, without permission to list machines: fails before all pods are created`,
  async () => {
    let most = 0;
    let load = 0;
    const before = loadavg()[0];
    const poll = setInterval(() => {
      const [{ status }] = read<{ items: [{ status: { active?: number } }] }>(
        'get',
        'jobs',
        '-l',
        'gossip.io/simulation=waves',
        '--sort-by=.spec.completions',
      ).items.slice(-1);
      most = Math.max(most, status?.active ?? 0);
      load = Math.max(load, loadavg()[0]);
    }, 5000);
    apply(simulationOf('waves', { name: NAME }, spec));
    const begin = performance.now();
    const { status } = await ended('waves', ENDS).finally(() => clearInterval(poll));
    const failed = performance.now();
    const seconds = (from: number) => ((performance.now() - from) / 1000).toFixed(0);
    console.log(
      `      failed after ${seconds(begin)} s; at most ${most} pods, load ${before} to ${load}`,
    );
    await until(
      'its pods are deleted',
      ENDS,
      () => !leftOf('waves').some((one) => one.startsWith('pod/')),
    );
    console.log(`      its pods were deleted ${seconds(failed)} s later`);
    await remove('waves');
    const said = status?.conditions?.find(({ type }) => type === 'Failed');
    const wrong = most < hosts ? [] : [`there were ${most} pods`];
    if (!/hosts could not be scheduled within .*not scheduled/.test(said?.message ?? ''))
      wrong.push(`it is ${status?.state}: ${JSON.stringify(said)}`);
    return wrong;
  },
);
process.exitCode = exitCode();
