import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { DeploymentSpec } from '../../../../simulation/plan/index.ts';
import { acceptance, over, simulation, world } from './decide.fixture.ts';

const KUEUE = { 'kueue.x-k8s.io/queue-name': 'lab' };

/** Creates a world with an accepted Simulation in a queue of Kueue, and another Simulation that is starting. */
function queued(deployment: DeploymentSpec = {}) {
  const all = world(simulation('a', deployment, { kueue: KUEUE }));
  all.add(simulation('b', {}, { status: { state: 'Starting' } }));
  all.look({ acceptance: acceptance(3) });
  all.look();
  return all;
}

const reasonOf = (all: ReturnType<typeof world>, name?: string) =>
  all.get(name).status.conditions?.find(({ type }) => type === 'Running')?.reason;

test('creates the hosts at once, suspended, and the runner when Kueue admits them', () => {
  const all = queued();
  assert.is(all.jobs().length, 1);
  assert.equal([all.get().status.state, reasonOf(all)], ['Queued', 'WaitingForQueue']);
  assert.match(all.get().status.progress ?? '', /^waiting for Kueue to admit it to the queue lab;/);
  all.settle();
  assert.equal(all.calls, ['make 0'], 'it waits');
  all.admit();
  all.look();
  assert.is(all.get().status.state, 'Starting');
  assert.is(all.jobs().length, 2);
  all.setReady();
  all.look();
  assert.is(all.get().status.state, 'Running');
  all.setJob('runner', over('Complete'));
  all.look();
  assert.is(all.get().status.state, 'Complete');
});

test('counts the start deadline from the admission, and fails the Simulation when it has passed', () => {
  const all = queued({ startDeadlineSeconds: 100 });
  all.wait(1e6);
  all.look();
  assert.is(all.get().status.state, 'Queued');
  all.admit();
  all.look();
  all.wait(99);
  all.look();
  assert.is(all.get().status.state, 'Starting');
  all.wait(1);
  all.look({ missing: 'why' });
  assert.equal([all.get().status.state, reasonOf(all)], ['Failed', 'HostsDidNotStart']);
});

for (const deployment of ['hosts', 'memory'] as const) {
  test(`a preempted Simulation releases its pods and continues when it is admitted again: ${deployment}`, () => {
    const all = queued({ deployment });
    all.admit();
    all.look();
    all.setReady();
    all.look();
    assert.is(all.get().status.state, 'Running');
    const made = all.jobs();
    all.admit(false);
    all.settle();
    assert.equal([all.get().status.state, reasonOf(all)], ['Queued', 'WaitingForQueue']);
    assert.equal(all.jobs(), made.slice(0, 1), 'the Job that Kueue knows stays');
    all.admit();
    all.look();
    assert.is(all.get().status.state, 'Starting');
    assert.equal(all.jobs(), made);
  });
}

test('a suspended Simulation leaves the queue until it is resumed', () => {
  const all = queued();
  const { asked } = all.get();
  if (typeof asked === 'string') throw new Error(asked);
  all.edit({ asked: { ...asked, deployment: { suspend: true } } });
  all.settle();
  assert.equal([all.get().status.state, all.jobs()], ['Suspended', []]);
});

test("the operator's own queue does not wait for Simulations in a queue of Kueue", () => {
  const all = queued();
  all.edit({ going: true }, 'b');
  all.add(simulation('c'));
  all.look({ acceptance: acceptance(3) }, {}, 'c');
  all.look({}, {}, 'c');
  assert.is(all.get('c').status.state, 'Starting');
});

test('a Simulation waits if Kueue suspends its Job without a queue label', () => {
  const all = world(simulation('a'));
  all.look({ acceptance: acceptance(3) });
  all.look();
  all.admit(false);
  all.settle();
  assert.equal([all.get().status.state, reasonOf(all)], ['Queued', 'WaitingForQueue']);
  assert.is(all.jobs().length, 1);
  all.wait(1e6);
  all.admit();
  all.look();
  assert.is(all.get().status.state, 'Starting', 'its hosts have their time from then on');
});

test("fails with the API server's message if it refuses an object", () => {
  const all = queued();
  all.removeJob('hosts');
  const { status } = all.decide({ answers: { refusal: 'denied' } });
  assert.equal([status?.state, status?.progress], ['Failed', 'denied']);
});

test.run();
