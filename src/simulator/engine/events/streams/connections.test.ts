// The latency is 50 ms, so a round trip takes 100 ms and a retransmission timeout 300 ms.
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { mean } from '../../../../base/statistics/index.ts';
import { complete } from '../../../../graph/generators/index.ts';
import gossipsub from '../../../model/protocols/builtin/gossipsub.ts';
import { broadcastOf, runTraced } from '../run.fixture.ts';

const SEGMENT = 1448;
/** A full segment with its headers takes 1 ms. */
const UPLOAD = 12e6;

/** Has node 0 make these writes. Returns how long each took, the backlog after each, and the times of `unreachable`. */
function simulate(writes, changes = {}, repetition = 1) {
  const times = writes.map(() => null);
  const backlogs = [];
  const timeouts = [];
  const protocol = {
    publish(node) {
      for (const [index, { at = 0 }] of writes.entries()) node.setTimer(at, index);
    },
    timeout(node, index) {
      const { method = 'send', to = 1, segments, bytes = segments * SEGMENT } = writes[index];
      node[method](to, index, bytes);
      backlogs.push(node.backlog(to));
    },
    receive(node, _, index) {
      times[index] = node.now - (writes[index].at ?? 0);
    },
    unreachable: (node) => timeouts.push(node.now),
  };
  const configuration = broadcastOf(protocol, { graph: complete(4), streams: 'tcp', ...changes });
  return { ...runTraced(configuration, repetition), times, backlogs, timeouts };
}

const timesOf = (...args) => simulate(...args).times;
const lossOf = (loss) => ({ loss, outages: [], partitions: [] });
const cutUntil = (until) => ({
  ...lossOf(0),
  partitions: [{ nodes: { kind: 'nodes', nodes: [0] }, from: 0, until, isOneWay: false }],
});

test('the window starts at 10 segments, and doubles in each round trip', () => {
  const times = [1, 10, 11, 30, 31, 70, 71].flatMap((segments) => timesOf([{ segments }]));
  assert.equal(times, [50, 50, 150, 150, 250, 250, 350]);
});

test('datagrams and the other kinds of streams have no window', () => {
  assert.equal(timesOf([{ segments: 71, method: 'sendDatagram' }]), [50]);
  for (const streams of ['retransmitted', 'reliable'])
    assert.equal(timesOf([{ segments: 71 }], { streams }), [50]);
});

test('tcp halves the window for each idle timeout, unless it is told not to', () => {
  // The first message leaves a window of 80, and its last flight leaves at 200 ms.
  const second = (streams) => (at) =>
    timesOf([{ segments: 70 }, { segments: 80, at }], { streams })[1];
  assert.equal([500, 501, 800, 5000].map(second('tcp')), [50, 150, 250, 350]);
  assert.equal([500, 5000].map(second('tcp-no-idle-restart')), [50, 50]);
});

test('each peer and each dialed stream has a window of its own', () => {
  const writes = [
    { segments: 30 },
    { segments: 30, at: 1000, to: 2 },
    { segments: 30, at: 1000, method: 'dial' },
    { segments: 30, at: 2000, method: 'dial' },
    { segments: 30, at: 2000 },
  ];
  assert.equal(timesOf(writes, { streams: 'tcp-no-idle-restart' }), [150, 150, 250, 250, 50]);
});

test('messages that overlap share the window, and a small one waits its turn', () => {
  assert.equal(timesOf([{ segments: 5 }, { segments: 5 }, { segments: 5 }]), [50, 50, 150]);
  assert.equal(timesOf([{ segments: 20 }, { segments: 20 }, { bytes: 1 }]), [150, 250, 250]);
});

test('a transfer takes as long in pieces as in one message', () => {
  const pieces = Array(100).fill({ segments: 3 });
  assert.is(timesOf(pieces).at(-1), timesOf([{ segments: 300 }])[0]);
});

test('messages of all sizes stay in order under loss and jitter', () => {
  const writes = Array.from({ length: 60 }, (_, index) => ({
    at: 150 * index,
    bytes: [10, 30_000, 10, 2000][index % 4],
  }));
  const changes = { faults: lossOf(0.05), jitter: 80_000, duration: 200e6 };
  for (let repetition = 1; repetition <= 20; repetition++) {
    const { trace, times } = simulate(writes, changes, repetition);
    assert.not.ok(times.includes(null));
    const order = trace.toSorted((a, b) => a.arrives - b.arrives).map(({ message }) => message);
    assert.equal(order, [...writes.keys()]);
  }
});

test('128 KiB at 1 % loss take as long as the 815 ms that were measured on Linux', () => {
  const writes = Array.from({ length: 13 }, (_, index) => ({ at: 4000 * index, bytes: 2 ** 17 }));
  const changes = { faults: lossOf(0.01), upload: 1e8, duration: 60e6 };
  const runs = Array.from({ length: 100 }, (_, run) => timesOf(writes, changes, run + 1).slice(3));
  assert.ok(Math.abs(mean(runs.flat()) / 815 - 1) < 0.1, `${mean(runs.flat())} ms`);
});

test('a lost flight is sent again with backoff, from a window of one segment', () => {
  // The attempts are at 0, 300, 900 and 2,100 ms.
  assert.equal(timesOf([{ segments: 2 }], { faults: cutUntil(1e6) }), [2250]);
});

test('the stream timeout drops all messages of a stalled connection, and a new one follows', () => {
  const writes = [{ segments: 20 }, { bytes: 1, at: 500 }, { segments: 10, at: 3000 }];
  const { times, timeouts } = simulate(writes, { faults: cutUntil(2.5e6), streamTimeout: 2e6 });
  assert.equal(times, [null, null, 50]);
  assert.is(timeouts[0], 2000);
  assert.equal(simulate(writes, { faults: cutUntil(1.9e6), streamTimeout: 2e6 }).timeouts, []);
});

test('a slow transfer that makes progress does not time out', () => {
  assert.equal(timesOf([{ segments: 71 }], { streamTimeout: 150_000 }), [350]);
});

test('what is incomplete at the end counts as backlog, and not as sent', () => {
  const { traffic } = simulate([{ segments: 10 }, { segments: 500 }], { duration: 250_000 });
  assert.equal([traffic.bytes, traffic.backlogBytes], [10 * SEGMENT, 500 * SEGMENT]);
});

test('a fair uplink finishes copies together, and a fifo uplink one after another', () => {
  for (const [streams, bytes] of Object.entries({ tcp: 10 * SEGMENT, retransmitted: 15_000 })) {
    const copies = [1, 2, 3].map((to) => ({ to, bytes }));
    assert.equal(timesOf(copies, { streams, upload: UPLOAD }), [80, 80, 80]);
    assert.equal(timesOf(copies, { streams, upload: UPLOAD, uplink: 'fifo' }), [60, 70, 80]);
  }
});

test('an urgent message overtakes the backlog, but not the message that is leaving', () => {
  const urgent = { bytes: 10, method: 'sendUrgent' };
  const writes = [{ segments: 20 }, { segments: 20 }, urgent, urgent, { segments: 2, at: 5000 }];
  for (const streams of ['tcp', 'retransmitted']) {
    for (const uplink of ['fair', 'fifo']) {
      const { trace, backlogs } = simulate(writes, { streams, uplink, upload: UPLOAD });
      assert.equal(
        trace.map(({ message }) => message),
        [0, 2, 3, 1, 4],
      );
      assert.equal(backlogs, [1, 2, 3, 4, 1]);
    }
  }
});

test('small messages use the window, and share segments while they wait', () => {
  // Ten leave at once. The window of 20 then takes 20 segments of seven messages each, and a part of the next.
  const times = timesOf(Array(160).fill({ bytes: 200 }));
  const counts = [50, 150, 250].map((time) => times.filter((each) => each === time).length);
  assert.equal(counts, [10, Math.floor((20 * SEGMENT) / 200), 6]);
});

test('the acknowledgment of a later message reveals the loss of a small one', () => {
  const changes = { faults: cutUntil(1000) };
  assert.equal(timesOf([{ bytes: 200 }], changes), [350]);
  assert.equal(timesOf([{ bytes: 200 }, { bytes: 200, at: 5 }], changes), [155, 150]);
});

test('messages of any size survive an outage that is shorter than the stream timeout', () => {
  const changes = { faults: cutUntil(25e6), streamTimeout: 30e6, duration: 60e6 };
  for (const streams of ['tcp', 'tcp-no-idle-restart', 'quic']) {
    for (const bytes of [0, 200, SEGMENT, SEGMENT + 1]) {
      const { times, timeouts } = simulate([{ bytes }], { ...changes, streams });
      assert.ok(times[0] >= 30_050 && times[0] <= 30_150, `${streams}, ${bytes} B: ${times[0]} ms`);
      assert.equal(timeouts, []);
    }
  }
});

test('quic starts at 32 segments, and keeps its window while it is idle', () => {
  const streams = 'quic';
  const times = [32, 33, 96, 97].flatMap((segments) => timesOf([{ segments }], { streams }));
  assert.equal(times, [50, 150, 150, 250]);
  assert.equal(timesOf([{ segments: 32 }, { segments: 64, at: 5000 }], { streams }), [50, 50]);
});

test('quic probes after a round trip plus 26 ms, with backoff, and keeps 70 % of its window', () => {
  // The attempts are at 0, 126 and 378 ms, with windows of 32, 22 and 15 segments.
  const timeOf = (segments, until) =>
    timesOf([{ segments }], { streams: 'quic', faults: cutUntil(until) })[0];
  assert.equal([timeOf(22, 1000), timeOf(23, 1000)], [176, 276]);
  assert.equal([timeOf(15, 200_000), timeOf(16, 200_000)], [428, 528]);
});

test('flights that are lost together reduce the window only once (RFC 6582)', () => {
  // Each message is a flight. One reduction leaves 22 of the 32 segments, and a second would leave 15.
  const timeOf = (segments) =>
    timesOf([{ segments: 11 }, { segments }], { streams: 'quic', faults: cutUntil(1000) })[1];
  assert.equal([timeOf(11), timeOf(12)], [176, 276]);
});

test('after a loss, quic grows by one segment for each window that is full but for 3 segments', () => {
  // The lost first message leaves a window of 22.
  const timeAfter = (...flights) => {
    const writes = [1, ...flights].map((segments, index) => ({ segments, at: 1000 * index }));
    return timesOf(writes, { streams: 'quic', faults: cutUntil(1000) }).at(-1);
  };
  assert.equal([timeAfter(22, 23), timeAfter(22, 24)], [50, 150]);
  assert.equal([timeAfter(19, 19, 23), timeAfter(18, 18, 23)], [50, 150]);
});

test('a burst of small items does not overflow the outbound queue of gossipsub', () => {
  const parameters = { outboundQueue: 32 };
  const changes = { graph: complete(2), streams: 'tcp', items: 500, interval: 1000, parameters };
  const { spread, counters } = runTraced(broadcastOf(gossipsub, changes));
  assert.equal([spread.delivered, counters.dropped_frames], [500, 0]);
});

test.run();
