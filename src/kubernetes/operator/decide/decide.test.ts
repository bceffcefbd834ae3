import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { simulationStatus } from '../status.ts';
import { acceptance, BEGIN, over, simulation, started, world } from './decide.fixture.ts';

test('the status shows each step from accepted to complete', () => {
  const all = world(simulation('a'));
  const first = all.reconcile({ acceptance: acceptance(3) });
  assert.is(first.make, undefined, 'nothing is made before the status says by what seed');
  const { conditions, ...accepted } = all.get().status;
  assert.equal(accepted, {
    state: 'Queued',
    progress: 'accepted',
    observedGeneration: 1,
    seed: 7,
    startTime: new Date(BEGIN).toISOString(),
    accepted: [{ name: 'g0', sha256: 'a'.repeat(64), nodes: 3, edges: 3 }],
    graphs: { done: 0, total: 1 },
    runs: { done: 0, total: 1 },
    results: 's3://simulations/folder-7',
    deployment: 'hosts',
    redraw: 'graph',
  });
  assert.equal(
    conditions?.map(({ type, status, reason, message }) => [type, status, reason, message]),
    [
      ['Accepted', 'True', 'Accepted', 'fine'],
      ['Running', 'False', 'Queued', 'accepted'],
      ['Complete', 'False', 'Queued', ''],
      ['Failed', 'False', 'Queued', ''],
      ['Ready', 'False', 'Queued', 'accepted'],
      ['Reconciling', 'True', 'Queued', 'accepted'],
      ['Stalled', 'False', 'Queued', ''],
    ],
  );
  all.reconcile();
  assert.equal(all.calls, ['make 0']);
  assert.is(all.get().status.progress, 'graph 1/1, hosts 0/3, runs 0/1');
  all.setJob('hosts', { ready: 2 });
  all.reconcile();
  assert.is(all.get().status.state, 'Starting');
  assert.equal(all.get().status.hosts, { ready: 2, total: 3 });
  all.setReady();
  all.reconcile();
  assert.is(all.get().status.state, 'Running');
  all.setJob('runner', over('Complete'));
  all.reconcile();
  const { state, completionTime, progress } = all.get().status;
  assert.equal(
    [state, completionTime, progress],
    ['Complete', new Date(BEGIN).toISOString(), 'graph 1/1, runs 1/1'],
  );
  assert.equal(all.calls, ['make 0', 'remove 0: hosts policy']);
  assert.is(simulationStatus.safeParse(all.get().status).success, true);
});

test('a second decision changes nothing, in every state', () => {
  const all = world(simulation('a', { ttlSecondsAfterFinished: 10 }));
  const calm = (state: string) => {
    all.settle({ acceptance: acceptance(3), missing: 'x' });
    assert.is(all.get().status.state, state);
    const { status, removals, make, event } = all.decide();
    assert.equal([status, removals, make, event], [null, [], undefined, undefined], state);
  };
  calm('Starting');
  all.setReady();
  calm('Running');
  all.edit({ requested: { ...spec(all), deployment: { suspend: true } } });
  calm('Suspended');
  all.edit({ requested: { ...spec(all), deployment: {} } });
  calm('Starting');
  all.setJob('runner', over('Complete'));
  calm('Complete');
});

test('the transition time of a condition changes with its status, not with its message', () => {
  const all = started([3]);
  const time = (type: string) =>
    all.get().status.conditions?.find((condition) => condition.type === type)?.lastTransitionTime;
  const begin = time('Running');
  all.wait(10);
  all.setJob('hosts', { ready: 1 });
  all.reconcile();
  assert.is(time('Running'), begin);
  all.setReady();
  all.reconcile();
  assert.is(time('Running'), new Date(BEGIN + 10_000).toISOString());
  assert.is(time('Accepted'), begin);
});

test('writes one Event per change of state', () => {
  const all = world(simulation('a'));
  const reported = [];
  const lookups = { acceptance: acceptance(3, 3) };
  for (const change of [
    () => {},
    () => {},
    () => all.setReady(),
    () => all.setJob('runner', over('Complete')),
    () => {},
    () => all.setJob('runner', over('Complete'), { graph: 1 }),
  ]) {
    change();
    for (let i = 0; i < 2; i++) reported.push(all.reconcile(lookups).event?.reason);
  }
  assert.equal(
    reported.filter((reason) => reason !== undefined),
    ['Queued', 'StartingAlone', 'Playing', 'StartingAlone', 'Complete'],
  );
});

test('runs the graphs of a series one after the other', () => {
  const all = started([3, 5, 2]);
  const observed = [];
  for (const graph of [0, 1, 2]) {
    observed.push(all.get().status.hosts?.total, all.get().status.progress);
    all.setJob('runner', over('Complete'), { graph });
    all.reconcile();
    all.reconcile();
  }
  assert.equal(observed, [
    3,
    'graph 1/3, hosts 0/3, runs 0/3',
    5,
    'graph 2/3, hosts 0/5, runs 1/3',
    2,
    'graph 3/3, hosts 0/2, runs 2/3',
  ]);
  assert.equal(all.calls, [
    'make 0',
    'remove 0: hosts policy',
    'make 1',
    'remove 1: hosts policy',
    'make 2',
    'remove 2: hosts policy',
  ]);
  assert.is(all.get().status.state, 'Complete');
  assert.is(all.jobs().length, 3, 'the runners stay for their logs');
});

test('derives the number of hosts from nodesPerHost', () => {
  assert.equal(started([10], { nodesPerHost: 4 }).get().status.hosts, { ready: 0, total: 3 });
});

test('with deployment: memory, workers run all graphs at once and start when one is ready', () => {
  const all = started([3, 5], { deployment: 'memory', parallelism: 4 });
  assert.equal(all.get().status.hosts, { ready: 0, total: 4 });
  assert.is(all.jobs().length, 1);
  all.setJob('hosts', { ready: 1 });
  all.reconcile();
  assert.is(all.get().status.state, 'Running');
  // One worker has finished, which means that all runs are finished. The others are terminated.
  all.setJob('hosts', { conditions: [{ type: 'SuccessCriteriaMet', status: 'True' }] });
  all.reconcile();
  assert.equal(all.get().status.graphs, { done: 2, total: 2 });
  assert.equal(all.calls, ['make 0', 'remove 0: policy']);
  assert.is(all.jobs().length, 1, 'the workers stay for their logs');
  assert.is(all.get().status.state, 'Complete');
});

test('counts the runs on all graphs, and never fewer than before', () => {
  const all = started([3, 3]);
  const progress = (runsDone: number, runs = 4) =>
    ({ phase: 'playing', runsDone, runs, folder: 'x-1234' }) as const;
  all.edit({ status: { ...all.get().status, runs: { done: 0, total: 8 }, results: undefined } });
  all.reconcile({}, { progress: progress(3) });
  assert.equal(all.get().status.runs, { done: 3, total: 8 });
  assert.is(all.get().status.state, 'Running', 'who plays has its hosts');
  assert.is(all.get().status.results, 's3://simulations/x-1234');
  all.reconcile({}, { progress: progress(0) });
  assert.equal(all.get().status.runs, { done: 3, total: 8 });
  all.setJob('runner', over('Complete'));
  all.reconcile();
  assert.equal(all.get().status.runs, { done: 4, total: 8 });
  all.reconcile();
  all.reconcile({}, { progress: progress(2) });
  assert.equal(all.get().status.runs, { done: 6, total: 8 });
});

test("takes results and runs from the runner's last message if they were unknown", () => {
  const all = world(simulation('a'));
  all.reconcile({ acceptance: { ...acceptance(3), folder: null, runs: null } as never });
  all.reconcile();
  all.setJob('runner', over('Complete'));
  all.reconcile({ ending: { folder: 'x-0', runs: 12 } });
  assert.is(all.get().status.results, 's3://simulations/x-0');
  assert.is(all.get().status.state, 'Complete');
});

const ENDS = [
  { ending: { error: 'the graph was edited', code: 'input' }, reason: 'InvalidInput' },
  { ending: { error: 'the graph was edited', code: 'failed' }, reason: 'RunFailed' },
] as const;
for (const { ending, reason } of ENDS) {
  test(`a failed runner's message becomes the status: ${reason}`, () => {
    const all = started([3]);
    all.setJob('runner', over('Failed'));
    all.reconcile({ ending });
    const { state, progress, conditions } = all.get().status;
    assert.equal([state, progress], ['Failed', 'the graph was edited']);
    assert.is(conditions?.find(({ type }) => type === 'Failed')?.reason, reason);
    assert.equal(all.calls, ['make 0', 'remove 0: hosts policy']);
    assert.is(all.jobs().length, 1, 'the runner stays for its log');
  });
}

test('the status mentions a runner that was restarted', () => {
  const all = started([3]);
  all.setReady();
  all.reconcile();
  all.setJob('runner', { ready: 1, failed: 2 });
  all.reconcile();
  const running = all.get().status.conditions?.find(({ type }) => type === 'Running');
  assert.is(running?.message, 'running; the runner failed 2 times and was restarted');
});

test('explains a runner that failed without a message by the state of its pods', () => {
  const all = started([3]);
  all.setJob('runner', over('Failed'));
  all.reconcile({ ending: null, crash: '1: OOMKilled' });
  assert.is(all.get().status.progress, 'the runner failed: 1: OOMKilled');
});

test('fails if the Job of the hosts has failed, and removes the runner', () => {
  const all = started([3]);
  all.setReady();
  all.reconcile();
  all.setJob('hosts', over('Failed'));
  all.reconcile({ missing: '1: OOMKilled' });
  assert.is(all.get().status.progress, 'hosts failed: 1: OOMKilled');
  assert.equal(all.jobs(), []);
});

test('leaves a Simulation that is being deleted to the garbage collector', () => {
  const all = started([3]);
  all.edit({ deleting: true });
  assert.equal(all.decide(), { status: null, removals: [] });
});

test('creates a Job without pods again, which ends the Simulation if the namespace is being deleted', () => {
  for (const kind of ['hosts', 'runner'] as const) {
    const all = started([3]);
    const startTime = new Date(BEGIN).toISOString();
    all.setJob('hosts', { startTime, active: 3, ready: 3 });
    all.setJob('runner', { startTime, active: 1, ready: 1 });
    assert.is(all.reconcile().make, undefined);
    all.setJob(kind, { startTime, terminating: 1 });
    assert.is(all.reconcile().make, undefined, 'they are on their way out');
    all.setJob(kind, { startTime });
    assert.is(all.reconcile().make, 0);
    const refused = all.decide({ lookups: { refusal: 'the namespace is being terminated' } });
    assert.is(refused.status?.state, 'Failed');
    assert.equal(refused.removals, [{ graph: 0, hosts: true, runner: true, policy: true }]);
  }
});

test('removes all objects when ttlSecondsAfterFinished has passed, and not before', () => {
  const all = started([3, 3], { ttlSecondsAfterFinished: 60 });
  for (const graph of [0, 1]) {
    all.setJob('runner', over('Complete'), { graph });
    all.reconcile();
    all.reconcile();
  }
  assert.is(all.get().status.state, 'Complete');
  all.wait(59);
  assert.is(all.reconcile().again, 1000);
  all.wait(-3600);
  assert.is(all.reconcile().again, 60_000, 'the clock went back');
  assert.is(all.jobs().length, 2);
  all.wait(3601);
  all.reconcile();
  assert.equal(all.jobs(), []);
  assert.equal(all.calls.slice(-2), [
    'remove 0: hosts runner policy',
    'remove 1: hosts runner policy',
  ]);
  assert.equal(all.decide().removals, []);
});

function spec(all: ReturnType<typeof world>) {
  const { requested } = all.get();
  if (typeof requested === 'string') throw new Error(requested);
  return requested;
}

test.run();
