/** Faults of timed runs, in small runs whose numbers follow by hand from docs/concepts/faults.md. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete } from '../../../graph/generators/index.ts';
import { outage } from '../../engine/events/membership.fixture.ts';
import { broadcastOf, exchangesOf, runTraced } from '../../engine/events/run.fixture.ts';
import flood from '../protocols/builtin/flood.ts';
import { parseSetup, toSetup } from '../setup.ts';
import { createTimedFaults } from './faults.ts';

const fixed = (seconds) => ({ kind: 'fixed', rounds: seconds * 1e6 });
const nodes = (...some) => ({ kind: 'nodes', nodes: some });
const faults = (some) => ({ loss: 0, outages: [], partitions: [], ...some });
const slow = (from, until, changes = {}) => [
  { nodes: nodes(1), delay: 1e6, from: from * 1e6, until: until * 1e6, ...changes },
];
const join = (some, at, over = 0, contact = null) => [
  { nodes: some, at: at * 1e6, over: over * 1e6, contact },
];

function drawn(some, changes = {}, repetition = 1) {
  const configuration = broadcastOf(flood, {
    graph: complete(6),
    faults: faults(some),
    ...changes,
  });
  const all = createTimedFaults(configuration, configuration.time!, repetition);
  const changed = [];
  all.forEachChange((node, time) => changed.push([node, time / 1e6]));
  return { ...all, changed };
}

/** Both nodes of a pair write to each other at these milliseconds. Returns when each reads what. */
function reads(times, some) {
  const read = [[], []];
  const protocol = {
    start: (node) => void times.map((time) => node.setTimer(time, time)),
    timeout: (node) => node.send(1 - node.id, node.now, 1),
    receive: (node, _, sent) => read[node.id].push([sent, node.now]),
    unreachable: () => assert.unreachable('the write was delivered'),
    publish() {},
  };
  const changes = { graph: complete(2), streamTimeout: 300_000, faults: faults(some) };
  return { read, ...runTraced(broadcastOf(protocol, changes)) };
}

test('a slow node reads late and in order, writes on time, and catches up when its slowness ends', () => {
  const sent = [900, 950, 3500, 3600, 3950];
  const { read, trace } = reads(sent, { slow: slow(1, 4) });
  const late = [950, 2000, 4000, 4000, 4000];
  assert.equal(read, [sent.map((at) => [at, at + 50]), sent.map((at, one) => [at, late[one]])]);
  assert.equal(
    trace.filter(({ to }) => to === 1).map(({ arrives }) => arrives),
    late,
  );
});

test('what waits at a slow node is lost if the node crashes, however briefly', () => {
  const crash = { nodes: nodes(1), first: fixed(2), down: fixed(0.001), up: fixed(Infinity) };
  const outages = [{ ...crash, forgets: false }];
  const { read } = reads([900, 1500, 2000], { slow: slow(0, Infinity), outages });
  assert.equal(read[1].flat(), [900, 1950, 2000, 3050]);
});

test('a slow node is not healthy, and recovers only if its slowness ends in the run', () => {
  const reported = (one) => {
    const { isHealthy, lastRecovery } = drawn({ slow: one }, { warmUp: 2e6 });
    return [isHealthy(0), isHealthy(1), lastRecovery];
  };
  assert.equal(reported(slow(1, 4)), [true, false, 6e6]);
  assert.equal(reported(slow(1, Infinity)), [true, false, null]);
  assert.equal(reported(slow(13, 20)), [true, true, null]);
  assert.equal(reported(slow(1, 4, { delay: 0 })), [true, true, null]);
});

test('repeated pauses have their length and their mean distance, between from and until', () => {
  const between = { kind: 'exponential', mean: 3e6 };
  const pause = { nodes: nodes(2), first: between, down: fixed(2), up: between, isPause: true };
  const outages = [{ ...pause, forgets: false, from: 100e6, until: 20_100e6 }];
  const { changed, lastRecovery } = drawn({ outages }, { warmUp: 50e6, duration: 30_000e6 });
  const times = changed.map(([, time]) => time);
  assert.ok(times[0] >= 150 && times.at(-1) <= 20_150);
  assert.is(lastRecovery / 1e6, times.at(-1));
  for (let at = 0; at < times.length - 2; at += 2)
    assert.is(Math.round(1e6 * (times[at + 1] - times[at])), 2e6);
  // One pause in 5 s gives 4,000, with a standard deviation of 38.
  assert.ok(Math.abs(times.length / 2 - 4000) < 150, `${times.length / 2}`);
  const long = [{ ...outages[0], down: fixed(1000), from: 0, until: 100e6 }];
  assert.equal(drawn({ outages: long }, { duration: 200e6 }).changed[1], [2, 100]);
});

test('nodes join at equal intervals after the warm-up, and those after the run are not live', () => {
  const all = drawn({ join: join(nodes(4, 1, 2, 5), 1, 15) }, { warmUp: 2e6 });
  assert.equal(all.changed.join(' '), '1,0 1,8 2,0 2,13 4,0 4,3 5,0');
  assert.equal([0, 1, 2, 3, 4, 5].filter(all.isFounder), [0, 3]);
  assert.equal([0, 1, 2, 3, 4, 5].filter(all.isHealthy), [0, 3]);
  assert.equal([...all.goneAt], [...Array(5).fill(Infinity), 0]);
  assert.equal([all.lastJoin, all.lastRecovery], [13e6, 13e6]);
});

test('every node but the contact is drawn to join', () => {
  const joined = new Set();
  for (let run = 1; run <= 30; run++) {
    const all = drawn({ join: join({ kind: 'random', count: 2 }, 1, 0, 3) }, {}, run);
    const late = [0, 1, 2, 3, 4, 5].filter((node) => !all.isFounder(node));
    assert.equal([late.length, all.contact], [2, 3]);
    for (const node of late) joined.add(node);
  }
  assert.equal([...joined].sort(), [0, 1, 2, 4, 5]);
});

test('a joiner starts once, and neither publishes nor lacks the items before', () => {
  const calls = [];
  const protocol = {
    ...flood,
    start: (node) => void calls.push(`start ${node.id} at ${node.now}`),
    publish(node, item) {
      if (item < 20) calls.push(`publish ${node.id}`);
      flood.publish(node, item);
    },
  };
  const { spread, liveNodes } = runTraced(
    broadcastOf(protocol, {
      graph: complete(3),
      start: { kind: 'source', source: 'random' },
      warmUp: 1e6,
      items: 30,
      interval: 1e6,
      faults: faults({ join: join(nodes(1, 2), 20, 100) }),
    }),
  );
  assert.equal(calls, ['start 0 at 0', ...Array(20).fill('publish 0'), 'start 1 at 21000']);
  assert.equal([liveNodes, spread.pairs, spread.delivered], [2, 10, 10]);
});

test('a joiner knows nobody but gets its contact, and its absence is no crash', () => {
  const seen = [];
  const protocol = {
    membership: { views: 'full' },
    start: (node) => void seen.push([node.id, node.neighbors(), node.now > 0 && node.contact()]),
    publish() {},
    receive() {},
  };
  const changes = { graph: complete(3), faults: faults({ join: join(nodes(0), 3, 0, 2) }) };
  const { membership } = runTraced(broadcastOf(protocol, changes));
  assert.equal(seen, [
    [1, [2], false],
    [2, [1], false],
    [0, [], 2],
  ]);
  assert.equal([membership.crashes, membership.upTime, membership.isWhole], [0, 36_000, false]);
});

test('nodes that join or restart together do not form a cluster of their own', () => {
  const all = { kind: 'random', count: 12 };
  const restart = {
    nodes: all,
    first: fixed(1),
    down: fixed(1),
    up: fixed(Infinity),
    forgets: true,
  };
  for (const some of [{ join: join({ ...all, count: 11 }, 2) }, { outages: [restart] }]) {
    for (let run = 1; run <= 20; run++) {
      const links = [];
      const protocol = {
        membership: { views: 'full' },
        start: (node) => void (node.now > 0 && node.setTimer(0, 0)),
        timeout: (node) => links.push([node.id, node.contact()]),
        publish() {},
        receive() {},
      };
      runTraced(broadcastOf(protocol, { graph: complete(12), faults: faults(some) }), run);
      const reached = new Set([0]);
      for (const id of reached)
        for (const other of links.filter((link) => link.includes(id)).flat()) reached.add(other);
      assert.is(reached.size, 12, `run ${run}`);
    }
  }
});

test('exchanges wait for the last node that joins in the run', () => {
  const changes = { graph: complete(6), faults: faults({ join: join(nodes(1, 2), 30, 1000) }) };
  const { spread, duration, liveNodes } = runTraced(exchangesOf(changes));
  assert.equal([liveNodes, spread.pairs, spread.delivered], [5, 4, 4]);
  assert.ok(duration > 30_000 && duration < 32_000, `${duration}`);
});

test('a setup keeps these faults, and refuses nodes that its graph lacks', () => {
  const check = (some) =>
    parseSetup(toSetup(broadcastOf(flood, { graph: complete(3), faults: faults(some) })));
  const pause = { nodes: nodes(0), first: fixed(1), down: fixed(1), up: fixed(1), forgets: false };
  const valid = {
    slow: slow(0, Infinity),
    join: join(nodes(1), 1, 2, 0),
    outages: [{ ...pause, isPause: true, from: 0, until: 9e6 }],
  };
  assert.equal(check(valid).faults, faults(valid));
  assert.equal(check({ ...valid, slow: valid.slow[0], join: valid.join[0] }).faults, faults(valid));
  assert.throws(() => check({ slow: slow(0, 1, { nodes: nodes(3) }) }), /faults.slow.nodes/);
  assert.throws(() => check({ join: join(nodes(1), 1, 0, 3) }), /faults.join.contact/);
});

test('a burst loses what is sent during it, and the highest of overlapping losses applies', () => {
  const received = (some) => {
    const counts = [0, 0, 0, 0];
    const protocol = {
      start: (node) => void [0, 1, 2, 3].map((second) => node.setTimer(1000 * second, second)),
      timeout(node, second) {
        for (let copy = 0; copy < 2000; copy++) node.sendDatagram(1 - node.id, second, 1);
      },
      receive: (_node, _from, second) => counts[second]++,
      publish() {},
    };
    runTraced(broadcastOf(protocol, { graph: complete(2), faults: faults(some) }));
    return counts.map((count) => Math.round(count / 400) / 10);
  };
  const burst = (probability, from, until) => ({
    probability,
    from: from * 1e6,
    until: until * 1e6,
  });
  assert.equal(received({ bursts: [burst(1, 1, 3)] }), [1, 0, 0, 1]);
  assert.equal(
    received({ loss: 0.2, bursts: [burst(0.6, 1, 3), burst(0.4, 2, 4)] }),
    [0.8, 0.4, 0.4, 0.6],
  );
});

/** Returns the calls of node 1's handlers after its first start, to which node 0 writes twice. */
function lifeOf(outages) {
  const calls = [];
  const note = (name) => (node) => void (node.id === 1 && calls.push(`${name} ${node.now}`));
  const protocol = {
    start(node) {
      note('start')(node);
      if (node.id === 0) for (const time of [1500, 2500]) node.setTimer(time, 0);
    },
    leave: note('leave'),
    timeout: (node) => node.sendDatagram(1, 0, 1),
    receive: note('receive'),
    publish() {},
  };
  runTraced(broadcastOf(protocol, { graph: complete(2), faults: faults({ outages }) }));
  return calls.slice(1).join(', ');
}

test('a node that leaves runs during its grace period, and overlapping outages add up', () => {
  const leave = (at, down) => outage([1], at, down, { grace: 1e6, forgets: true });
  const restart = (at, down) => outage([1], at, down, { forgets: true });
  for (const [outages, calls] of [
    [[leave(0, Infinity)], 'leave 0'],
    [[leave(1, Infinity)], 'leave 1000, receive 1550'],
    [[leave(1, 2), leave(1.2, 0.1)], 'leave 1000, receive 1550, start 4000'],
    [[leave(1, 1), leave(4, 1)], 'leave 1000, receive 1550, start 3000, leave 4000, start 6000'],
    [[outage([1], 0.5, 0.7), leave(1, 2)], 'receive 1550, start 4000'],
    [
      [outage([1], 0.5, 0.7, { isPause: true }), leave(1, 2)],
      'leave 1200, receive 1550, start 4000',
    ],
    [[outage([1], 1, 4), restart(2, 1)], 'start 5000'],
    [[restart(1, 1), restart(2, 1)], 'start 3000'],
  ])
    assert.is(lifeOf(outages), calls);
});

test('a node that is leaving neither publishes nor lacks items', () => {
  const outages = [outage([1], 1, 1, { grace: 2e6, forgets: true })];
  const spreadFrom = (node) => {
    const start = { kind: 'source', source: { node } };
    const changes = { graph: complete(3), start, items: 5, interval: 1e6 };
    const { spread } = runTraced(broadcastOf(flood, { ...changes, faults: faults({ outages }) }));
    return [spread.published, spread.pairs, spread.delivered];
  };
  assert.equal(spreadFrom(0), [5, 7, 7]);
  assert.equal(spreadFrom(1), [2, 10, 4]);
});

test('a rollout takes its nodes in batches, in the order of their list', () => {
  const rollout = { batch: 2, interval: 4e6 };
  const { changed } = drawn({ outages: [outage([5, 0, 3], 1, 2, { rollout })] });
  assert.is(changed.join(' '), '0,1 0,3 3,5 3,7 5,1 5,3');
});

test('a node gets one new address each time it starts, also on a host', () => {
  const restart = (from, length, changes = { hasNewAddress: true }) => ({
    nodes: nodes(1),
    first: fixed(from),
    down: fixed(length),
    up: fixed(Infinity),
    forgets: true,
    ...changes,
  });
  const outages = [restart(5, 2), restart(1, 1), restart(3, 1, {}), restart(6, 2)];
  const sent = parseSetup(
    toSetup(broadcastOf(flood, { graph: complete(6), faults: faults({ outages }) })),
  );
  const { addressOf } = drawn(sent.faults);
  assert.equal(
    [0, 1.999, 2, 4, 7, 8].map((time) => addressOf(1, time * 1e6)),
    [0, 0, 1, 1, 1, 2],
  );
  assert.is(addressOf(0, 8e6), 0);
  assert.is(drawn({}).addressOf(1, 8e6), 0);
});

test.run();
