import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, sequence } from '../../../base/random/index.ts';
import { slow } from '../../../base/slow.fixture.ts';
import { complete, randomRegular, ring, star } from '../../../graph/generators/index.ts';
import { graphFromEdges } from '../../../graph/index.ts';
import { randomWeights } from '../../model/configuration.fixture.ts';
import { PLAIN } from '../../model/node/settings.ts';
import { LIMIT } from '../testing/chi-square.ts';
import { hostOf, mean, RUMOR, runsOf, standardError } from '../theory.fixture.ts';
import { exchangesOf, runTraced } from './run.fixture.ts';
import { createTimedRun } from './run.ts';

const PERIOD = 200;
const latency = (ms) => ({ kind: 'constant', delay: 1000 * ms });
const fixed = (ms) => ({ kind: 'fixed', rounds: 1000 * ms });
const down = (nodes, from, until, more = {}) => ({
  loss: 0,
  partitions: [],
  outages: [
    {
      nodes: { kind: 'nodes', nodes },
      first: fixed(from),
      down: fixed(until - from),
      up: fixed(Infinity),
      forgets: false,
      ...more,
    },
  ],
});
const bare = (count) => graphFromEdges(count, new Uint32Array(0), new Uint32Array(0));
const MEAN = { aggregate: 'mean', start: { kind: 'random' }, redraw: 'run' };
const simulate = (changes) => runTraced(exchangesOf({ graph: complete(8), ...changes }));

function runMany(changes, runs) {
  const configuration = exchangesOf(changes);
  return Array.from({ length: runs }, (_, run) =>
    createTimedRun(configuration, run + 1).advance(Infinity),
  );
}

test('each node takes a turn in every period after the warm-up, until all agree', () => {
  const { trace, spread, duration, value } = simulate({ graph: ring(20), warmUp: 5e6 });
  const turns = trace.filter(({ kind, from }) => kind === 'request' && from === 3);
  assert.ok(turns.length > 3 && turns[0].sent >= 0 && turns[0].sent < PERIOD);
  for (const [turn, { sent }] of turns.entries()) {
    assert.is(Math.round(1000 * (sent - turns[0].sent)), 1000 * PERIOD * turn);
  }
  assert.ok(trace.every(({ transport, bytes }) => transport === 'datagram' && bytes === 200));
  assert.equal([spread.pairs, spread.delivered, spread.times.max, value], [19, 19, duration, 0]);
  assert.ok(spread.hops.max >= 10);
});

test('a rumor with random sources starts at live nodes', () => {
  for (const [aggregate, count, at] of [
    ['minimum', 1, 0],
    ['maximum', 2, 10],
  ]) {
    const start = { kind: 'source', source: 'random', count };
    const faults = down([0, 1, 2, 3], at, Infinity);
    const runs = runMany({ graph: complete(8), start, redraw: 'run', aggregate, faults }, 20);
    for (const { spread } of runs) {
      assert.equal([spread.pairs, spread.delivered], [4 - count, 4 - count]);
    }
  }
});

test('a rumor with a random source does not start at a paused node', () => {
  const start = { kind: 'source', source: 'random' };
  const faults = down([0, 1, 2, 3], 0, 60_000, { isPause: true });
  for (const { spread } of runMany({ graph: complete(8), start, redraw: 'run', faults }, 20)) {
    assert.is(spread.delivered, 3);
  }
});

test('nodes that agree from the start send nothing', () => {
  const start = { kind: 'values', values: new Float64Array(8).fill(7) };
  for (const aggregate of ['minimum', 'mean']) {
    const { duration, trace, value, spread } = simulate({ start, aggregate, warmUp: 1e6 });
    assert.equal([duration, trace, value, spread.delivered], [0, [], 7, spread.pairs]);
  }
});

test('a run whose nodes cannot agree ends at the duration, without a value', () => {
  const graph = graphFromEdges(4, Uint32Array.of(0, 2), Uint32Array.of(1, 3));
  const { duration, value, spread } = simulate({ graph, duration: 3e6 });
  assert.equal([duration, value, spread.delivered, spread.pairs], [3000, null, 1, 3]);
  const averaged = simulate({ graph, duration: 3e6, ...MEAN });
  assert.equal([averaged.value, averaged.spread.delivered, averaged.spread.times], [null, 0, null]);
});

test('a value dies with its only holder, unless a datagram has it', () => {
  const dead = simulate({ faults: down([0], 0, Infinity) });
  assert.equal([dead.duration, dead.value, dead.spread.delivered, dead.spread.pairs], [0, 1, 0, 7]);
  const { value, spread } = simulate({
    faults: down([0], PERIOD, Infinity),
    latency: latency(1000),
  });
  assert.equal([value, spread.delivered, spread.pairs], [0, 7, 7]);
});

test('a run does not wait for paused nodes, which then lack the value', () => {
  const { value, spread } = simulate({ faults: down([6, 7], 0, 60_000, { isPause: true }) });
  assert.equal([value, spread.delivered, spread.pairs], [0, 5, 7]);
});

test('a crash after the nodes have agreed changes nothing', () => {
  assert.equal(simulate({ faults: down([0, 1, 2], 60_000, Infinity) }), simulate({}));
});

test('after amnesia, the value is delivered when it comes again', () => {
  const changes = { graph: ring(40), faults: down([1], 1000, 1500, { forgets: true }) };
  const { trace, spread } = simulate(changes);
  const copies = trace.filter(({ to, message, arrives }) => to === 1 && message.hops && arrives);
  assert.ok(copies[0].arrives < 1000);
  assert.is(spread.delivered, 39);
  assert.ok(spread.times.mean > simulate({ graph: ring(40) }).spread.times.mean);
});

test('after amnesia, a node ignores the replies to its earlier requests', () => {
  const changes = { graph: star(3), protocol: 'pull', latency: latency(1000) };
  const withCrash = (forgets) => simulate({ ...changes, faults: down([1], 200, 201, { forgets }) });
  assert.ok(withCrash(false).duration < 2200);
  assert.ok(withCrash(true).duration > 2200);
});

slow(test)('a complete graph takes no memory for its pairs', () => {
  const [{ spread }] = runMany({ graph: bare(1e6), isComplete: true, duration: 10_000 }, 1);
  assert.is(spread.pairs, 999_999);
  assert.throws(
    () => simulate({ graph: bare(8), isComplete: true, protocol: 'flow-updating', ...MEAN }),
    /with an explicit edge list/,
  );
});

test('overlapping exchanges move the mean of push-pull, but not that of push-sum; loss moves both', () => {
  const errorOf = (protocol, ms, loss = 0) => {
    const faults = { loss, outages: [], partitions: [] };
    const changes = { ...MEAN, graph: complete(30), tolerance: 1e-6, latency: latency(ms), faults };
    const runs = runMany({ ...changes, protocol }, 8);
    assert.ok(runs.every(({ value, spread }) => value !== null && spread.delivered === 30));
    return mean(runs.map(({ meanError }) => meanError));
  };
  assert.ok(errorOf('push-pull', 0) < 1e-12);
  for (const ms of [PERIOD / 10, PERIOD]) {
    assert.ok(errorOf('push-pull', ms) > 1e-3);
    assert.ok(errorOf('push-sum', ms) < 1e-6);
  }
  for (const protocol of ['push-pull', 'push-sum']) assert.ok(errorOf(protocol, 0, 0.05) > 1e-3);
  assert.ok(errorOf('flow-updating', PERIOD / 10, 0.05) < 2e-4);
});

test('values that grow beyond all numbers are no agreement', () => {
  const behavior = {
    ...PLAIN,
    protocol: {
      ...PLAIN.protocol,
      hear: (node) => {
        node.value *= 1e200;
      },
    },
  };
  const { value, meanError, spread } = simulate({ ...MEAN, behavior, duration: 3e6 });
  assert.equal([value, meanError, spread.delivered], [null, null, 0]);
});

/** Returns the times of runs in periods: for a rumor, until half and until all have it; for a mean, the round of the end. */
function timesInTime(changes, runs) {
  return runMany(changes, runs).map(({ spread: { times } }) =>
    changes.aggregate === 'mean'
      ? [Math.ceil(times.max / PERIOD)]
      : [times.p50 / PERIOD, times.max / PERIOD],
  );
}

async function timesInRounds(changes, runs) {
  const { time: _, ...configuration } = exchangesOf(changes);
  const host = await hostOf({ ...configuration, seed: 7 });
  const all = [];
  for (let run = 1; run <= runs; run++) {
    const times = [];
    let round = 0;
    for (let simulated = await host.reset(run); !simulated.converged; ) {
      simulated = await host.runRound(++round);
      for (const place of simulated.arrivals) times.push(await host.timeOf(round, place));
    }
    const half = times[Math.ceil(times.length / 2) - 1];
    all.push(changes.aggregate === 'mean' ? [round] : [half, times.at(-1)]);
  }
  return all;
}

/** Compares the means, and the distributions by Kolmogorov and Smirnov, at the level of LIMIT. */
function areAlike(one: number[][], other: number[][]): boolean {
  return one[0].every((_, column) => {
    const [a, b] = [one, other].map((runs) => runs.map((times) => times[column]));
    const steps = [...a.map((time) => [time, 1]), ...b.map((time) => [time, -1])];
    let ahead = 0;
    let most = 0;
    for (const [index, [time, step]] of steps.sort(([x], [y]) => x - y).entries()) {
      ahead += step;
      if (steps[index + 1]?.[0] !== time) most = Math.max(most, Math.abs(ahead));
    }
    const error = Math.hypot(standardError(a), standardError(b));
    return Math.abs(mean(a) - mean(b)) < LIMIT * error && most ** 2 < a.length * Math.log(2e8);
  });
}

const RUNS = runsOf(250, 5000);
const REGULAR = randomRegular(24, 4, sequence(deriveKey([1])));
const WEIGHTS = randomWeights(REGULAR, 1).map((weight) => 0.05 + weight);
const CLOCKS = { schedule: 'asynchronous', latency: latency(0), redraw: 'run' };
const SETUPS = {
  'a complete graph': { graph: complete(24) },
  'a ring with plain memory': { graph: ring(7), memory: 'plain', priorPartnerFactor: 0.1 },
  'a star with a fast hub': { graph: star(6), rates: Float64Array.of(5, 1, 1, 1, 0.5, 2) },
  'a regular graph with weights': { graph: REGULAR, weights: WEIGHTS },
  'weights and complex memory': {
    graph: REGULAR,
    weights: WEIGHTS,
    memory: 'complex',
    priorPartnerFactor: 0.1,
  },
};

for (const [name, setup] of Object.entries(SETUPS)) {
  test(`without latency, exponential waits are the schedule asynchronous: ${name}`, async () => {
    for (const [protocol, task] of [
      ['push-pull', RUMOR],
      ['push', RUMOR],
      ['pull', RUMOR],
      ['push-pull', { ...MEAN, tolerance: 0.2 }],
      ['push-sum', { ...MEAN, tolerance: 0.2 }],
    ]) {
      const changes = { ...CLOCKS, ...setup, ...task, protocol };
      const inTime = timesInTime(changes, RUNS);
      const inRounds = await timesInRounds(changes, RUNS);
      assert.ok(areAlike(inTime, inRounds), `${protocol}, ${task.aggregate}`);
    }
  });
}

test('this comparison notices a small latency', async () => {
  const changes = { ...CLOCKS, ...RUMOR, graph: complete(24) };
  const late = timesInTime({ ...changes, latency: latency(runsOf(40, 10)) }, RUNS);
  assert.not.ok(areAlike(late, await timesInRounds(changes, RUNS)));
});

test.run();
