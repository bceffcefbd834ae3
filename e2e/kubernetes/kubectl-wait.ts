// node e2e/kubernetes/kubectl-wait.ts: checks that the `kubectl wait` commands of docs/operate/kubernetes/use.md return for each
// final state of a Simulation, on the cluster that KUBECONFIG names.
import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import {
  apply,
  kubectl,
  NAMESPACE,
  PATIENCE,
  remove,
  simulation,
  simulationOf,
} from '../../testing/kubernetes/kubectl.ts';
import { check, exitCode } from '../../testing/report.ts';

const simulated = { deployment: 'memory', repetitions: 2 };
/** By final state: the spec of a Simulation, and the conditions whose wait must return. */
const CASES = {
  Complete: { spec: simulated, ends: ['Complete', 'Ready', 'Reconciling=False'] },
  // This PriorityClass does not exist. No other Simulation starts until this one has failed.
  Failed: {
    spec: { ...simulated, pod: { priorityClassName: 'missing' }, startDeadlineSeconds: 4 },
    ends: ['Failed', 'Stalled', 'Reconciling=False'],
  },
  Refused: {
    spec: { graphSelector: { matchLabels: { name: 'no-such-graph' } } },
    ends: ['Stalled', 'Reconciling=False'],
  },
};

apply('examples/karate.yaml');
await Promise.all([
  ...Object.entries(CASES).map(([state, { spec, ends }]) =>
    check(`${state}: kubectl wait returns for ${ends.join(', ')}`, async () => {
      const name = state.toLowerCase();
      apply(simulationOf(name, { name: 'karate' }, spec));
      const waits = ends.map(async (end) => {
        await waitFor(name, `condition=${end}`);
        const now = simulation(name).status?.state;
        return now === state ? [] : [`${end}: it returns while the state is ${now}`];
      });
      const wrong = (await Promise.all(waits)).flat();
      await remove(name);
      return wrong;
    }),
  ),
  check('deleted: `kubectl wait` returns for delete', async () => {
    apply(simulationOf('deleted', { name: 'no-such-graph' }, {}));
    const wait = waitFor('deleted', 'delete');
    await sleep(1000);
    kubectl(['-n', NAMESPACE, 'delete', 'simulation', 'deleted', '--wait=false']);
    await wait;
    return [];
  }),
]);
process.exitCode = exitCode();

/** Runs `kubectl wait`; throws if it fails or does not return. */
async function waitFor(name: string, what: string): Promise<void> {
  const args = ['-n', NAMESPACE, 'wait', `simulation/${name}`, `--for=${what}`];
  await promisify(execFile)('kubectl', [...args, `--timeout=${PATIENCE}s`]);
}
