// node e2e/kubernetes/lost-pods.ts: checks that pods are not reported as lost or failed if they stop because they are
// no longer needed, even if they had to be killed. A worker that is killed during a run must be reported. On the cluster
// that KUBECONFIG names, with deploy/try.
import { setTimeout as sleep } from 'node:timers/promises';
import { killed, podsOf, stopped } from '../../testing/kubernetes/faults.ts';
import {
  apply,
  ended,
  kubectl,
  NAMESPACE,
  PATIENCE,
  read,
  remove,
  simulation,
  simulationOf,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import { withScraper } from '../../testing/kubernetes/scrape.ts';
import { check, exitCode } from '../../testing/report.ts';

const WORKERS = 3;
/** Number of runs that take longer than a check. */
const ENDLESS = 1_000_000;

apply('examples/karate.yaml');
for (const [name, repetitions, end] of [
  ['complete', 3000, async (sim: string) => void (await ended(sim, PATIENCE))],
  ['suspended', ENDLESS, (sim: string) => patch('simulation', sim, { suspend: true })],
  ['preempted', ENDLESS, (sim: string) => patch('job', jobOf(sim), { suspend: true })],
  ['deleted', ENDLESS, (sim: string) => kubectl(['-n', NAMESPACE, 'delete', 'simulation', sim])],
] as const) {
  await check(`a ${name} Simulation with a hanging worker reports no lost pod`, async () => {
    await started(name, repetitions);
    const before = await failures();
    stopped(podsOf(name, 'worker'));
    await end(name);
    await until('its pods have ended', PATIENCE, () => running(name) === 0);
    await sleep(2000);
    const wrong = lost(name);
    const after = await failures();
    if (after !== before)
      wrong.push(`the number of worker failures changed from ${before} to ${after}`);
    await remove(name);
    return wrong;
  });
}
await check('a worker that is killed during a run is reported as lost', async () => {
  await started('killed', ENDLESS);
  killed(podsOf('killed', 'worker'));
  await until('an Event says so', PATIENCE, () => lost('killed').length > 0);
  await remove('killed');
  return [];
});
process.exitCode = exitCode();

async function started(name: string, repetitions: number): Promise<void> {
  const spec = { deployment: 'memory', parallelism: WORKERS, repetitions };
  apply(simulationOf(name, { name: 'karate' }, spec));
  await until('all workers play', PATIENCE, () => {
    const { hosts, runs } = simulation(name).status ?? {};
    return hosts?.ready === WORKERS && (runs?.done ?? 0) > 0;
  });
}

function jobOf(name: string): string {
  const { items } = read<{ items: { metadata: { name: string } }[] }>(
    'get',
    'jobs',
    '-l',
    `gossip.io/simulation=${name}`,
  );
  return items[0].metadata.name;
}

function patch(kind: string, name: string, spec: object): void {
  kubectl(['-n', NAMESPACE, 'patch', kind, name, '--type=merge', '-p', JSON.stringify({ spec })]);
}

function running(name: string): number {
  const selector = ['-l', podsOf(name, 'worker'), '--field-selector', 'status.phase=Running'];
  return read<{ items: unknown[] }>('get', 'pods', ...selector).items.length;
}

/** Returns the Events about lost pods of a Simulation. */
function lost(name: string): string[] {
  const selector = `involvedObject.name=${name},reason=PodLost`;
  const events = read<{ items: { message: string }[] }>(
    'get',
    'events',
    '--field-selector',
    selector,
  );
  return events.items.map(({ message }) => message);
}

/** Returns the number of failed workers, from the metrics of the leading operator. */
function failures(): Promise<number> {
  return withScraper(async (scrape) => {
    const counts = (await scrape(['operator'])).map(({ text }) =>
      Number(/^gossip_pod_failures_total\{component="worker"\} (\d+)$/m.exec(text)?.[1] ?? 0),
    );
    return Math.max(...counts);
  });
}
