// node e2e/kubernetes/many-hosts.ts [PODS]: runs a Simulation with PODS (200) hosts of one node each, and compares its
// start with the same number of pods that only run Node. Repeats it without encryption, and executes 1,000 nodes in 10
// pods, on the cluster that KUBECONFIG names. Prints the measurements; only traces are checked.

import {
  apply,
  circle,
  ended,
  idle,
  kubectl,
  NAMESPACE,
  notComplete,
  objectsInCluster,
  objectsInMemory,
  read,
  remove,
  simulation,
  simulationOf,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import { differences } from '../../testing/objects.ts';
import { check, exitCode } from '../../testing/report.ts';

const pods = Number(process.argv[2] ?? 200);
const RUN_TIMEOUT = 900;
const START = 600;

const bare = await bareNode();
await hosts(`circle-${pods}`, circle(`circle-${pods}`, pods), 1, bare);
await hosts(`unencrypted-${pods}`, circle(`unencrypted-${pods}`, pods), 1, bare, { tls: false });
await hosts('circle-1000', circle('circle-1000', 1000), 100, null);
process.exitCode = exitCode();

/** Returns the number of started pods per second that only run Node, from the first request to the last start. */
async function bareNode(): Promise<number> {
  const begin = performance.now();
  apply(idle('bare', pods));
  await until(`${pods} pods of a bare Node`, START, () => {
    const { status } = read<{ status: { ready?: number } }>('get', 'job', 'bare');
    return status.ready === pods;
  });
  const rate = pods / ((performance.now() - begin) / 1000);
  console.log(`      ${pods} pods that only run Node: ${rate.toFixed(2)} per second`);
  kubectl(['-n', NAMESPACE, 'delete', 'job', 'bare', '--cascade=foreground']);
  return rate;
}

async function hosts(
  name: string,
  graph: object,
  nodesPerHost: number,
  bare: number | null,
  more: object = {},
): Promise<void> {
  const resource = simulationOf(
    name,
    { name },
    { deployment: 'hosts', nodesPerHost, repetitions: 20, ...more },
  );
  await check(
    `${name}, ${nodesPerHost} nodes per host: the same objects as in memory`,
    async () => {
      apply(graph);
      const begin = performance.now();
      const seconds = () => (performance.now() - begin) / 1000;
      apply(resource);
      const isReady = () => {
        const { hosts } = simulation(name).status ?? {};
        return hosts !== undefined && hosts.total > 0 && hosts.ready === hosts.total;
      };
      await until('all hosts are ready', START, isReady);
      const ready = seconds();
      const total = simulation(name).status!.hosts!.total;
      const rate = total / ready;
      const beside =
        bare === null ? '' : `, ${((100 * rate) / bare).toFixed(0)} % of a bare Node's`;
      console.log(
        `      ${total} hosts ready after ${ready.toFixed(1)} s, ${rate.toFixed(2)} per second${beside}`,
      );
      await until('the first run', START, () => (simulation(name).status?.runs?.done ?? 0) > 0);
      console.log(`      first run seen after ${seconds().toFixed(1)} s`);
      const done = await ended(name, RUN_TIMEOUT);
      console.log(`      complete after ${seconds().toFixed(1)} s`);
      const wrong = notComplete(done);
      if (wrong.length > 0) return wrong;
      const here = await objectsInMemory([graph, resource], done.status!.seed!);
      wrong.push(...differences(await objectsInCluster(done), here));
      await remove(name);
      return wrong;
    },
  );
}
