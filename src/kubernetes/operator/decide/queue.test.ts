import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { DeploymentSpec } from '../../../simulator/requests/index.ts';
import { acceptance, over, simulation, world } from './decide.fixture.ts';
import { firstQueued } from './queue.ts';

/** Creates a world with Simulations of three hosts each, which were accepted one second apart. */
function accepted(...names: string[]) {
  const [first, ...others] = names.map((name) => simulation(name));
  const all = world(first);
  for (const other of others) all.add(other);
  for (const name of names) {
    all.reconcile({ acceptance: acceptance(3) }, {}, name);
    all.wait(1);
  }
  return all;
}

type World = ReturnType<typeof accepted>;

const state = (all: World, name: string) => all.get(name).status.state;
const line = (all: World, name: string) => all.get(name).status.progress;
const ready = (all: World, name: string) => {
  all.setReady({ name });
  all.reconcile({}, {}, name);
};
const complete = (all: World, name: string) => {
  all.setJob('runner', over('Complete'), { name });
  all.reconcile({}, {}, name);
};

test('starts one Simulation at a time', () => {
  const all = accepted('a', 'b');
  all.reconcile({}, {}, 'a');
  all.reconcile({}, {}, 'b');
  assert.equal([state(all, 'a'), state(all, 'b')], ['Starting', 'Queued']);
  assert.is(line(all, 'b'), 'waiting for a to start');
  ready(all, 'a');
  all.reconcile({}, {}, 'b');
  assert.equal([state(all, 'a'), state(all, 'b')], ['Running', 'Starting']);
});

test('limits how many Simulations run at once', () => {
  const all = accepted('a', 'b', 'c');
  for (const name of ['a', 'b']) {
    all.reconcile({}, {}, name);
    ready(all, name);
  }
  all.reconcile({}, {}, 'c');
  assert.is(
    line(all, 'c'),
    'waiting for one of 2 running Simulations to end (gossip operator --simulations-at-once 2)',
  );
  complete(all, 'a');
  all.reconcile({}, {}, 'c');
  assert.is(state(all, 'c'), 'Starting');
});

test('starts Simulations in the order in which they were accepted', () => {
  const all = accepted('b', 'a');
  all.reconcile({}, {}, 'a');
  assert.is(state(all, 'a'), 'Queued');
  assert.is(line(all, 'a'), 'waiting for other Simulations that were accepted earlier');
  assert.is(firstQueued([all.get('a'), all.get('b')])?.name, 'b');
  all.reconcile({}, {}, 'b');
  assert.is(state(all, 'b'), 'Starting');
});

for (const [why, change] of [
  ['is suspended', { requested: { spec: {} as never, deployment: { suspend: true } } }],
  ['is being deleted', { deleting: true }],
] as const) {
  test(`does not wait for a Simulation that ${why}`, () => {
    const all = accepted('b', 'a');
    all.edit(change, 'b');
    all.reconcile({}, {}, 'a');
    assert.is(state(all, 'a'), 'Starting');
  });
}

test('a Simulation without room beside others releases its pods, and is tried again when it is alone', () => {
  const all = accepted('a', 'b', 'c');
  all.reconcile({}, {}, 'a');
  ready(all, 'a');
  all.reconcile({}, {}, 'b');
  all.setJob('hosts', { ready: 1 }, { name: 'b' });
  all.wait(599);
  all.reconcile({}, {}, 'b');
  assert.is(state(all, 'b'), 'Starting');
  all.wait(1);
  all.reconcile({ missing: '2: exceeded quota' }, {}, 'b');
  assert.is(state(all, 'b'), 'Queued');
  assert.is(
    line(all, 'b'),
    '2 of 3 hosts did not start within 600 s: 2: exceeded quota; trying again when no other Simulation is running',
  );
  assert.equal(all.calls.slice(-2), ['make 0', 'remove 0: hosts runner']);
  all.reconcile({}, {}, 'b');
  assert.is(state(all, 'b'), 'Queued', 'a still plays');
  all.reconcile({}, {}, 'c');
  assert.is(
    line(all, 'c'),
    'waiting for other Simulations that were accepted earlier',
    'or b might wait forever',
  );
  complete(all, 'a');
  all.reconcile({}, {}, 'b');
  assert.is(state(all, 'b'), 'Starting');
  ready(all, 'b');
  assert.is(state(all, 'b'), 'Running');
});

test('a Simulation that finds no room although it is alone fails with the reason', () => {
  const all = accepted('a', 'b');
  all.reconcile({}, {}, 'a');
  all.setJob('hosts', { ready: 1 }, { name: 'a' });
  all.wait(600);
  all.reconcile({ missing: '2: Insufficient cpu' }, {}, 'a');
  assert.is(state(all, 'a'), 'Failed');
  assert.is(line(all, 'a'), '2 of 3 hosts did not start within 600 s: 2: Insufficient cpu');
  assert.equal(all.jobs(), []);
  assert.is(all.calls.at(-1), 'remove 0: hosts runner policy');
  all.reconcile({}, {}, 'b');
  assert.is(state(all, 'b'), 'Starting');
});

test('reports why the runner has not started, although all hosts are ready', () => {
  const all = accepted('a');
  all.reconcile();
  all.setJob('hosts', { ready: 3 });
  all.reconcile();
  assert.is(state(all, 'a'), 'Starting');
  all.wait(600);
  all.reconcile({ crash: '1: serviceaccount "gossip-runner" not found' });
  assert.is(
    line(all, 'a'),
    'the runner did not start within 600 s: 1: serviceaccount "gossip-runner" not found',
  );
});

test('an object refused because of a quota counts as a lack of room', () => {
  const all = accepted('a', 'b');
  all.reconcile({}, {}, 'a');
  ready(all, 'a');
  all.reconcile({}, {}, 'b');
  const refusal = 'jobs "b" is forbidden: exceeded quota';
  const decision = all.decide({ lookups: { refusal } }, 'b');
  assert.is(decision.status?.state, 'Queued');
  assert.match(decision.status?.progress ?? '', /^jobs "b" is forbidden/);
  complete(all, 'a');
  all.edit({ status: decision.status ?? {} }, 'b');
  all.settle({}, 'b');
  assert.is(state(all, 'b'), 'Starting');
  assert.is(all.decide({ lookups: { refusal } }, 'b').status?.state, 'Failed');
});

test('a clock that is set back does not end a start early', () => {
  const all = accepted('a');
  all.reconcile();
  all.wait(-100_000);
  all.reconcile();
  assert.is(state(all, 'a'), 'Starting');
});

test('runs two Simulations that each need all the room', () => {
  const all = accepted('a', 'b');
  all.reconcile({}, {}, 'a');
  ready(all, 'a');
  all.reconcile({}, {}, 'b');
  all.wait(600);
  all.reconcile({ missing: 'quota' }, {}, 'b');
  complete(all, 'a');
  all.reconcile({}, {}, 'b');
  ready(all, 'b');
  complete(all, 'b');
  assert.equal([state(all, 'a'), state(all, 'b')], ['Complete', 'Complete']);
});

test.run();

const KUEUE = { 'kueue.x-k8s.io/queue-name': 'lab' };

/** Creates a world with an accepted Simulation in a queue of Kueue, and another Simulation that is starting. */
function queued(deployment: DeploymentSpec = {}) {
  const all = world(simulation('a', deployment, { kueue: KUEUE }));
  all.add(simulation('b', {}, { status: { state: 'Starting' } }));
  all.reconcile({ acceptance: acceptance(3) });
  all.reconcile();
  return all;
}

const reasonOf = (all: ReturnType<typeof world>, name?: string) =>
  all.get(name).status.conditions?.find(({ type }) => type === 'Running')?.reason;

test('creates the hosts at once, suspended, and the runner when Kueue admits them', () => {
  const all = queued();
  assert.is(all.jobs().length, 1);
  assert.equal([all.get().status.state, reasonOf(all)], ['Queued', 'WaitingForQueue']);
  assert.match(
    all.get().status.progress ?? '',
    /^waiting for Kueue to admit this Simulation to the queue lab;/,
  );
  all.settle();
  assert.equal(all.calls, ['make 0'], 'it waits');
  all.admit();
  all.reconcile();
  assert.is(all.get().status.state, 'Starting');
  assert.is(all.jobs().length, 2);
  all.setReady();
  all.reconcile();
  assert.is(all.get().status.state, 'Running');
  all.setJob('runner', over('Complete'));
  all.reconcile();
  assert.is(all.get().status.state, 'Complete');
});

test('counts the start deadline from the admission, and fails the Simulation when it has passed', () => {
  const all = queued({ startDeadlineSeconds: 100 });
  all.wait(1e6);
  all.reconcile();
  assert.is(all.get().status.state, 'Queued');
  all.admit();
  all.reconcile();
  all.wait(99);
  all.reconcile();
  assert.is(all.get().status.state, 'Starting');
  all.wait(1);
  all.reconcile({ missing: 'why' });
  assert.equal([all.get().status.state, reasonOf(all)], ['Failed', 'HostsDidNotStart']);
});

for (const deployment of ['hosts', 'memory'] as const) {
  test(`a preempted Simulation releases its pods and continues when it is admitted again: ${deployment}`, () => {
    const all = queued({ deployment });
    all.admit();
    all.reconcile();
    all.setReady();
    all.reconcile();
    assert.is(all.get().status.state, 'Running');
    const made = all.jobs();
    all.admit(false);
    all.settle();
    assert.equal([all.get().status.state, reasonOf(all)], ['Queued', 'WaitingForQueue']);
    assert.equal(all.jobs(), made.slice(0, 1), 'the Job that Kueue knows stays');
    all.admit();
    all.reconcile();
    assert.is(all.get().status.state, 'Starting');
    assert.equal(all.jobs(), made);
  });
}

test('a suspended Simulation leaves the queue until it is resumed', () => {
  const all = queued();
  const { requested } = all.get();
  if (typeof requested === 'string') throw new Error(requested);
  all.edit({ requested: { ...requested, deployment: { suspend: true } } });
  all.settle();
  assert.equal([all.get().status.state, all.jobs()], ['Suspended', []]);
});

test("the operator's own queue does not wait for Simulations in a queue of Kueue", () => {
  const all = queued();
  all.edit({ deleting: true }, 'b');
  all.add(simulation('c'));
  all.reconcile({ acceptance: acceptance(3) }, {}, 'c');
  all.reconcile({}, {}, 'c');
  assert.is(all.get('c').status.state, 'Starting');
});

test('a Simulation waits if Kueue suspends its Job without a queue label', () => {
  const all = world(simulation('a'));
  all.reconcile({ acceptance: acceptance(3) });
  all.reconcile();
  all.admit(false);
  all.settle();
  assert.equal([all.get().status.state, reasonOf(all)], ['Queued', 'WaitingForQueue']);
  assert.is(all.jobs().length, 1);
  all.wait(1e6);
  all.admit();
  all.reconcile();
  assert.is(all.get().status.state, 'Starting', 'its hosts have their time from then on');
});

test("fails with the API server's message if it refuses an object", () => {
  const all = queued();
  all.removeJob('hosts');
  const { status } = all.decide({ lookups: { refusal: 'denied' } });
  assert.equal([status?.state, status?.progress], ['Failed', 'denied']);
});

test.run();
