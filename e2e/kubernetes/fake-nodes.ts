// node e2e/kubernetes/fake-nodes.ts [HOSTS]: creates and deletes a Simulation with HOSTS (4,000) hosts of one node
// each, and one with a quarter of them, on fake nodes of a separate cluster. Prints the cost for the operator and the
// API server, its growth with the number of hosts, and an extrapolation to 100,000 hosts.
import { setTimeout as sleep } from 'node:timers/promises';
import { parseQuantity } from '../../src/base/schema/quantity.ts';
import { ON_FAKE_NODES, openFakeCluster } from '../../testing/kubernetes/fake-machines.ts';
import {
  apply,
  circle,
  idle,
  kubectl,
  leftOf,
  NAMESPACE,
  notComplete,
  read,
  remove,
  type Simulation,
  simulation,
  simulationOf,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import { check, exitCode, report } from '../../testing/report.ts';
import { type Cost, costOf, mebibytes, print, tell } from './fake-nodes/api-cost.ts';
import { operatorMemory, total } from './fake-nodes/api-figures.ts';

const most = Number(process.argv[2] ?? 4000);
const PODS_A_NODE = 500;
/** Time limit in seconds. */
const START = 1800;
const PERIOD = 2;
const QUIET = 30;
/** Time limit for creating this number of pods, in seconds. */
const SHORT_START = 120;
const ENDS = ['Failed', 'Refused', 'Complete'];
const PAPER = 100_000;

/** The cost of a Simulation from its creation until all of its hosts were ready, and until it was deleted. */
interface Costs {
  readonly hosts: number;
  readonly start: Cost;
  readonly end: Cost;
  /** Maximum memory of the operator in this time, in bytes. */
  readonly memory: number;
}

await openFakeCluster(Math.ceil((most + 1) / PODS_A_NODE));
const few = await measure(Math.ceil(most / 4));
const many = few && (await measure(most));
if (few && many) compare(few, many);
await missing(most);
await jobsOfPaper();
process.exitCode = exitCode();

async function measure(size: number): Promise<Costs | null> {
  const name = `fake-${size}`;
  let found: Costs | null = null;
  await check(
    `${size} hosts on fake nodes are ready, and nothing is left after their deletion`,
    async () => {
      apply(circle(name, size));
      let memory = 0;
      const spec = {
        deployment: 'hosts',
        nodesPerHost: 1,
        startDeadlineSeconds: START,
        pod: ON_FAKE_NODES,
      };
      const start = await costOf(async () => {
        apply(simulationOf(name, { name }, spec));
        memory = await memoryUntil(name, ({ hosts, state }) => {
          if (ENDS.includes(state ?? '')) throw new Error(JSON.stringify(simulation(name).status));
          return hosts?.ready === hosts?.total && hosts?.total === size;
        });
      });
      tell(`${size} hosts ready`, start);
      sizes(name);
      tell(`${QUIET} s in which nothing happens`, await costOf(() => sleep(QUIET * 1000)));
      memory = Math.max(memory, operatorMemory());
      const end = await costOf(() => remove(name));
      tell(`${size} hosts deleted, nothing is left`, end);
      memory = Math.max(memory, operatorMemory());
      print(`the operator's memory: at most ${mebibytes(memory)}`);
      found = { hosts: size, start, end, memory };
      return leftOf(name);
    },
  );
  return found;
}

/** Creates a Simulation whose hosts fit on no machine. The operator inspects each of them to report the reason. */
async function missing(size: number): Promise<void> {
  const name = `missing-${size}`;
  await check(
    `${size} hosts that fit on no machine: Failed has their number and the reason`,
    async () => {
      apply(circle(name, size));
      const pod = { nodeSelector: { type: 'none' } };
      const spec = { deployment: 'hosts', nodesPerHost: 1, startDeadlineSeconds: SHORT_START, pod };
      let memory = 0;
      const cost = await costOf(async () => {
        apply(simulationOf(name, { name }, spec));
        memory = await memoryUntil(name, ({ state }) => ENDS.includes(state ?? ''));
      });
      tell(`${size} hosts missing`, cost);
      print(`the operator's memory: at most ${mebibytes(memory)}`);
      const said = notComplete(simulation(name)).join('; ');
      print(said);
      await remove(name);
      return said.includes(`${size} of ${size} hosts did not start`) ? [] : [said];
    },
  );
}

/** Returns the maximum memory of the operator until a Simulation has the expected status, in bytes. */
async function memoryUntil(
  name: string,
  isSo: (status: NonNullable<Simulation['status']>) => boolean,
): Promise<number> {
  let memory = 0;
  await until(`the status of ${name}`, START, async () => {
    await sleep(PERIOD * 1000);
    memory = Math.max(memory, operatorMemory());
    return isSo(simulation(name).status ?? {});
  });
  return memory;
}

/** Prints the size of the objects whose number grows with the hosts, in bytes of JSON. */
function sizes(name: string): void {
  const label = `gossip.io/simulation=${name}`;
  const list = (kind: string) => read<{ items: object[] }>('get', kind, '-l', label).items;
  for (const kind of ['jobs', 'endpointslices', 'secrets']) {
    const each = list(kind).map((item) => JSON.stringify(item).length);
    const all = each.reduce((a, b) => a + b, 0);
    print(`  ${kind}: ${each.length}, the largest of ${Math.max(...each)} bytes, ${all} in all`);
  }
  const pods = `/api/v1/namespaces/${NAMESPACE}/pods?limit=1&labelSelector=${encodeURIComponent(label)}`;
  const [pod] = JSON.parse(kubectl(['get', '--raw', pods])).items;
  print(`  a pod: ${JSON.stringify(pod).length} bytes`);
  const status = simulation(name).status;
  print(`  the Simulation's status: ${JSON.stringify(status).length} bytes`);
}

/** Prints the growth with the number of hosts from two measurements, and the extrapolation. */
function compare(one: Costs, other: Costs): void {
  const more = other.hosts - one.hosts;
  const line = (what: string, of: (costs: Costs) => number, text: (value: number) => string) => {
    const slope = (of(other) - of(one)) / more;
    const paper = of(other) + slope * (PAPER - other.hosts);
    print(
      `${what}: ${text(of(one))} at ${one.hosts}, ${text(of(other))} at ${other.hosts}; ${slope.toPrecision(3)} a host; on paper ${text(paper)} at ${PAPER}`,
    );
  };
  const plain = (value: number) => value.toFixed(0);
  const seconds = (value: number) => `${value.toFixed(1)} s`;
  line('time until ready', ({ start }) => start.seconds, seconds);
  line('time until gone', ({ end }) => end.seconds, seconds);
  line('requests of everybody until ready', ({ start }) => total(start.everybody), plain);
  line('requests of everybody until gone', ({ end }) => total(end.everybody), plain);
  line('requests of the operator until ready', ({ start }) => total(start.operator), plain);
  line('requests of the operator until gone', ({ end }) => total(end.operator), plain);
  line("the operator's CPU until ready", ({ start }) => start.cpu, seconds);
  line("the operator's memory", ({ memory }) => memory, mebibytes);
  line("etcd's file", ({ start }) => start.stored, mebibytes);

  // The operator gets changes from watches and writes a few objects, but not one per host.
  const asked = total(other.start.operator) + total(other.end.operator);
  const few = other.hosts / 10;
  report(
    `the operator sends less than one request per 10 hosts to the API server`,
    asked < few ? [] : [`${asked} times for ${other.hosts}`],
  );
  const limit = read<{
    spec: { template: { spec: { containers: { resources: { limits: { memory: string } } }[] } } };
  }>('get', 'deployment', 'gossip-operator').spec.template.spec.containers[0].resources.limits
    .memory;
  const room = parseQuantity(limit) ?? 0;
  report(
    `the operator stays below its limit of ${limit}`,
    other.memory < room ? [] : [mebibytes(other.memory)],
  );
}

/** The maximum number of indexes of a Job. */
async function jobsOfPaper(): Promise<void> {
  for (const [hosts, fits] of [
    [PAPER, true],
    [PAPER + 1, false],
  ] as const) {
    await check(
      `the API server ${fits ? 'accepts' : 'rejects'} a Job of ${hosts} hosts`,
      async () => {
        const job = idle(`idle-${hosts}`, hosts) as { spec: object };
        const spec = { ...job.spec, backoffLimitPerIndex: 4, maxFailedIndexes: 0 };
        const text = JSON.stringify({ ...job, spec });
        try {
          kubectl(['-n', NAMESPACE, 'create', '--dry-run=server', '-f', '-'], text);
          return fits ? [] : ['it takes it'];
        } catch (error) {
          if (fits) throw error;
          print((error as { stderr: string }).stderr.trim());
          return [];
        }
      },
    );
  }
}
