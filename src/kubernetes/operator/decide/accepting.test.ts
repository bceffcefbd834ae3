import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { acceptance, BEGIN, simulation, started, world } from './decide.fixture.ts';

const NO_GRAPH = { accepted: false, reason: 'NoGraph', message: 'matches no Graph' } as const;
const condition = (all: ReturnType<typeof world>) =>
  all.get().status.conditions?.find(({ type }) => type === 'Accepted');

test('a refused Simulation reports why, and is checked again at growing intervals', () => {
  const all = world(simulation('a'));
  const { event } = all.reconcile({ acceptance: NO_GRAPH });
  assert.equal(event, { type: 'Warning', reason: 'NoGraph', message: 'matches no Graph' });
  const { state, progress } = all.get().status;
  assert.equal([state, progress], ['Refused', 'matches no Graph']);
  assert.is(condition(all)?.status, 'False');
  const pauses = [];
  for (const seconds of [0, 2, 8, 50, 1000, -2000]) {
    all.wait(seconds);
    const { again, event } = all.reconcile({ acceptance: NO_GRAPH });
    pauses.push(again);
    assert.is(event, undefined);
  }
  assert.equal(pauses, [2000, 2000, 5000, 30_000, 60_000, 2000]);
  all.reconcile({ acceptance: acceptance(3) });
  assert.is(all.get().status.state, 'Queued');
  assert.is(condition(all)?.status, 'True');
});

test('a refused Simulation is Stalled at once, except for a few seconds if its Graph is missing', () => {
  for (const [reason, isWaited] of [
    ['NoGraph', true],
    ['DoesNotFit', false],
  ] as const) {
    const all = world(simulation('a'));
    const isStalled = () => {
      all.reconcile({ acceptance: { ...NO_GRAPH, reason } });
      const { conditions = [] } = all.get().status;
      return conditions.find(({ type }) => type === 'Stalled')?.status === 'True';
    };
    assert.is(isStalled(), !isWaited, reason);
    all.wait(5);
    assert.is(isStalled(), true, reason);
  }
});

test('uses the seed of the spec instead of a drawn one', () => {
  const { requested } = simulation('a');
  if (typeof requested === 'string') throw new Error(requested);
  const all = world(
    simulation('a', {}, { requested: { ...requested, spec: { ...requested.spec, seed: 0 } } }),
  );
  all.reconcile({ acceptance: acceptance(3) });
  assert.is(all.get().status.seed, 0);
});

test("refuses an invalid spec with the parser's message", () => {
  const all = world(simulation('a', {}, { requested: 'spec.x: unknown field' }));
  all.reconcile();
  assert.equal(
    [condition(all)?.reason, all.get().status.progress],
    ['InvalidSpec', 'spec.x: unknown field'],
  );
});

const installed = (seconds: number) => new Date(BEGIN + seconds * 1000).toISOString();
for (const [what, installedAt, more, isRun] of [
  ['refuses a Simulation that was created before the installation', installed(1), {}, false],
  ['accepts a Simulation that is newer than the installation', installed(-1), {}, true],
  ['accepts a Simulation created in the second of the installation', installed(0), {}, true],
  [
    'accepts an older Simulation with the annotation gossip.io/play',
    installed(1),
    { mayRun: true },
    true,
  ],
  ['accepts every Simulation if the time of the installation is unknown', null, {}, true],
] as const) {
  test(what, () => {
    const all = world(simulation('a', {}, more), { installedAt });
    const { event } = all.reconcile({ acceptance: acceptance(3) });
    assert.is(all.get().status.state, isRun ? 'Queued' : 'Refused');
    if (isRun) return;
    assert.is(condition(all)?.reason, 'FoundBeforeInstallation');
    assert.is(event?.type, 'Normal');
    all.edit({ mayRun: true });
    all.reconcile({ acceptance: acceptance(3) });
    assert.is(all.get().status.state, 'Queued');
  });
}

test('continues a Simulation that was accepted before the operator was reinstalled', () => {
  const all = world(simulation('a'), { installedAt: installed(-1) });
  all.reconcile({ acceptance: acceptance(3) });
  const decision = all.decide({ installedAt: installed(100) });
  assert.is(decision.make, 0);
  all.edit({ status: { conditions: all.get().status.conditions } });
  all.reconcile({ acceptance: acceptance(3) }, { installedAt: installed(100) });
  assert.is(all.get().status.state, 'Queued', 'also where the rest of its status is lost');
});

test('continues an older Simulation that has Jobs but has lost its status', () => {
  const all = started([3]);
  all.edit({ status: {} });
  all.reconcile({ acceptance: acceptance(3) }, { installedAt: installed(100) });
  assert.is(all.get().status.state, 'Starting');
});

test.run();
