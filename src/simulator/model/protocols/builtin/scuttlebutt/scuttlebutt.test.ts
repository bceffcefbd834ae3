import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  clusterOf,
  cutOff,
  outage,
  randomFaults,
} from '../../../../engine/events/membership.fixture.ts';
import { runTraced } from '../../../../engine/events/run.fixture.ts';
import { createTimedRun } from '../../../../engine/events/run.ts';
import scuttlebutt from './scuttlebutt.ts';

const { cassandra } = scuttlebutt.presets;
const run = (nodes, changes = {}) => runTraced(clusterOf(scuttlebutt, nodes, changes));
const runCassandra = (nodes, changes = {}) =>
  run(nodes, { ...changes, parameters: { ...cassandra, ...changes.parameters } });
const sentBy = (node, { trace }, kind) =>
  trace.filter((message) => message.from === node && message.kind === kind);
const PAUSE = { outages: [outage([1], 20, 30, { isPause: true })] };

test('a round adds a dead node and a seed with their probabilities', () => {
  const changes = { duration: 2100e6, faults: { outages: [outage([9, 10, 11], 0)] } };
  const syns = [];
  createTimedRun(clusterOf(scuttlebutt, 13, changes), 1, ({ from, to, kind, sent }) => {
    if (from === 12 && kind === 'syn' && sent >= 100_000) syns.push(to);
  }).advance(Infinity);
  const toDead = syns.filter((to) => to >= 9).length;
  // Three of nine live nodes include none of the three seeds in 20 of 84 draws.
  for (const [count, probability] of [
    [toDead, 3 / 10],
    [syns.length - toDead - 6000, (20 / 84) * (3 / 12)],
  ])
    assert.ok(Math.abs(count - 2000 * probability) < 4 * Math.sqrt(2000 * probability), `${count}`);
});

test('chitchat makes up for the rounds of a pause, and Cassandra does not', () => {
  const rounds = [run, runCassandra].map(
    (simulate) =>
      sentBy(1, simulate(2, { faults: PAUSE, parameters: { threshold: 100 } }), 'syn').filter(
        ({ sent }) => sent === 50_000,
      ).length,
  );
  assert.equal(rounds, [30, 1]);
});

test('a Cassandra node convicts nobody after its own pause, and is up again after an echo', () => {
  const { membership } = runCassandra(3, { faults: PAUSE });
  assert.is(membership.falseDeaths, 1);
  assert.ok(membership.agreed < 10);
  const strict = runCassandra(3, { faults: PAUSE, parameters: { maxLocalPause: 0 } });
  assert.is(strict.membership.falseDeaths, 3);
});

test('a convicted Cassandra node stays down while its echoes take over 10 s', () => {
  const isWhole = (seconds) => {
    const nodes = { kind: 'nodes', nodes: [1] };
    const slow = [{ nodes, delay: seconds * 1e6, from: 0, until: Infinity }];
    return runCassandra(3, { duration: 120e6, faults: { ...PAUSE, slow } }).membership.isWhole;
  };
  assert.equal([9, 11].map(isWhole), [true, false]);
});

test('a Cassandra node answers a request for its heartbeat with its whole state, on a stream', () => {
  const { trace } = runCassandra(2);
  const sizes = new Set(
    trace
      .filter(({ sent }) => sent > 2000)
      .map(({ kind, transport, bytes }) => `${kind} ${transport} ${bytes}`),
  );
  const state = 19 + cassandra.stateBytes;
  assert.is(cassandra.stateBytes, 649);
  assert.equal([...sizes].sort(), [
    `ack stream ${24 + state}`,
    'syn stream 113',
    'syn_ack stream 43',
  ]);
});

test('a Cassandra node tells each live member of its shutdown, and falls silent 2 s later', () => {
  const result = runCassandra(6, {
    faults: { outages: [outage([1], 10, Infinity, { grace: 20e6 })] },
  });
  assert.equal(
    sentBy(1, result, 'shutdown').map(({ to, sent }) => [to, sent]),
    [0, 2, 3, 4, 5].map((to) => [to, 10_000]),
  );
  const last = result.trace.findLast(({ from }) => from === 1).sent;
  assert.ok(last > 11_000 && last < 12_000);
  assert.equal(result.membership.leaves, { count: 1, known: 1, time: 1, mistaken: 0 });
});

test('a member that misses the announcement waits for its detector, but knows that it was a shutdown', () => {
  const faults = {
    outages: [outage([1], 10, Infinity, { grace: 1e6 })],
    partitions: [cutOff([2], 9, 12)],
  };
  const { time, mistaken } = runCassandra(6, { faults }).membership.leaves;
  assert.ok(time > 15_000);
  assert.is(mistaken, 0);
});

test('chitchat takes a leave for a crash', () => {
  const faults = { outages: [outage([1], 10, Infinity, { grace: 1e6 })] };
  assert.is(run(6, { faults }).membership.leaves.mistaken, 1);
});

for (const [preset, parameters] of Object.entries(scuttlebutt.presets)) {
  test(`with the preset ${preset}, views agree and keys arrive after any faults that spare a seed`, () => {
    const faults = randomFaults(7, 60, { forgets: true, grace: 1e6 });
    const property = fc.property(faults, fc.nat(), (faults, seed) => {
      const start = { kind: 'source', source: { node: 0 } };
      const changes = { faults, seed, parameters, start, items: 10, duration: 200e6 };
      const { membership, spread } = createTimedRun(clusterOf(scuttlebutt, 7, changes), 1).advance(
        Infinity,
      );
      assert.ok(membership.isWhole);
      assert.is(spread.delivered, spread.pairs);
    });
    fc.assert(property, { seed: 1, numRuns: 40 });
  });
}

test.run();
