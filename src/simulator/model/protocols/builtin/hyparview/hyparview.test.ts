// With GOSSIP_RUNS=full, the properties are tried on thousands of runs.
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { graphFromEdges } from '../../../../../graph/index.ts';
import { type BroadcastChanges, broadcastOf } from '../../../../engine/events/run.fixture.ts';
import { createTimedRun } from '../../../../engine/events/run.ts';
import { runsOf } from '../../../../engine/theory.fixture.ts';
import { onMembership } from '../../on-membership.ts';
import { TIMED_PROTOCOLS } from '../../timed-protocols.ts';
import hyparview from './hyparview.ts';

const numRuns = runsOf(100, 2000);
const SECOND = 1e6;
const fixed = (seconds: number) => ({ kind: 'fixed', rounds: seconds * SECOND }) as const;
const some = (count: number) => ({ kind: 'random', count }) as const;
const NO_FAULTS = { loss: 0, outages: [], partitions: [] };
const crashOf = (nodes: object, down = Infinity, forgets = false) => ({
  ...NO_FAULTS,
  outages: [{ nodes, first: fixed(0), down: fixed(down), up: fixed(Infinity), forgets }],
});
const cutOf = (nodes: object, seconds: number) => ({
  ...NO_FAULTS,
  partitions: [{ nodes, from: 0, until: seconds * SECOND, isOneWay: false }],
});
const { afterFaults } = hyparview.defaults({ activeView: 5, shuffleInterval: 60_000 });

interface Changes extends BroadcastChanges {
  readonly upper?: string;
  /** The second after the warm-up from which on no shuffle begins, so that the network gets quiet. */
  readonly quiet?: number;
}

/** Executes a run, and returns what was measured, the messages and the views at the end. */
function simulate(nodes: number, { upper = 'flood', quiet = Infinity, ...changes }: Changes = {}) {
  const timeout = (node, timer) => {
    if (timer !== 'shuffle' || node.now < node.warmUp + 1000 * quiet)
      hyparview.timeout(node, timer);
  };
  const configuration = broadcastOf(
    onMembership(TIMED_PROTOCOLS[upper], { ...hyparview, timeout }),
    {
      graph: graphFromEdges(nodes, new Uint32Array(), new Uint32Array()),
      start: { kind: 'source', source: 'random' },
      latency: { kind: 'uniform', low: 10_000, high: 100_000 },
      ...changes,
    },
  );
  const trace = [];
  const run = createTimedRun(configuration, 1, (message) => {
    if (trace.push(message) > 200_000) throw new Error('the messages do not cease');
  });
  const measured = run.advance(Infinity);
  const views = Array.from({ length: nodes }, (_, node) => run.viewOf(node));
  return { ...measured, ...measured.membership.overlay, trace, views };
}

/** Asserts that views are within their size and symmetric, and so without nodes that are down. */
function assertSound(views: readonly (number[] | null)[], size = 5): void {
  views.forEach((view, node) => {
    assert.ok((view ?? []).length <= size, `${node} has ${view}`);
    for (const peer of view ?? []) {
      assert.ok(views[peer]?.includes(node), `${node} has ${peer}, whose view is ${views[peer]}`);
    }
  });
}

test('the warm-up leaves a connected overlay with nearly full views, at any size', () => {
  for (const nodes of [2, 3, 5, 6, 7, 12, 50, 500]) {
    const { views, links, largestPart } = simulate(nodes, { items: 0 });
    assertSound(views);
    assert.is(largestPart, nodes);
    assert.ok(links >= 0.99 * nodes * Math.min(5, nodes - 1) - 3, `${links} of ${nodes}`);
  }
});

test('the first nodes join in the first half of the warm-up, each through an earlier one', () => {
  const { trace } = simulate(40, { warmUp: 20 * SECOND, parameters: { shuffleInterval: 1e9 } });
  const joins = trace.filter(({ kind }) => kind === 'membership_join');
  assert.equal(
    joins.map(({ from }) => from),
    Array.from({ length: 39 }, (_, index) => index + 1),
  );
  assert.ok(joins.every(({ from, to, sent }) => to < from && sent < -10_000));
});

test("messages have the sizes of iroh's", () => {
  const { trace } = simulate(100, { items: 0 });
  const largest = Object.entries(Object.groupBy(trace, ({ kind }) => kind.slice(11))).map(
    ([kind, all]) => [kind, Math.max(...all.map(({ bytes }) => bytes))],
  );
  assert.equal(Object.fromEntries(largest), {
    join: 14,
    forward_join: 47,
    neighbor: 15,
    disconnect: 4,
    shuffle: 36 + 8 * 44,
    shuffle_reply: 3 + 8 * 44,
  });
});

for (const upper of ['flood', 'plumtree', 'gossipsub']) {
  test(`${upper} reaches every node, and needs no neighbor that has crashed`, () => {
    const { spread } = simulate(60, { upper, items: 5 });
    assert.is(spread.delivered, 5 * 59);
    const faults = crashOf(some(15));
    const [before, after] = [20, 21].map((items) =>
      simulate(60, { upper, faults, items, interval: 5 * SECOND }),
    );
    assert.is(after.spread.delivered - before.spread.delivered, 44);
    assertSound(after.views);
  });
}

test('without items, shuffles find all crashed and restarted neighbors in the default time', () => {
  for (const faults of [crashOf(some(80)), crashOf(some(50), 0.001, true)]) {
    const run = simulate(100, { faults, items: 0, duration: afterFaults * 1000 });
    assertSound(run.views);
    assert.is(run.largestPart, run.nodes);
  }
});

test('a node that has lost everybody joins again', () => {
  const faults = cutOf({ kind: 'nodes', nodes: [7] }, 400);
  const { trace, views } = simulate(50, { faults, items: 0, duration: 420 * SECOND });
  assert.ok(
    trace.some(({ kind, from, sent }) => kind === 'membership_join' && from === 7 && sent > 0),
  );
  assert.ok(views[7].length > 0);
});

test('the sides of a long partition fill their views, and stay apart', () => {
  const run = simulate(100, { faults: cutOf(some(50), 3000), items: 0, duration: 4000 * SECOND });
  assertSound(run.views);
  assert.is(run.largestPart, 50);
});

test('two nodes that drop each other and join again come to rest', () => {
  for (const delay of [0, 50_000, 400_000]) {
    const faults = {
      ...NO_FAULTS,
      partitions: [{ nodes: some(1), from: 0, until: 11 * SECOND, isOneWay: true }],
    };
    for (let seed = 0; seed < 20; seed++) {
      const latency = { kind: 'constant', delay };
      const changes = { seed, faults, latency, warmUp: SECOND, items: 0, quiet: 40 };
      const parameters = { shuffleInterval: 1000 };
      const run = simulate(2, {
        ...changes,
        parameters,
        streamTimeout: 2 * SECOND,
        duration: 90 * SECOND,
      });
      assert.equal(run.views, [[1], [0]]);
      assert.ok(run.trace.at(-1).sent < 60_000);
    }
  }
});

test('nodes that ask each other in a circle come to rest, also without latency', () => {
  const latency = { kind: 'constant', delay: 0 };
  const parameters = { activeWalk: 0, shuffleInterval: 5000 };
  // With these first nodes and this seed, three of them do so in the warm-up.
  const join = { nodes: some(13), at: 7.4e6, over: 0.8e6, contact: null };
  const changes = { seed: 1388674373, warmUp: 20 * SECOND, faults: { ...NO_FAULTS, join: [join] } };
  assertSound(simulate(39, { ...changes, latency, parameters }).views);
});

// Faults end within 20 s.
const seconds = (least: number, most: number) =>
  fc.integer({ min: least * 10, max: most * 10 }).map((tenths) => tenths * 100_000);
const lasting = (most: number) => seconds(0.1, most).map((rounds) => ({ kind: 'fixed', rounds }));
const nodes = fc.integer({ min: 1, max: 20 }).map(some);
const during = { from: seconds(0, 8), until: seconds(9, 20) };
const repeated = { nodes, first: lasting(5), down: lasting(6), up: lasting(6), ...during };
const pauses = fc.record({ ...repeated, forgets: fc.constant(false), isPause: fc.constant(true) });
const crashes = fc.oneof(
  fc.record({ ...repeated, forgets: fc.boolean() }),
  fc
    .record({ nodes, first: lasting(20) })
    .map((crash) => ({ ...crash, down: fixed(Infinity), up: fixed(1), forgets: false })),
);
const optional = (arbitrary) => fc.array(arbitrary, { maxLength: 1 });
const delays = {
  slow: optional(fc.record({ nodes, delay: seconds(0.1, 3), ...during })),
  join: optional(
    fc.record({ nodes, at: seconds(0.1, 10), over: seconds(0, 5), contact: fc.constant(null) }),
  ),
};
const networks = {
  size: fc.integer({ min: 2, max: 40 }),
  seed: fc.nat(),
  upper: fc.constantFrom('flood', 'plumtree'),
  latency: fc.constantFrom(
    { kind: 'constant', delay: 0 },
    { kind: 'constant', delay: 50_000 },
    { kind: 'uniform', low: 1000, high: 400_000 },
  ),
  jitter: fc.constantFrom(0, 50_000),
  streams: fc.constantFrom('retransmitted', 'tcp', 'quic'),
  warmUp: fc.constantFrom(0, SECOND, 20 * SECOND),
  parameters: fc.record({
    activeView: fc.integer({ min: 2, max: 5 }),
    passiveView: fc.constantFrom(1, 4, 30),
    activeWalk: fc.constantFrom(0, 2, 6),
    shuffleActive: fc.constantFrom(0, 3),
    shufflePassive: fc.constantFrom(0, 4),
    shuffleInterval: fc.constant(5000),
    irohRules: fc.boolean(),
  }),
};

/** Asserts that each of these runs has sound views, and is quiet for its last minute. */
function assertSettles(runs: fc.Arbitrary<Changes & { size: number }>): void {
  const property = fc.property(runs, ({ size, ...changes }) => {
    const { views, trace } = simulate(size, { duration: 300 * SECOND, items: 5, ...changes });
    assertSound(views, changes.parameters.activeView);
    assert.ok((trace.at(-1)?.sent ?? 0) < 240_000, 'it is not quiet');
  });
  fc.assert(property, { seed: 1, numRuns, endOnFailure: true });
}

test('if no write is lost, views are symmetric without a shuffle, however messages cross', () => {
  const faults = fc.record({
    loss: fc.constantFrom(0, 0.2),
    outages: fc.array(pauses, { maxLength: 1 }),
    ...delays,
    partitions: fc.constant([]),
  });
  const always = { quiet: fc.constant(-Infinity), streamTimeout: fc.constant(3600 * SECOND) };
  assertSettles(fc.record({ ...networks, faults, ...always }));
});

test('after any faults, views are symmetric and without the dead once each neighbor had a shuffle', () => {
  const faults = fc.record({
    outages: fc.array(fc.oneof(pauses, crashes), { maxLength: 3 }),
    partitions: fc.array(fc.record({ nodes, ...during, isOneWay: fc.boolean() }), { maxLength: 2 }),
    ...delays,
  });
  // Loss has no end, so it must not make writes time out forever.
  const lossy = fc.constantFrom([0, 0.3], [0, 2], [0, 10], [0.1, 30]);
  assertSettles(
    fc.record({ ...networks, faults, lossy }).map(({ lossy: [loss, timeout], ...run }) => ({
      ...run,
      faults: { ...run.faults, loss },
      streamTimeout: timeout * SECOND,
      quiet: 30 + timeout + 5 * 5,
    })),
  );
});

test.run();
