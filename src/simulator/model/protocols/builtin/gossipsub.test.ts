import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, sequence } from '../../../../base/random/index.ts';
import { complete, randomRegular, star } from '../../../../graph/generators/index.ts';
import {
  type BroadcastChanges,
  broadcastOf,
  runTraced,
} from '../../../engine/events/run.fixture.ts';
import { createTimedRun } from '../../../engine/events/run.ts';
import { timedExecutions } from '../timed-parameters.ts';
import * as frames from './frames.ts';
import gossipsub from './gossipsub.ts';

const graph = randomRegular(100, 20, sequence(deriveKey([1])));
function simulate(changes: BroadcastChanges, repetition = 1, protocol: object = gossipsub) {
  const start = { kind: 'source', source: 'random' } as const;
  return createTimedRun(broadcastOf(protocol, { graph, start, ...changes }), repetition).advance(
    Infinity,
  )!;
}
const fixed = (seconds: number) => ({ kind: 'fixed', rounds: seconds * 1e6 }) as const;
const crashes = (count: number, down = Infinity) => ({
  loss: 0,
  partitions: [],
  outages: [
    {
      nodes: { kind: 'random', count },
      first: fixed(0),
      down: fixed(down),
      up: fixed(Infinity),
      forgets: true,
    },
  ],
});

/** Runs, and returns the state of each node at the end too. */
function runWithStates(changes: BroadcastChanges) {
  const states = [];
  const end = (node) => {
    states[node.id] = node.state;
  };
  return { ...simulate(changes, 1, { ...gossipsub, end }), states };
}

const oneSided = (states) =>
  states.flatMap(({ mesh }, id) => mesh.filter((peer) => !states[peer].mesh.includes(id)));

test('frames have the sizes of go-libp2p-pubsub', () => {
  const { messageBytes, answerBytes, ihaveBytes, wantBytes, GRAFT_BYTES, PRUNE_BYTES } = frames;
  assert.equal(
    [messageBytes(200), answerBytes(200, 1), ihaveBytes(1), wantBytes(1), GRAFT_BYTES, PRUNE_BYTES],
    [215, 217, 34, 27, 12, 14],
  );
  assert.equal([127, 128, 16_383, 16_384].map(frames.varint), [1, 2, 2, 3]);
});

// Measured with go-libp2p-pubsub 0.19.0 at 50 ms. e2e/simulator/real-libraries/comparison/README.md has all rows, with more runs.
for (const [name, changes, measured] of [
  ['the defaults', {}, [124.1, 5.41, 1977, 7.37]],
  ['the preset ethereum', { parameters: gossipsub.presets.ethereum }, [117.5, 6.59, 2242, 8.55]],
  ['30 % silent nodes', { faults: crashes(30), streamTimeout: 1e9 }, [134.7, 3.26, 1990, 7.45]],
] as const) {
  test(`is close to the Go library with ${name}`, () => {
    const runs = [1, 2, 3, 4, 5].map((repetition) => {
      const { spread, traffic, counters, liveNodes } = simulate(
        { ...changes, items: 20 },
        repetition,
      );
      assert.is(spread.delivered, spread.pairs);
      const perItem = [spread.duplicates, traffic.bytes].map((total) => total / liveNodes / 20);
      return [spread.times!.mean, ...perItem, counters.mesh_degree / liveNodes];
    });
    [0.08, 0.07, 0.04, 0.04].forEach((tolerance, column) => {
      const mean = runs.reduce((sum, run) => sum + run[column], 0) / runs.length;
      assert.ok(
        Math.abs(mean / measured[column] - 1) <= tolerance,
        `${mean}, not ${measured[column]}`,
      );
    });
  });
}

test('IDONTWANT saves bytes while large items are validated, and is not sent for small ones', () => {
  const latency = { kind: 'uniform', low: 10_000, high: 150_000 } as const;
  const traffic = (itemBytes: number, idontwant: boolean) =>
    simulate({ latency, itemBytes, parameters: { idontwant, validate: 50 } }).traffic;
  assert.ok(traffic(1024, true).bytes < 0.85 * traffic(1024, false).bytes);
  assert.equal(traffic(1023, true), traffic(1023, false));
});

test('copies that arrive during the validation are duplicates', () => {
  const three = { graph: complete(3), start: { kind: 'source', source: { node: 0 } } } as const;
  // Node 1 has validated at 110 ms, and its copy reaches node 2 while that validates the source's until 150 ms.
  const latency = {
    kind: 'edges',
    delays: Float64Array.of(10, 50, 10, 10, 50, 10).map((ms) => ms * 1000),
  } as const;
  const { spread } = simulate({ ...three, latency, parameters: { validate: 100 } });
  assert.equal(
    [spread.times!.mean, spread.times!.max, spread.hops!.max, spread.duplicates],
    [130, 150, 1, 2],
  );
});

test('a pruned link is not grafted again for a minute', () => {
  const { trace } = runTraced(
    broadcastOf(gossipsub, { graph: star(20), warmUp: 0, duration: 200e6 }),
  );
  const pruned = new Map<number, number>();
  const waits: number[] = [];
  for (const { kind, from, to, sent } of trace) {
    if (kind === 'prune') pruned.set(to, sent);
    if (kind === 'graft' && pruned.has(from)) waits.push(sent - pruned.get(from)!);
  }
  assert.ok(waits.length > 0);
  // The slack of 2 s, and up to 15 heartbeats until the sweep.
  assert.ok(
    waits.every((wait) => wait > 62_000 && wait < 77_100),
    String(waits),
  );
});

test('without a mesh, IHAVE and IWANT carry all items', () => {
  const { spread, traffic, counters } = simulate({
    items: 2,
    parameters: { d: 0, dLow: 0, dHigh: 0, dOut: 0 },
  });
  assert.equal(
    [spread.delivered, counters.pulled_items, traffic.bytesByKind.message],
    [198, 198, 0],
  );
});

test('the mesh replaces crashed peers after the stream timeout, and not before', () => {
  const dead = (streamTimeout: number) => {
    const { states } = runWithStates({ items: 10, faults: crashes(30), streamTimeout });
    const live = states.filter(Boolean);
    assert.ok(live.every(({ mesh }) => mesh.length >= 5));
    return live.flatMap(({ mesh }) => mesh.filter((peer) => !states[peer])).length;
  };
  assert.is(dead(2e6), 0);
  assert.ok(dead(1e9) > 100);
});

test('peers come back after a partition and after a restart, and both ends agree on the mesh', () => {
  const nodes = { kind: 'random', count: 50 } as const;
  const partition = {
    loss: 0,
    outages: [],
    partitions: [{ nodes, from: 0, until: 20e6, isOneWay: false }],
  };
  for (const faults of [partition, crashes(10, 1)]) {
    const { states } = runWithStates({ items: 10, faults, streamTimeout: 2e6 });
    assert.ok(states.every(({ peers }) => peers.size === 20));
    assert.equal(oneSided(states), []);
  }
});

test('keeps nothing of finished items', () => {
  const { states } = runWithStates({ items: 5, itemBytes: 2048, parameters: { validate: 20 } });
  assert.ok(
    states.every(
      ({ cache, cachedIn, pulls, validating, unwanted }) =>
        cache.length + cachedIn.length + pulls.size + validating.size + unwanted.size === 0,
    ),
  );
});

const named = { name: 'gossipsub', file: 'gossipsub', protocol: gossipsub };
const bounds = (given: object, preset?: string) =>
  timedExecutions(named, preset, given, 100).map(
    ({ d, dLow, dHigh, dOut }) => `${d} ${dLow} ${dHigh} ${dOut}`,
  );

test('bounds that are not given follow d', () => {
  assert.equal(bounds({}), ['6 5 12 2']);
  assert.equal(bounds({}, 'ethereum'), ['8 6 12 2']);
  assert.equal(bounds({ d: [0, 1, 3, 4, 6, 8, 16] }), [
    '0 0 0 0',
    '1 1 2 0',
    '3 2 6 0',
    '4 3 8 1',
    '6 5 12 2',
    '8 6 12 2',
    '16 12 24 2',
  ]);
  assert.equal(bounds({ dLow: 2 }), ['6 2 12 1']);
  assert.equal(bounds({ d: 3, dLow: 2, dHigh: 4, dOut: 0 }), ['3 2 4 0']);
  assert.equal(bounds({ d: 4, dLow: 3, dOut: 2 }), ['4 3 8 2']);
});

test('refuses given bounds that contradict d', () => {
  assert.throws(() => bounds({ d: 3, dLow: 4 }), /dLow=4 is above d=3: use at most 3/);
  assert.throws(() => bounds({ dHigh: 5 }), /dHigh=5 is below d=6: use at least 6/);
  assert.throws(() => bounds({ dOut: 4 }), /dOut=4 must be .* half of d=6: use at most 3/);
  assert.throws(() => bounds({ dLow: 2, dOut: 2 }), /dOut=2 must be below dLow=2 .* use at most 1/);
  assert.throws(() => bounds({ windows: 2 }), /windows is 2 .* at least 3/);
});

test('IDONTWANT overtakes queued items, unless the queue is unbounded', () => {
  const load = { graph: complete(5), items: 10, interval: 1000, itemBytes: 50_000, upload: 1e7 };
  const overtakers = (outboundQueue) => {
    const { trace } = runTraced(
      broadcastOf(gossipsub, {
        ...load,
        start: { kind: 'source', source: 'random' },
        parameters: { outboundQueue },
      }),
    );
    const overtakes = (a, b) =>
      a.from === b.from && a.to === b.to && a.sent > b.sent && a.left < b.left;
    return [
      ...new Set(trace.filter((a) => trace.some((b) => overtakes(a, b))).map(({ kind }) => kind)),
    ];
  };
  assert.equal([32, 0].map(overtakers), [['idontwant'], []]);
});

test.run();
