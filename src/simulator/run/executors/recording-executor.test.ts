import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { spellError, spellResource } from '../../../base/errors/index.ts';
import { ring } from '../../../graph/generators/index.ts';
import { shareGraph } from '../../../graph/graph.ts';
import { graphFromEdges } from '../../../graph/index.ts';
import { clusterOf, outage } from '../../engine/events/membership.fixture.ts';
import type { HistoryKind } from '../../manifests/create-manifest.ts';
import { TIMED_PROTOCOLS } from '../../model/protocols/timed-protocols.ts';
import { createExecutor } from './executor.ts';
import { type RecordingExecutor, type RecordingSetup, recordRounds } from './recording-executor.ts';
import { createThreadExecutor } from './thread-executor.ts';

function setup(history: HistoryKind, maxRounds = 1000): RecordingSetup {
  return {
    host: {
      graph: shareGraph(ring(50)),
      graphWords: [1, 2, 3, 4],
      seed: 5,
      weights: null,
      memory: 'complex',
      priorPartnerFactor: 0.5,
      aggregate: 'minimum',
      schedule: 'random',
      start: { kind: 'random' },
      redraw: 'run',
      tolerance: 0.001,
    },
    run: { maxRounds, history, aggregate: 'minimum', pictureRounds: 100, numbers: null },
  };
}

// A thread takes long to start, so the tests share this one.
let there: RecordingExecutor;
test.before(() => {
  there = createThreadExecutor();
});
test.after(() => there.close());

test('a worker thread executes the same runs as this thread, with every kind of history', async () => {
  const here = recordRounds(createExecutor());
  for (const kind of ['rounds', 'changes', 'none'] as const) {
    const what = setup(kind);
    for (const repetition of [1, 2]) {
      const expected = await here.execute(what, repetition);
      assert.ok(expected.converged && expected.rounds > 3);
      assert.is(expected.history === null, kind === 'none');
      assert.is(expected.valuesByRound?.length, expected.rounds + 1);
      assert.equal(await there.execute(what, repetition), expected);
    }
  }
  await here.close();
});

test('keeps the values of runs up to the requested length, and only on request', async () => {
  const executor = recordRounds(createExecutor());
  const what = setup('rounds');
  const recorded = await executor.execute(what, 1);
  const history = JSON.parse(Buffer.concat(recorded.history!).toString());
  for (const [round, values] of recorded.valuesByRound!.entries()) {
    assert.equal([...values], Object.values(history[round].nodes));
  }
  for (const pictureRounds of [recorded.rounds, recorded.rounds - 1, 0]) {
    const { valuesByRound } = await executor.execute(
      { ...what, run: { ...what.run, pictureRounds } },
      1,
    );
    assert.is(valuesByRound === null, pictureRounds < recorded.rounds);
  }
});

test('many short runs do not block the event loop', async () => {
  const executor = recordRounds(createExecutor());
  const what = setup('none', 5);
  const { now } = performance;
  // A clock by which no run takes long, even on a busy machine.
  let time = now.call(performance);
  performance.now = () => time++;
  try {
    let hadTurn = false;
    setImmediate(() => {
      hadTurn = true;
    });
    for (let run = 1; run <= 1000 && !hadTurn; run++) await executor.execute(what, run);
    assert.ok(hadTurn, 'nothing else was done during 1000 runs');
  } finally {
    performance.now = now;
  }
});

test('a listener gets every round and does not change the run', async () => {
  const executor = recordRounds(createExecutor());
  const what = { ...setup('none'), run: { ...setup('none').run, pictureRounds: 0 } };
  const expected = await executor.execute(what, 1);
  const reported: number[][] = [];
  const ends: boolean[] = [];
  const result = await executor.execute(what, 1, (round, values, over) => {
    assert.is(round, reported.length);
    reported.push([...values]);
    ends.push(over);
  });
  assert.equal(result, expected);
  const { valuesByRound } = await executor.execute(setup('none'), 1);
  assert.equal(
    reported,
    valuesByRound!.map((values) => [...values]),
  );
  assert.equal(ends, [...Array(expected.rounds).fill(false), true]);
  const short = { ...what, run: { ...what.run, maxRounds: 2 } };
  const last: boolean[] = [];
  await executor.execute(short, 1, (_, __, over) => last.push(over));
  assert.equal(last, [false, false, true]);
});

test('closing an executor ends an endless run', async () => {
  const endless = setup('none', 1_000_000_000);
  // Two pairs: the value of one never reaches the other.
  const graph = shareGraph(graphFromEdges(4, Uint32Array.of(0, 2), Uint32Array.of(1, 3)));
  const parts: RecordingSetup = {
    host: { ...endless.host, graph, start: { kind: 'numbers' } },
    run: endless.run,
  };
  for (const executor of [createExecutor(), createThreadExecutor()]) {
    const result = executor.execute(parts, 1).then(
      () => 'played',
      () => 'refused',
    );
    setTimeout(() => executor.close(), 20);
    assert.is(await result, 'refused');
  }
});

test('rejects with the error of a worker thread', async () => {
  const broken = { host: { ...setup('none').host, graph: {} }, run: setup('none').run };
  const error = await there.execute(broken as unknown as RecordingSetup, 1).then(
    () => null,
    (reason: Error) => reason,
  );
  assert.instance(error, TypeError);
});

test('the error of a worker thread keeps its settings as data', async () => {
  // A node that stops every two microseconds exceeds the limit on outages.
  const microsecond = { kind: 'fixed', rounds: 1 } as const;
  const outages = [outage([1], 0, 1e-6, { up: microsecond })];
  const host = clusterOf(TIMED_PROTOCOLS.swim, 2, { faults: { outages } });
  Object.assign(host.time!.workload.protocol, { name: 'swim' });
  const error = await there.execute({ ...setup('none'), host }, 1).catch((reason) => reason);
  assert.match(error.message, /use a shorter "duration"$/);
  assert.match(spellError(error, spellResource).message, /use a shorter spec\.duration$/);
});

test('a thread refuses a setting that its schema does not know', async () => {
  const unknown = { ...setup('none'), host: { ...setup('none').host, skip: 0.5 } };
  const error = await there.execute(unknown, 1).catch((reason: Error) => reason);
  assert.match(error.message, 'Unrecognized key: "skip"');
});

test.run();
