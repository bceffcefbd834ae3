import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ring } from '../../../graph/generators/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import { faultSpec } from '../../model/faults/fault-spec.ts';
import { createTimedFaults } from '../../model/time/faults.ts';
import { faultTimes } from './fault-times.ts';
import { resolveFaults } from './faults.ts';

const source = { name: 'ring', graph: ring(10) } as GraphSource;
const communities = Uint32Array.from({ length: 10 }, (_, node) => (node < 4 ? 7 : 8));

const read = (spec: object) => resolveFaults(source, faultSpec.parse(spec), communities);

test('translates each fault', () => {
  const forever = { kind: 'fixed', rounds: Infinity };
  assert.equal(read({ loss: 0.1 }), { loss: 0.1, outages: [], partitions: [] });
  const [crash] = read({ crash: { share: 0.25, at: 5, recover: 3, amnesia: true } })!.outages;
  assert.equal(crash, {
    nodes: { kind: 'random', count: 3 },
    first: { kind: 'fixed', rounds: 4 },
    down: { kind: 'exponential', mean: 3 },
    up: forever,
    forgets: true,
  });
  const [pause] = read({ pause: { nodes: [2, '3'], from: 2, until: 6 } })!.outages;
  assert.equal(
    [pause.nodes, pause.down],
    [
      { kind: 'nodes', nodes: [2, 3] },
      { kind: 'fixed', rounds: 4 },
    ],
  );
  const [cut] = read({ partition: { community: 7, from: 1, until: 9, oneWay: true } })!.partitions;
  assert.equal(cut, {
    nodes: { kind: 'nodes', nodes: [0, 1, 2, 3] },
    from: 1,
    until: 9,
    isOneWay: true,
  });
});

test('translates the faults that exist only in time', () => {
  const some = { kind: 'random', count: 2 };
  const { outages, slow, join } = read({
    pause: { count: 2, length: '2s', every: '1min', until: '5min' },
    restart: { count: 2, from: '1s', until: '4s' },
    slow: { count: 2, delay: '500ms' },
    join: { count: 2, at: '3s', contact: 7 },
  })!;
  const fixed = (rounds) => ({ kind: 'fixed', rounds });
  const between = { kind: 'exponential', mean: 60e6 };
  assert.equal(outages, [
    {
      nodes: some,
      first: between,
      down: fixed(2e6),
      up: between,
      forgets: false,
      isPause: true,
      from: 0,
      until: 300e6,
    },
    { nodes: some, first: fixed(1e6), down: fixed(3e6), up: fixed(Infinity), forgets: true },
  ]);
  assert.equal(slow, [{ nodes: some, delay: 500_000, from: 0, until: Infinity }]);
  assert.equal(join, [{ nodes: some, at: 3e6, over: 0, contact: 7 }]);
});

test('adding, removing or reordering entries of a schedule redraws no other fault', () => {
  const span = (second) => ({ from: `${second}s`, until: `${second + 1}s` });
  const entries = [1, 3, 5].map((second) => ({ restart: { count: 2, ...span(second) } }));
  const stopsOf = (schedule, repetition) => {
    const faults = read({ pause: { count: 2, ...span(7) }, schedule });
    const configuration = { graph: { nodeCount: 10 }, seed: 1, graphWords: [], faults };
    const stops = new Map();
    createTimedFaults(configuration, { warmUp: 0, duration: 9e6 }, repetition).forEachChange(
      (node, time) => stops.set(time / 1e6, [...(stops.get(time / 1e6) ?? []), node]),
    );
    return stops;
  };
  const drawn = new Set();
  for (let repetition = 1; repetition <= 10; repetition++) {
    const all = stopsOf(entries, repetition);
    for (const schedule of [entries.toReversed(), entries.slice(1), [entries[2]], []])
      for (const [time, nodes] of stopsOf(schedule, repetition)) assert.equal(nodes, all.get(time));
    drawn.add(`${all.get(1)}` === `${all.get(3)}`);
  }
  assert.ok(drawn.has(false), 'entries draw their nodes independently');
  // Stored results depend on these keys.
  const { outages } = read({ leave: { count: 1, at: '1s' }, schedule: [entries[0]] });
  assert.equal(
    outages.map(({ drawKey }) => drawKey),
    [
      [3264240454, 2149355456],
      [412064471, 3896547951],
    ],
  );
});

test('faultTimes has every time of every fault, and the moment of the last join', () => {
  const one = { count: 1 };
  const span = { from: '1s', until: '2s' };
  const mean = { mean: '3s' };
  const spec = faultSpec.parse({
    crash: { at: '1s', recover: '3s' },
    churn: { session: mean, pause: mean },
    partition: span,
    restart: span,
    slow: { delay: '3s', ...span },
    pause: { length: '3s', every: '3s', ...span },
    join: { ...one, at: '1s', over: '1s' },
  });
  const times = faultTimes({ faults: spec });
  assert.is(times.length, JSON.stringify(spec).match(/"\ds"/g)!.length);
  for (const { field, value, role } of times) assert.is(role === 'length', value === '3s', field);
  assert.equal([times.at(-1).role, times.at(-1).value], ['last', '2s']);
});

test('lengths have the given mean with every distribution', () => {
  const session = { mean: 20 };
  const [one] = read({
    churn: { session, pause: { ...session, distribution: 'weibull', shape: 0.5 } },
  })!.outages;
  assert.equal(one.first, { kind: 'exponential', mean: 20 });
  // The gamma function of 3 is 2.
  if (one.down.kind !== 'weibull') throw new Error(one.down.kind);
  assert.ok(Math.abs(one.down.scale - 10) < 1e-9);
  const [other] = read({
    churn: { session, pause: { ...session, distribution: 'pareto', shape: 2 } },
  })!.outages;
  assert.equal(other.down, { kind: 'pareto', shape: 2, minimum: 10 });
});

test('rejects a crash rate so small that rounding makes it 0', () => {
  assert.is(faultSpec.safeParse({ crash: { rate: 1e-17 } }).success, false);
  const [{ first }] = read({ crash: { rate: 1e-6 } })!.outages;
  if (first.kind !== 'exponential') throw new Error(first.kind);
  assert.ok(Math.abs(first.mean / 1e6 - 1) < 1e-6, `${first.mean}`);
});

test('faults without effect are none', () => {
  for (const spec of [{}, { loss: 0 }]) assert.is(read(spec), null);
});

test('rejects faults that make no sense, with the field and the fix', () => {
  const times = { from: 2, until: 4 };
  const session = { mean: 5 };
  const cases: [object, string, RegExp][] = [
    [{ crash: { share: 0.1 } }, 'crash', /add "faults.crash.at" or "faults.crash.rate"/],
    [{ crash: { share: 0.1, at: 1, rate: 0.1 } }, 'crash.rate', /remove one/],
    [{ crash: { at: 1 } }, 'crash', /add one of "faults.crash.share", "faults.crash.count"/],
    [{ crash: { at: 1, share: 1 } }, 'crash', /all nodes would be down permanently/],
    [{ crash: { at: 1, count: 11 } }, 'crash.count', /11 nodes .* has only 10: choose fewer/],
    [{ crash: { at: 1, share: 0.01 } }, 'crash.share', /use a share of 0.10 for/],
    [{ crash: { at: 1, nodes: ['x'] } }, 'crash.nodes', /x is not a node/],
    [
      { crash: { at: 1, nodes: [1], count: 2 } },
      'crash.nodes',
      /"faults.crash.count" already selects/,
    ],
    [{ crash: { at: 1, count: 2, amnesia: true } }, 'crash.amnesia', /add "faults.crash.recover"/],
    [{ churn: { session, pause: { mean: 5, shape: 2 } } }, 'churn.pause.shape', /remove it/],
    [{ churn: { session, pause: { mean: 5, distribution: 'weibull' } } }, 'churn.pause', /shape/],
    [
      { churn: { session, pause: { mean: 5, distribution: 'pareto', shape: 1 } } },
      ...(['churn.pause.shape', /at least 1.1/] as const),
    ],
    [{ partition: { count: 2, from: 4, until: 4 } }, 'partition.until', /after the start/],
    [{ partition: { share: 1, ...times } }, 'partition', /choose fewer/],
    [{ partition: { community: 9, ...times } }, 'partition.community', /it has 7, 8/],
    [
      { partition: { community: 7, count: 1, ...times } },
      'partition.community',
      /remove "faults.partition.count"$/,
    ],
    [{ pause: times }, 'pause', /add one of "faults.pause.share"/],
    [{ pause: { count: 1 } }, 'pause', /add "faults.pause.from" and "faults.pause.until"$/],
    [{ pause: { count: 1, from: 2 } }, 'pause', /add "faults.pause.until"$/],
    [
      { pause: { count: 1, length: '1s', from: '1s', until: '2s' } },
      'pause',
      /add "faults.pause.every"$/,
    ],
    [
      { pause: { count: 1, length: '1s', every: '2s', until: '0s' } },
      'pause.until',
      /after the start/,
    ],
    [{ restart: { count: 1, from: '2s', until: '1s' } }, 'restart.until', /after the start/],
    [{ slow: { delay: '1s' } }, 'slow', /add one of "faults.slow.share"/],
    [{ slow: { count: 1, delay: '1s', from: '2s', until: '2s' } }, 'slow.until', /after the start/],
    [{ join: { share: 1, at: '1s' } }, 'join', /choose fewer/],
    [{ join: { nodes: [1, 2], at: '1s', contact: 2 } }, 'join.contact', /one of the joining nodes/],
    [{ join: { count: 1, at: '1s', contact: 'x' } }, 'join.contact', /x is not a node/],
  ];
  for (const [spec, field, problem] of cases) {
    let error: { field?: string; message?: string } = {};
    try {
      read(spec);
    } catch (thrown) {
      error = thrown as Error;
    }
    assert.is(error.field, `spec.faults.${field}`, JSON.stringify(spec));
    assert.match(error.message!, problem);
  }
  const byCommunity = faultSpec.parse({ partition: { community: 7, ...times } });
  assert.throws(() => resolveFaults(source, byCommunity, null), /add { communities: 'planted' }/);
});

test.run();
