import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { acceptance, BEGIN, over, simulation, started, world } from './decide.fixture.ts';

const suspend = (all: ReturnType<typeof world>, value: boolean) => {
  const { requested } = all.get();
  if (typeof requested === 'string') throw new Error(requested);
  all.edit({ requested: { ...requested, deployment: { suspend: value } } });
};

test('creates the objects if an operator stopped after it had written the status', () => {
  const all = started([3]);
  all.removeJob('runner');
  assert.is(all.decide().make, 0);
  all.removeJob('hosts');
  assert.is(all.decide().make, 0);
});

test('creates hosts or a runner again that were deleted during a run', () => {
  const all = started([3]);
  all.setReady();
  all.reconcile();
  all.removeJob('hosts');
  all.reconcile();
  assert.equal(all.calls, ['make 0', 'make 0']);
  assert.is(all.get().status.state, 'Running');
});

test('creates no object while one of the same name is being removed', () => {
  const all = started([3]);
  all.setJob('hosts', {}, { deleting: true });
  all.removeJob('runner');
  assert.is(all.decide().make, undefined);
  all.removeJob('hosts');
  assert.is(all.decide().make, 0);
});

test('completes a Simulation whose last run ended while no operator was running', () => {
  const all = started([3]);
  all.setJob('runner', over('Complete'));
  all.removeJob('hosts');
  all.reconcile();
  assert.is(all.get().status.state, 'Complete');
});

test('removes pods that are left after the end', () => {
  const all = started([3]);
  const { status } = all.get();
  all.edit({ status: { ...status, state: 'Complete' } });
  all.reconcile();
  assert.equal(all.jobs(), []);
  all.settle();
});

test('removes hosts that are left after the end, and keeps a finished runner for its log', () => {
  const all = started([3]);
  all.edit({ status: { ...all.get().status, state: 'Complete' } });
  all.setJob('runner', over('Complete'));
  all.settle();
  assert.equal(
    all.jobs().map((name) => name.endsWith('-runner')),
    [true],
  );
});

test('restores seed, graph and start time of a lost status from the Jobs', () => {
  const all = started([3, 3, 3]);
  all.setJob('runner', over('Complete'));
  all.reconcile();
  all.reconcile();
  const before = all.get().status;
  all.wait(50);
  all.edit({ status: {} });
  all.reconcile({ acceptance: acceptance(3, 3, 3) }, { drawnSeed: 99 });
  const { seed, startTime, graphs, state } = all.get().status;
  assert.equal(
    [seed, startTime, graphs, state],
    [7, before.startTime, { done: 1, total: 3 }, 'Starting'],
  );
  all.settle();
  assert.equal(all.calls, ['make 0', 'remove 0: hosts policy', 'make 1'], 'nothing is made twice');
});

test('keeps the seed of a status that has lost its other fields', () => {
  const all = world(simulation('a', {}, { status: { seed: 5 } }));
  all.reconcile({ acceptance: acceptance(3) });
  assert.is(all.get().status.seed, 5);
  assert.is(all.get().status.startTime, new Date(BEGIN).toISOString());
});

test('a state that was edited back to Queued starts again without a second set of pods', () => {
  const all = started([3]);
  all.edit({ status: { ...all.get().status, state: 'Queued' } });
  all.settle();
  assert.equal(all.calls, ['make 0', 'remove 0: hosts runner', 'make 0']);
  assert.is(all.get().status.state, 'Starting');
});

test('runs the last graph if the count of graphs was edited to a number beyond it', () => {
  const all = started([3]);
  all.edit({ status: { ...all.get().status, graphs: { done: 9, total: 1 } } });
  all.reconcile();
  assert.is(all.get().status.state, 'Starting');
});

test('a suspended Simulation releases its pods, and starts again when it is resumed', () => {
  const all = started([3]);
  all.setReady();
  all.reconcile();
  suspend(all, true);
  all.reconcile();
  const { state, hosts, seed } = all.get().status;
  assert.equal([state, hosts, seed], ['Suspended', undefined, 7]);
  assert.equal(all.jobs(), []);
  suspend(all, false);
  all.reconcile();
  assert.is(all.get().status.state, 'Starting');
  assert.equal(all.calls, ['make 0', 'remove 0: hosts runner', 'make 0']);
});

test('a Simulation that is suspended from the start is accepted and creates nothing', () => {
  const all = world(simulation('a', { suspend: true }));
  all.settle({ acceptance: acceptance(3) });
  assert.is(all.get().status.state, 'Suspended');
  assert.equal(all.calls, []);
});

test('a Simulation that is resumed at once waits until its old pods are gone', () => {
  const all = started([3]);
  suspend(all, true);
  const { status } = all.decide();
  all.edit({ status: status ?? {} });
  for (const kind of ['hosts', 'runner'] as const) all.setJob(kind, {}, { deleting: true });
  suspend(all, false);
  const { make, removals } = all.decide();
  assert.equal([make, removals], [undefined, []], 'what is being removed is not removed again');
});

test('a Simulation whose last run ends while it is being suspended is complete', () => {
  const all = started([3]);
  suspend(all, true);
  all.setJob('runner', over('Complete'));
  all.reconcile();
  assert.is(all.get().status.state, 'Complete');
});

test('adds conditions that an earlier operator did not know to an ended Simulation, without an Event', () => {
  for (const type of ['Complete', 'Failed'] as const) {
    const all = started([3]);
    all.setJob('runner', over(type));
    all.settle({ ending: { error: 'x', code: 'failed' } });
    const { status } = all.get();
    const known = status.conditions?.slice(0, 4);
    all.edit({ status: { ...status, conditions: known } });
    all.wait(3600);
    assert.is(all.reconcile().event, undefined);
    assert.equal(all.get().status, status);
  }
});

test('Jobs of an operator without support for Kueue continue, and the next graph waits in its queue', () => {
  const all = started([3, 3]);
  all.edit({ kueue: { 'kueue.x-k8s.io/queue-name': 'lab' } });
  all.settle();
  assert.is(all.get().status.state, 'Starting');
  all.setReady();
  all.settle();
  assert.is(all.get().status.state, 'Running');
  assert.equal(all.calls, ['make 0']);
  all.setJob('runner', over('Complete'));
  all.settle();
  assert.match(all.get().status.progress ?? '', /^waiting for Kueue to admit this Simulation/);
  assert.is(all.calls.at(-1), 'make 1');
});

test('fails a Simulation that another version accepted if this version cannot read its spec', () => {
  const all = started([3]);
  all.edit({ requested: 'spec.x: unknown field' });
  all.reconcile();
  assert.equal(
    [all.get().status.state, all.get().status.progress],
    ['Failed', 'spec.x: unknown field'],
  );
  assert.equal(all.jobs(), []);
});

test.run();
