// node e2e/kubernetes/deploy/kstatus.ts: checks that kstatus, which Flux uses, recognizes each state of a Simulation. Needs Go,
// but no cluster.
import { execFileSync } from 'node:child_process';
import {
  acceptance,
  over,
  simulation,
  world,
} from '../../../src/kubernetes/operator/decide/decide.fixture.ts';
import type { ParsedSimulation } from '../../../src/kubernetes/operator/simulation.ts';
import { UNSEEN } from '../../../src/kubernetes/operator/status.ts';
import { check, exitCode } from '../../../testing/report.ts';

/** The expected results of kstatus for a Simulation in consecutive states. */
const SAID = {
  New: 'InProgress',
  Queued: 'InProgress',
  Starting: 'InProgress',
  Running: 'InProgress',
  Suspended: 'InProgress',
  Complete: 'Current',
  Failed: 'Failed',
  Refused: 'Failed',
  'Complete, of an earlier spec': 'InProgress',
  Deleted: 'Terminating',
};

await check('kstatus recognizes all states of a Simulation', async () => {
  const program = execFileSync('testing/go-tool', ['e2e/kubernetes/deploy/kstatus'], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  }).trim();
  const objects = inAllStates();
  const input = Object.values(objects)
    .map((object) => JSON.stringify(object))
    .join('\n');
  const lines = execFileSync(program, { encoding: 'utf8', input }).split('\n');
  return Object.entries(SAID).flatMap(([state, wanted], index) => {
    const [said] = lines[index].split('\t');
    return said === wanted ? [] : [`${state}: ${said} instead of ${wanted}: ${lines[index]}`];
  });
});
process.exitCode = exitCode();

/** Returns a Simulation from an API server in each state, as the operator sets it. */
function inAllStates(): Record<keyof typeof SAID, object> {
  const fine = { acceptance: acceptance(3) };
  const started = () => {
    const all = world(simulation('a'));
    all.settle(fine);
    return all;
  };
  const queued = world(simulation('a'));
  queued.reconcile(fine);
  const running = started();
  running.setReady();
  running.settle();
  const suspended = world(simulation('a', { suspend: true }));
  suspended.settle(fine);
  const complete = started();
  complete.setJob('runner', over('Complete'));
  complete.settle();
  const failed = started();
  failed.setJob('runner', over('Failed'));
  failed.settle({ ending: { error: 'the graph was edited', code: 'input' } });
  const refused = world(simulation('a'));
  refused.settle({ acceptance: { accepted: false, reason: 'DoesNotFit', message: 'too large' } });
  const done = complete.get();
  return {
    New: resourceOf({ ...done, status: { observedGeneration: UNSEEN } }),
    Queued: resourceOf(queued.get()),
    Starting: resourceOf(started().get()),
    Running: resourceOf(running.get()),
    Suspended: resourceOf(suspended.get()),
    Complete: resourceOf(done),
    Failed: resourceOf(failed.get()),
    Refused: resourceOf(refused.get()),
    'Complete, of an earlier spec': resourceOf({ ...done, generation: 2 }),
    Deleted: resourceOf({ ...done, deleting: true }),
  };
}

function resourceOf({ name, generation, created, deleting, status }: ParsedSimulation): object {
  const metadata = { name, generation, ...(deleting && { deletionTimestamp: created }) };
  return { apiVersion: 'gossip.io/v1', kind: 'Simulation', metadata, status };
}
