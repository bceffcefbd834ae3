// node e2e/kubernetes/many-runs.ts [RUNS [WHICH]]: executes RUNS (10,000) runs in memory with one worker and with four,
// and with one of four killed or hanging, on the cluster that KUBECONFIG names. WHICH: only the cases whose names
// contain this word. The objects must be the same as those of `gossip run`. Prints the durations.

import { killed, podsOf, stopped } from '../../testing/kubernetes/faults.ts';
import {
  apply,
  ended,
  notComplete,
  objectsInCluster,
  objectsInMemory,
  remove,
  simulation,
  simulationOf,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import { differences } from '../../testing/objects.ts';
import { check, exitCode } from '../../testing/report.ts';

const runs = Number(process.argv[2] ?? 10_000);
const which = process.argv[3] ?? '';
const KARATE = 'examples/karate.yaml';
const RUN_TIMEOUT = 1200;

interface Sweep {
  readonly what: string;
  readonly parallelism: number;
  /** What happens to a worker after a third of the runs. */
  readonly strike?: (selector: string) => void;
}

const SWEEPS: readonly Sweep[] = [
  { what: 'one worker', parallelism: 1 },
  { what: 'four workers', parallelism: 4 },
  { what: 'four workers, one hangs', parallelism: 4, strike: stopped },
  { what: 'four workers, one is killed', parallelism: 4, strike: killed },
];
/** Duration of an undisturbed sweep in seconds, by number of workers. */
const undisturbed = new Map<number, number>();

for (const [index, { what, parallelism, strike }] of SWEEPS.entries()) {
  if (!what.includes(which)) continue;
  await check(`${runs} runs by ${what}: the same objects as in memory`, async () => {
    const name = `sweep-${index}`;
    const spec = { deployment: 'memory', parallelism, repetitions: runs };
    const resource = simulationOf(name, { name: 'karate' }, spec);
    apply(KARATE, resource);
    const done = () => simulation(name).status?.runs?.done ?? 0;
    await until('the first run', RUN_TIMEOUT, () => done() > 0);
    const begin = performance.now();
    if (strike !== undefined) {
      await until('a third is played', RUN_TIMEOUT, () => 3 * done() > runs);
      strike(podsOf(name, 'worker'));
    }
    const over = await ended(name, RUN_TIMEOUT);
    const seconds = (performance.now() - begin) / 1000;
    const wrong = notComplete(over);
    if (wrong.length > 0) return wrong;
    const usual = undisturbed.get(parallelism);
    const ratio = usual === undefined ? '' : `, ${(seconds / usual).toFixed(2)} times the usual`;
    console.log(`      ${seconds.toFixed(1)} s from the first run to complete${ratio}`);
    if (strike === undefined) undisturbed.set(parallelism, seconds);
    const here = await objectsInMemory([KARATE, resource], over.status!.seed!);
    wrong.push(...differences(await objectsInCluster(over), here));
    await remove(name);
    return wrong;
  });
}
process.exitCode = exitCode();
