/** The parts of the node's interface that programs need: states to free, the topology, unknown senders and the log. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete, ring, star } from '../../../graph/generators/index.ts';
import flood from '../../model/protocols/builtin/flood.ts';
import { NodeFailure } from '../../model/protocols/node-failure.ts';
import { onMembership } from '../../model/protocols/on-membership.ts';
import { createHostedRun } from '../live/hosted-run.ts';
import { hostsOf, runOnHosts } from '../live/hosts.fixture.ts';
import { withMeasuredLatencies } from '../live/trace.ts';
import { clusterOf, outage } from './membership.fixture.ts';
import { broadcastOf, runTraced } from './run.fixture.ts';
import { createTimedRun } from './run.ts';

const TRIANGLE = { graph: complete(3) };
const IDLE = { summary: 'idle', publish() {}, receive() {} };
const MEMBERS = { membership: { views: 'full' } };
const withOutages = (...outages) => ({ faults: { loss: 0, outages, partitions: [] } });
const fail = () => {
  throw new Error('no');
};

/** Returns a protocol whose states are texts such as "a1@2000" (name, node, start time), and the states it has freed. */
function createDisposing(name = '', changes = {}, disposed = []) {
  const protocol = {
    ...IDLE,
    start: (node) => `${name}${node.id}@${node.now}`,
    disposeState: (state) => disposed.push(state),
    ...changes,
  };
  return { protocol, disposed };
}

function errorOf(configuration): string {
  try {
    runTraced(configuration);
  } catch (error) {
    return error.message;
  }
  return assert.unreachable('must throw');
}

test('each state is freed once, after all end handlers, also that of a crashed node', () => {
  const { protocol, disposed } = createDisposing('', {
    end: (node) => disposed.push(`end ${node.state}`),
  });
  const run = createTimedRun(
    broadcastOf(protocol, { ...TRIANGLE, ...withOutages(outage([1], 1)) }),
    1,
  );
  run.advance(Infinity);
  assert.equal(disposed, ['end 0@0', 'end 2@0', '0@0', '1@0', '2@0']);
  run.close();
  assert.is(disposed.length, 5);
});

test('a restart frees the old state, and a pause or a recovery does not', () => {
  const { protocol, disposed } = createDisposing();
  const faults = withOutages(
    outage([0], 1, 1, { isPause: true }),
    outage([1], 1, 1),
    outage([2], 1, 1, { forgets: true }),
  );
  runTraced(broadcastOf(protocol, { ...TRIANGLE, ...faults }));
  assert.equal(disposed, ['2@0', '0@0', '1@0', '2@2000']);
});

test('an error frees the states that exist', () => {
  const late = createDisposing('', { publish: fail });
  assert.match(errorOf(broadcastOf(late.protocol, TRIANGLE)), 'publish of node 0 failed');
  assert.equal(late.disposed, ['0@0', '1@0', '2@0']);
  const early = createDisposing('', { start: ({ id }) => (id === 1 ? fail() : id) });
  assert.match(errorOf(broadcastOf(early.protocol, TRIANGLE)), 'start of node 1 failed');
  assert.equal(early.disposed, [0]);
});

test('closing an abandoned run frees its states once', () => {
  const { protocol, disposed } = createDisposing();
  const run = createTimedRun(broadcastOf(protocol, TRIANGLE), 1);
  assert.is(run.advance(2), null);
  run.close();
  run.close();
  assert.equal(disposed, ['0@0', '1@0']);
});

test('an error in disposeState is reported, but hides no earlier error and keeps no other state', () => {
  const disposed = [];
  const disposeState = (state) => disposed.push(state) && fail();
  const errorWith = (changes) =>
    errorOf(broadcastOf(createDisposing('', { disposeState, ...changes }).protocol, TRIANGLE));
  assert.match(errorWith({ end() {} }), /stopped at .* run 1: disposeState of node 0 failed: no$/);
  assert.equal(disposed.splice(0), ['0@0', '1@0', '2@0']);
  assert.is(errorWith({ publish: fail }), 'tested: publish of node 0 failed at 0ms in run 1: no');
  assert.equal(disposed, ['0@0', '1@0', '2@0']);
});

test('with a+b, each protocol frees exactly the states that it has returned', () => {
  const disposedWith = (upperChanges, simulate, changes = {}) => {
    const { protocol: lower, disposed } = createDisposing('b', MEMBERS);
    const { protocol: upper } = createDisposing('a', upperChanges, disposed);
    simulate(clusterOf(onMembership(upper, lower), 2, changes));
    return disposed;
  };
  assert.equal(disposedWith({}, runTraced, withOutages(outage([1], 1, 1, { forgets: true }))), [
    'b1@0',
    'a1@0',
    'b0@0',
    'a0@0',
    'b1@2000',
    'a1@2000',
  ]);
  assert.equal(disposedWith({ start: undefined }, runTraced), ['b0@0', 'b1@0']);
  assert.equal(disposedWith({ start: fail }, errorOf), ['b0@0']);
});

test('the hosts of a live run free their states at a restart, at the end and when they are closed', () => {
  const { protocol, disposed } = createDisposing();
  const faults = withOutages(outage([2], 1, 1, { forgets: true }));
  const configuration = broadcastOf(protocol, { graph: ring(4), ...faults });
  runOnHosts(configuration);
  assert.equal(disposed.splice(0).sort(), ['0@0', '1@0', '2@0', '2@2000', '3@0']);

  const hosts = hostsOf(configuration);
  const hosting = { nodes: hosts[2], clock: () => 0, transmit() {} };
  const run = createHostedRun(withMeasuredLatencies(configuration, hosts), 1, hosting);
  run.advance();
  run.close();
  assert.equal(disposed, ['2@0', '3@0']);
});

test("topology returns every node's neighbors, which no node can change, also in a live run", () => {
  for (const simulate of [runTraced, runOnHosts]) {
    const seen = [];
    const start = (node) => {
      assert.throws(() => node.topology()[0].fill(9));
      assert.throws(() => node.topology().pop());
      seen.push(node.topology());
    };
    simulate(broadcastOf({ ...IDLE, start }, { graph: star(4) }));
    assert.equal(seen, Array(4).fill([[1, 2, 3], [0], [0], [0]]));
  }
});

test('topology is refused on a membership protocol', () => {
  const upper = { ...IDLE, start: (node) => node.topology() };
  assert.match(
    errorOf(clusterOf(onMembership(upper, { ...IDLE, ...MEMBERS }), 2)),
    'cannot run with a membership protocol',
  );
});

test('without senders, the times stay, and hops and duplicates are unknown, also in a live run', () => {
  const receive = (node, from, item) => {
    const deliver = () => !node.has(item) && node.deliver(item, null);
    flood.receive({ ...node, deliver }, from, item);
  };
  for (const simulate of [runTraced, runOnHosts]) {
    const { spread: known } = simulate(broadcastOf(flood, { graph: ring(6) }));
    const polled = { ...flood, receive, reportsDuplicates: false };
    const { spread } = simulate(broadcastOf(polled, { graph: ring(6) }));
    assert.equal([known.delivered, known.duplicates, known.hops.max], [5, 2, 3]);
    assert.equal(spread, { ...known, hops: null, duplicates: null, firstDuplicates: null });
  }
});

test('a node cannot name itself as the sender, in a simulated or a live run', () => {
  const receive = (node, _, item) => node.deliver(item, node.id);
  for (const simulate of [runTraced, runOnHosts]) {
    assert.throws(() => simulate(broadcastOf({ ...flood, receive }, { graph: ring(6) })), /sender/);
  }
});

test('the log has the time and the node, and does not change the run', () => {
  const protocol = {
    ...flood,
    start: (node) => node.log('up'),
    receive(node, from, item) {
      node.log(`from ${from}`);
      flood.receive(node, from, item);
    },
  };
  const changes = { graph: complete(2), warmUp: 1e6 };
  const entries = [];
  const onLog = ({ time, node, text }) => entries.push([time, node, text]);
  const run = createTimedRun(broadcastOf(protocol, changes), 1, undefined, { onLog });
  const logged = run.advance(Infinity);
  assert.equal(entries, [
    [-1000, 0, 'up'],
    [-1000, 1, 'up'],
    [50, 1, 'from 0'],
  ]);
  assert.equal(logged, createTimedRun(broadcastOf(protocol, changes), 1).advance(Infinity));
});

test('log refuses anything but a string, also without a listener', () => {
  const start = (node) => node.log({});
  assert.match(
    errorOf(broadcastOf({ ...IDLE, start }, TRIANGLE)),
    'log needs a string, not object',
  );
});

test('a NodeFailure is reported without the name of the handler', () => {
  const publish = () => {
    throw new NodeFailure('it exited');
  };
  assert.is(
    errorOf(broadcastOf({ ...IDLE, publish }, TRIANGLE)),
    'tested: node 0 failed at 0ms in run 1: it exited',
  );
});

test.run();
