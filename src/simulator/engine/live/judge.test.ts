import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete, ring } from '../../../graph/generators/index.ts';
import flood from '../../model/protocols/builtin/flood.ts';
import gossipsub from '../../model/protocols/builtin/gossipsub.ts';
import hyparview from '../../model/protocols/builtin/hyparview/hyparview.ts';
import plumtree from '../../model/protocols/builtin/plumtree.ts';
import swim from '../../model/protocols/builtin/swim/swim.ts';
import { withFlooding } from '../../model/protocols/protocols.ts';
import { hasWindow } from '../../model/time/settings.ts';
import { SCENARIOS } from '../events/golden.fixture.ts';
import { clusterOf, cutOff, outage, randomFaults } from '../events/membership.fixture.ts';
import { broadcastOf, exchangesOf } from '../events/run.fixture.ts';
import { createTimedRun } from '../events/run.ts';
import { hostsOf, runOnHosts } from './hosts.fixture.ts';
import { judgeTrace } from './judge.ts';
import { FACT, WIDTH, withMeasuredLatencies } from './trace.ts';

const outcomesOf = ({
  trace,
  timekeeping,
  events,
  traffic: { backlogBytes, ...traffic },
  // A live run cannot see the queues of its sockets, and so counts every item on its way as queued.
  spread: { queued, ...spread },
  ...outcomes
}) => ({ ...outcomes, spread, traffic });
const predict = (configuration, hosts = hostsOf(configuration)) =>
  createTimedRun(withMeasuredLatencies(configuration, hosts), 1).advance(Infinity);
const factsOf = ({ trace }) =>
  trace.facts.flatMap((piece) =>
    Array.from({ length: piece.length / WIDTH }, (_, at) => [
      ...piece.subarray(at * WIDTH, (at + 1) * WIDTH),
    ]),
  );
/** Hosts that look at their clocks only now and then. */
const every = (period) => (_, due) => Math.ceil(due / period) * period;
const UNEVEN = { latency: { kind: 'uniform', low: 1000, high: 90_000 }, jitter: 3000 };
const RING = { graph: ring(8), duration: 1e6 };

/**
 * Leaves out what hosts run in another order, with the same distribution: messages that reach a node in one microsecond,
 * as those that have waited at a slow one do, and the draws for the answers to handshakes, which are the receiver's.
 */
function comparable({ time, faults, ...rest }, dials) {
  const uneven = dials ? { ...UNEVEN, jitter: 0, streams: 'reliable' } : { jitter: UNEVEN.jitter };
  const network = { ...time.network, ...uneven };
  return { ...rest, time: { ...time, network }, faults: faults && { ...faults, slow: undefined } };
}

for (const [name, scenario] of Object.entries(SCENARIOS)) {
  test(`${name}: punctual hosts measure what the event engine predicts, and the trace gives it again`, () => {
    const configuration = comparable(scenario, /swim|dialing/.test(name));
    // Hyparview dials, and without jitter its walks meet in one microsecond.
    const single = /hyparview/.test(name) ? [{ first: 0, end: 40, latencies: [500] }] : undefined;
    // Real links have congestion windows of their own, which those of the fixture lack.
    const hosts = hasWindow(scenario.time.network.streams) ? hostsOf(scenario, () => 0) : single;
    const measured = runOnHosts(configuration, { hosts });
    assert.equal(outcomesOf(measured), outcomesOf(predict(configuration, hosts)));
    assert.is(measured.timekeeping.latenessMax, 0);
    const again = judgeTrace(configuration, 1, measured.trace);
    assert.equal([outcomesOf(again), factsOf(again)], [outcomesOf(measured), factsOf(measured)]);
  });
}

test('the same holds for peaks, and for views with a former address', () => {
  const faults = { outages: [outage([1], 1, 0.01, { forgets: true, hasNewAddress: true })] };
  const changes = {
    faults,
    items: 5,
    interval: 1000,
    parameters: { broadcasts: true },
    duration: 120e6,
  };
  const configuration = comparable(clusterOf(swim, 9, changes), true);
  const measured = runOnHosts(configuration, {});
  assert.equal(outcomesOf(measured), outcomesOf(predict(configuration)));
  assert.is(measured.counters.queue_peak, 5);
  assert.ok(measured.membership.agreed > 30_000);
});

test('hosts measure how a restarted node gets its items again, and how long it was held dead', () => {
  const faults = { outages: [outage([1], 5, 20, { forgets: true })] };
  const changes = { faults, items: 3, interval: 1e6, parameters: { broadcasts: true } };
  const configuration = comparable(clusterOf(swim, 6, changes), true);
  const { spread, membership, trace } = runOnHosts(configuration, {});
  assert.equal([spread.held.held, spread.held.caughtUp], [18, 1]);
  assert.ok(spread.held.catchUpTime > 0 && membership.longestExclusion > 0);
  for (const other of [predict(configuration), judgeTrace(configuration, 1, trace)]) {
    assert.equal(other.spread.held, spread.held);
    assert.is(other.membership.longestExclusion, membership.longestExclusion);
  }
});

test('the same holds under random faults, and the facts of late hosts with wrong clocks can be judged too', () => {
  const skews = fc.array(fc.integer({ min: -200_000, max: 200_000 }), {
    minLength: 3,
    maxLength: 3,
  });
  fc.assert(
    fc.property(randomFaults(10, 6), fc.boolean(), skews, (faults, isSwim, skews) => {
      const ofSwim = clusterOf(swim, 10, {
        ...UNEVEN,
        faults,
        items: 3,
        interval: 1e6,
        duration: 9e6,
      });
      const ofExchanges = { ...UNEVEN, graph: ring(10), faults: ofSwim.faults, duration: 9e6 };
      const configuration = isSwim ? ofSwim : exchangesOf(ofExchanges);
      const exact = comparable(configuration, isSwim);
      assert.equal(outcomesOf(runOnHosts(exact)), outcomesOf(predict(exact)));
      const late = runOnHosts(configuration, { wakeAt: every(70_000), skews });
      assert.equal(outcomesOf(judgeTrace(configuration, 1, late.trace)), outcomesOf(late));
      assert.ok(late.spread.delivered <= late.spread.pairs && !(late.spread.times?.mean < 0));
      const wrong = late.membership?.wrongShare ?? 0;
      assert.ok(wrong >= 0 && wrong <= 1);
    }),
    { seed: 1, numRuns: 40 },
  );
});

test('views do not agree at the return of a node that at once suspects another', () => {
  const faults = {
    outages: [outage([1], 2.59, 0.452)],
    partitions: [cutOff([1], 1.042, 2.042, true)],
  };
  const configuration = comparable(
    clusterOf(swim, 10, { faults, items: 3, interval: 1e6, duration: 9e6 }),
    true,
  );
  assert.is(runOnHosts(configuration).membership.agreed, 495.299);
});

test('times are those of the clock, and count from the moment at which the source has published', () => {
  const configuration = broadcastOf(flood, { ...RING, warmUp: 1 });
  const hosts = hostsOf(configuration, () => 0);
  const { spread, timekeeping } = runOnHosts(configuration, { hosts, wakeAt: every(4000) });
  // Each hop of 50 ms ends at the next multiple of 4 ms.
  assert.equal([spread.delivered, spread.times.max], [7, 4 * 52]);
  assert.equal([timekeeping.latenessMax, timekeeping.isLate], [3.999, false]);
});

test('a run is late if the timers of one host often are, or once by much, but not for its warm-up', () => {
  const quiet = { publish() {}, receive() {} };
  const configuration = broadcastOf(quiet, { ...RING, warmUp: 1e6, duration: 60e6 });
  const timekeeping = (wakeAt) =>
    runOnHosts(configuration, { wakeAt: (host, due) => (host === 1 ? wakeAt(due) : due) })
      .timekeeping;
  const stall = (from, length) => (due) => (due >= from ? Math.max(due, from + length) : due);
  assert.not.ok(timekeeping((due) => due + 5000).isLate);
  assert.equal(
    timekeeping((due) => due + 5001),
    {
      latenessP99: 5.001,
      latenessMax: 5.001,
      isLate: true,
      clockUncertainty: 0,
    },
  );
  assert.not.ok(timekeeping(stall(2e6, 100_000)).isLate);
  const stalled = timekeeping(stall(2e6, 101_000));
  assert.equal([stalled.latenessP99, stalled.latenessMax, stalled.isLate], [0, 101, true]);
  assert.not.ok(timekeeping(stall(100_000, 800_000)).isLate);
});

test('a long quiet time does not hide that the timers of the one item were late', () => {
  const configuration = broadcastOf(flood, { ...RING, duration: 60e6 });
  const wakeAt = (_, due) => (due < 300_000 ? Math.ceil(due / 30_000) * 30_000 : due);
  const { latenessMax, isLate } = runOnHosts(configuration, { wakeAt }).timekeeping;
  assert.ok(latenessMax < 100 && isLate);
});

test('nodes of a late host start at time 0, as in the event engine, and later only after amnesia', () => {
  const starts = [];
  const starting = { start: (node) => starts.push(node.now), publish() {}, receive() {} };
  const faults = {
    loss: 0,
    partitions: [],
    outages: [outage([7], 0.001, 0.002, { forgets: true })],
  };
  runOnHosts(broadcastOf(starting, { ...RING, faults }), { wakeAt: (_, due) => due + 9000 });
  assert.equal(starts, [0, 0, 0, 0, 0, 0, 0, 0, 3]);
});

test('nodes of a host that sleeps through its whole run start before they end', () => {
  const ended = [];
  const ending = {
    ...flood,
    start: ({ id }) => ({ id }),
    end: ({ state }) => ended.push(state.id),
  };
  const configuration = broadcastOf(ending, RING);
  const { timekeeping } = runOnHosts(configuration, { wakeAt: (_, due) => due + 2e6 });
  assert.equal([ended, timekeeping.isLate], [[...Array(8).keys()], true]);
});

test('hosts that are a little late measure about what is predicted, with each built-in protocol', () => {
  for (const protocol of [gossipsub, plumtree, swim, withFlooding(hyparview)]) {
    const changes = { ...UNEVEN, graph: complete(20), items: 5, interval: 1e6, warmUp: 8e6 };
    const configuration = broadcastOf(protocol, { ...changes, itemBytes: 8, duration: 20e6 });
    const measured = runOnHosts(configuration, { wakeAt: (_, due) => due + 300 });
    // The bytes of one run of hyparview vary by more than the bound.
    const sizeOf = ({ traffic, membership }) => membership?.overlay?.links ?? traffic.bytes;
    const ratio = sizeOf(measured) / sizeOf(predict(configuration));
    assert.ok(Math.abs(ratio - 1) < 0.1, `${protocol.summary}: ${ratio}`);
    assert.is(measured.spread.delivered, measured.spread.pairs);
  }
});

test('no node of a late host acts after its crash', () => {
  const faults = { loss: 0, partitions: [], outages: [outage([1], 0.051)] };
  const configuration = broadcastOf(flood, { ...RING, faults });
  const hosts = hostsOf(configuration, () => 0);
  const acts = (wakeAt) =>
    factsOf(runOnHosts(configuration, { hosts, wakeAt })).some(([, , node]) => node === 1);
  assert.equal([acts(every(1)), acts(every(4000))], [true, false]);
});

test('messages on a stream stay in order, also if one is overdue', () => {
  const got = [];
  const counting = {
    publish: (node) => node.setTimer(0, 0),
    timeout(node, number) {
      node.send(1, number, 10);
      if (number < 200) node.setTimer(0.5, number + 1);
    },
    receive: (_, __, number) => got.push(number),
  };
  const changes = { ...RING, latency: { kind: 'constant', delay: 0 }, jitter: 1 };
  runOnHosts(broadcastOf(counting, changes), { wakeAt: every(700) });
  assert.equal(got, [...Array(201).keys()]);
});

test('errors of a protocol name the handler and the node', () => {
  const failing = (publish) => () => runOnHosts(broadcastOf({ publish, receive() {} }, RING));
  assert.throws(
    failing((node) => node.send(1, 0, 2 ** 24 + 1)),
    /publish of node 0 failed at 0ms in run 1: a message has 16777217 bytes, but a live run allows at most 16777216/,
  );
  assert.throws(
    failing((node) => node.has(1)),
    /1 is not the index of a published item/,
  );
  const lying = { ...flood, receive: (node, _, item) => node.deliver(item, node.id) };
  assert.throws(
    () => runOnHosts(broadcastOf(lying, RING)),
    /deliver\(0, \d\) has an invalid sender: the second argument must be the index of another node/,
  );
});

test('a fact that cannot have happened is refused', () => {
  const configuration = broadcastOf(flood, { graph: complete(4), duration: 1e6 });
  const { trace } = runOnHosts(configuration);
  for (const [fact, problem] of [
    [[1e6, FACT.deliver, 1, 0, 0, 0], /after the end of the run/],
    [[5, FACT.deliver, 1, 0, 0, 0], /out of order/],
    [[Number.NaN, FACT.deliver, 1, 0, 0, 0], /out of order/],
    [[Infinity, FACT.deliver, 1, 0, 0, 0], /after the end of the run/],
    [[9e5, FACT.deliver, 4, 0, 0, 0], /the graph has 4 nodes/],
    [[9e5, FACT.deliver, 1, 0, 1, 0], /1 is not the index of a published item/],
    [[9e5, FACT.stream, 1, 0, 9, 200], /kind of recorded event/],
    [[9e5, FACT.stream, 1, 0, 0, -1], /kind of recorded event/],
    [[9e5, FACT.stream, 1, 0, 0, Infinity], /kind of recorded event/],
    [[9e5, FACT.believe, 1, 0, 0, 0], /kind of recorded event/],
    [[9e5, FACT.change, 1, 0, 0, 0], /kind of recorded event/],
  ]) {
    const facts = [...trace.facts, Float64Array.from(fact)];
    assert.throws(() => judgeTrace(configuration, 1, { ...trace, facts }), problem, `${fact}`);
  }
});

test('hosts pace a window by the emulated latency, and the prediction by the real one too', () => {
  const changes = { graph: complete(6), streams: 'tcp', itemBytes: 2 ** 14 };
  const configuration = broadcastOf(flood, changes);
  const hosts = hostsOf(configuration, () => 10_000);
  assert.is(runOnHosts(configuration, { hosts }).spread.times.mean, 3 * 50 + 10);
  assert.is(predict(configuration, hosts).spread.times.mean, 3 * 60);
});

test('a trace from before a protocol gained a counter is judged without it', () => {
  const current = broadcastOf(gossipsub, { ...RING, warmUp: 2e6 });
  const workload = { ...current.time.workload, counters: ['mesh_degree', 'pulled_items'] };
  const stored = { ...current, time: { ...current.time, workload } };
  const { counters } = judgeTrace(stored, 1, runOnHosts(stored).trace);
  assert.equal(counters, { mesh_degree: 16, pulled_items: 0 });
});

test.run();
