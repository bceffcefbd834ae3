// node e2e/kubernetes/chaos.ts [TIMES [WHICH [FIRST]]]: injects faults into the cluster that KUBECONFIG names, each
// TIMES (1) at seeded random moments. WHICH: only the faults whose names contain this word. FIRST: number of the first
// moment (1). Every Simulation must be complete with the objects of an undisturbed one, and leave nothing after it is
// deleted.
import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Fault, OF_ALL, OF_ONE } from '../../testing/kubernetes/faults.ts';
import {
  apply,
  ended,
  leftOf,
  notComplete,
  objectsInCluster,
  objectsInMemory,
  PATIENCE,
  remove,
  type Simulation,
  simulation,
  simulationOf,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import { differences } from '../../testing/objects.ts';
import { check, exitCode } from '../../testing/report.ts';

const times = Number(process.argv[2] ?? 1);
const which = process.argv[3] ?? '';
const first = Number(process.argv[4] ?? 1);
const NODES = 40;
/** Number of nodes in a line. A value needs many rounds to cross it, so there is time for a fault. */
const LINE = {
  apiVersion: 'gossip.io/v1',
  kind: 'Graph',
  metadata: { name: 'line' },
  spec: {
    adjacencyList: Array.from({ length: NODES }, (_, node) =>
      node + 1 < NODES ? `${node} ${node + 1},` : `${node},`,
    ),
  },
};
/** Number of runs, which take a quiet machine some seconds. If all finish too early, a larger Simulation is used. */
const RUNS = 300;
const SPEC = {
  deployment: 'hosts',
  nodesPerHost: 8,
  // Little memory, so that the shared memory of 64 MiB is too much beside a host.
  pod: { resources: { requests: { memory: '64Mi' }, limits: { memory: '96Mi' } } },
};
/** Maximum time between the first finished run and the fault, in milliseconds. */
const MOMENT = 4000;

apply(LINE);
const isWanted = (what: string) => what.includes(which);
for (let time = first; time <= times; time++) {
  await Promise.all([
    ...OF_ONE.map(async (fault, index) => {
      if (isWanted(fault.what)) await struck(fault, `one-${index}-${time}`);
    }),
    isWanted('deleted') && deleted(`deleted-${time}`),
  ]);
  for (const [index, fault] of OF_ALL.entries())
    if (isWanted(fault.what)) await struck(fault, `all-${index}-${time}`);
}
process.exitCode = exitCode();

async function struck({ what, strike }: Fault, fault: string): Promise<void> {
  const moment = momentOf(fault);
  await check(
    `${what} after ${moment} ms: the objects are the same as without a fault`,
    async () => {
      const name = await caught(fault, moment);
      await strike(name);
      const done = await ended(name, PATIENCE);
      const wrong = notComplete(done);
      if (wrong.length > 0) return wrong;
      wrong.push(...(await differing(done)));
      await remove(name);
      return wrong;
    },
  );
}

/**
 * Deletes a Simulation while it runs. Nothing of it may be left, and the next one with its name must be run.
 */
async function deleted(fault: string): Promise<void> {
  await check('deleted and created again during a run: nothing is left', async () => {
    const name = await caught(fault, momentOf(fault));
    await remove(name);
    const wrong = leftOf(name);
    apply(resourceOf(name));
    const done = await ended(name, PATIENCE);
    wrong.push(...notComplete(done), ...(await differing(done)));
    await remove(name);
    return wrong;
  });
}

/**
 * Starts a Simulation, and returns its name at the given time after its first run, while other runs are not finished.
 */
async function caught(fault: string, moment: number): Promise<string> {
  for (let runs = RUNS; ; runs *= 4) {
    const name = `${fault}-${runs}`;
    const done = () => simulation(name).status?.runs?.done ?? 0;
    apply(resourceOf(name));
    await until(`the first run of ${name}`, PATIENCE, () => done() > 0);
    await sleep(moment);
    if (done() < runs) return name;
    await remove(name);
  }
}

/** Returns the Simulation with this name, which ends in its number of runs. */
function resourceOf(name: string): object {
  const repetitions = Number(name.split('-').pop());
  return simulationOf(name, { name: 'line' }, { ...SPEC, repetitions });
}

/** Returns the differences between the objects of a complete Simulation and those in memory with the same seed. */
async function differing(done: Simulation): Promise<string[]> {
  const { name } = done.metadata;
  const here = await objectsInMemory([LINE, resourceOf(name)], done.status!.seed!);
  return differences(await objectsInCluster(done), here).map((key) => `differs: ${key}`);
}

/** Returns a number from 0 to MOMENT that depends only on the name. */
function momentOf(name: string): number {
  return createHash('sha256').update(name).digest().readUInt32BE() % MOMENT;
}
