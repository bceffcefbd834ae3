/** The loss of fragmented datagrams, against its closed form. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete } from '../../../graph/generators/index.ts';
import { STREAMS } from '../../model/time/settings.ts';
import { broadcastOf, exchangesOf, runTraced } from './run.fixture.ts';

const COPIES = 20_000;
const faults = (loss: number, more = {}) => ({ loss, outages: [], partitions: [], ...more });

/** Returns a run in which node 0 sends copies of a message for each item. */
function send(how: string, bytes: number, changes: object, copies = COPIES) {
  const protocol = {
    publish(node) {
      for (let copy = 0; copy < copies; copy++) node[how](1, 0, bytes);
    },
    receive() {},
  };
  return runTraced(broadcastOf(protocol, { graph: complete(2), ...changes }));
}

/** Arrivals are binomial, so a correct model is off by over 4 standard errors with 1 seed in 16,000. */
function assertShare(trace, expected: number): void {
  const share = trace.filter(({ arrives }) => arrives !== null).length / trace.length;
  const error = Math.sqrt((expected * (1 - expected)) / trace.length);
  assert.ok(Math.abs(share - expected) <= 4 * error, `${share} arrived, not ${expected}`);
}

test('a datagram of k fragments arrives with probability (1 - p)^k', () => {
  for (const [seed, [mtu, bytes, fragments, loss]] of [
    [1500, 1472, 1, 0.3],
    [1500, 1473, 2, 0.3],
    [1500, 2952, 2, 0.3],
    [1500, 2953, 3, 0.3],
    [1500, 65_507, 45, 0.01],
    [9000, 17_948, 2, 0.1],
    [9000, 17_949, 3, 0.1],
    [576, 5000, 10, 0.1],
    [undefined, 65_507, 1, 0.3],
  ].entries()) {
    const { trace } = send('sendDatagram', bytes, { seed, mtu, faults: faults(loss) });
    assertShare(trace, (1 - loss) ** fragments);
  }
});

test('a burst hits each fragment too, also behind an uplink', () => {
  const bursts = [{ probability: 0.4, from: 2e6, until: 5e6 }];
  const changes = { mtu: 1500, items: 2, upload: 1e9, faults: faults(0.1, { bursts }) };
  const { trace } = send('sendDatagram', 4000, changes);
  assertShare(trace.slice(0, COPIES), 0.9 ** 3);
  assertShare(trace.slice(COPIES), 0.6 ** 3);
});

test('the datagrams of an exchange protocol are fragmented', () => {
  const changes = { graph: complete(300), mtu: 1500, itemBytes: 4000, faults: faults(0.3) };
  assertShare(runTraced(exchangesOf(changes)).trace, 0.7 ** 3);
});

test('an MTU changes neither streams, nor datagrams that fit, nor the bytes sent', () => {
  const both = (how: string, bytes: number, streams = 'tcp') =>
    [1500, undefined].map((mtu) => send(how, bytes, { mtu, streams, faults: faults(0.2) }, 50));
  assert.equal(...both('sendDatagram', 1472));
  for (const streams of STREAMS)
    for (const how of ['send', 'dial']) assert.equal(...both(how, 5000, streams));
  assert.equal(...both('sendDatagram', 5000).map(({ traffic }) => traffic));
});

test.run();
