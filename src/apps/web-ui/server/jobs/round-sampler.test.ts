import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ring } from '../../../../graph/generators/index.ts';
import type { RunSetup } from '../../../../simulator/index.ts';
import { computeRunStart } from '../../../../simulator/model/node/progress.ts';
import {
  createRoundSampler,
  FOLLOWERS,
  PENDING_ROUNDS,
  type RoundSamplerEvent,
} from './round-sampler.ts';

const SETUP: RunSetup = {
  host: {
    graph: ring(10),
    graphWords: [1, 2, 3, 4],
    seed: 5,
    weights: null,
    memory: 'none',
    priorPartnerFactor: 1,
    aggregate: 'minimum',
    schedule: 'ascending',
    start: { kind: 'random' },
    redraw: 'run',
    tolerance: 0.001,
  },
  run: { maxRounds: 100, aggregate: 'minimum' },
};
const place = (run: number) => ({
  simulation: 's',
  folder: 's-1',
  graph: 'ring',
  execution: 1,
  run,
  executions: 1,
  repetitions: 9,
});

/** A thread with a manual clock. */
function thread() {
  const counters = new Int32Array(2);
  const posted: RoundSamplerEvent[] = [];
  const clock = { now: 1000 };
  const watch = createRoundSampler(
    counters,
    (news) => posted.push(news),
    () => clock.now,
  );
  const values = new Float64Array(10);
  const simulate = (run: number, rounds: number, milliseconds: number) => {
    const onRound = watch(SETUP, place(run));
    for (let round = 0; round <= rounds; round++) {
      onRound(round, values.fill(round), round === rounds);
      clock.now += milliseconds;
    }
  };
  const reported = () =>
    posted.splice(0).map((news) => {
      if (news.kind === 'run') return `run ${news.place.run}`;
      assert.equal([...news.values], Array(10).fill(news.round));
      return news.round;
    });
  return { counters, posted, clock, watch, simulate, reported };
}

test('sends nothing without followers', () => {
  const { counters, simulate, reported } = thread();
  simulate(1, 50, 100);
  assert.equal(reported(), []);
  counters[FOLLOWERS] = 1;
  simulate(2, 2, 100);
  assert.equal(reported(), ['run 2', 0, 1, 2]);
  counters[FOLLOWERS] = 0;
  counters[PENDING_ROUNDS] = 0;
  simulate(3, 3, 100);
  assert.equal(reported(), []);
});

test('sends the start values to followers that join during a run', () => {
  const { counters, watch, posted, reported } = thread();
  const onRound = watch(SETUP, place(3));
  const values = new Float64Array(10);
  onRound(0, values, false);
  counters[FOLLOWERS] = 30;
  onRound(7, values.fill(7), false);
  const [run] = posted;
  assert.is(run.kind, 'run');
  const { values: start } = computeRunStart(SETUP.host, 3);
  assert.equal(run.kind === 'run' ? run.start : null, start);
  assert.equal(reported(), ['run 3', 7]);
});

test('limits rounds to 15 per second, but always sends the last one of a run', () => {
  const { counters, simulate, reported, clock } = thread();
  counters[FOLLOWERS] = 1;
  const begin = clock.now;
  const all: (string | number)[] = [];
  for (let run = 1; run <= 1000; run++) {
    simulate(run, 9, 1);
    all.push(...reported());
    counters[PENDING_ROUNDS] = 0;
  }
  const seconds = (clock.now - begin) / 1000;
  const rounds = all.filter((one) => typeof one === 'number');
  assert.ok(rounds.length <= 15 * seconds + 2, `${rounds.length} rounds in ${seconds} s`);
  assert.ok(rounds.length > 10 * seconds, `${rounds.length} rounds in ${seconds} s`);
  // The last round of each started run is sent.
  const runs = all.join(' ').split('run ').slice(1);
  assert.ok(runs.every((run) => / 9 ?$/.test(run)));
});

test('pauses while the server is busy, but always sends the last round of a run', () => {
  const { counters, simulate, reported } = thread();
  counters[FOLLOWERS] = 1;
  simulate(1, 20, 100);
  assert.equal(reported(), ['run 1', 0, 1, 20]);
  assert.is(counters[PENDING_ROUNDS], 3);
  simulate(2, 20, 100);
  assert.equal(reported(), []);
});

test('shows one run at a time if several are executed together', () => {
  const { counters, watch, reported, clock } = thread();
  counters[FOLLOWERS] = 1;
  const listeners = [1, 2].map((run) => watch(SETUP, place(run)));
  for (let round = 0; round <= 2; round++) {
    for (const onRound of listeners) {
      onRound(round, new Float64Array(10).fill(round), round === 2);
      clock.now += 100;
      counters[PENDING_ROUNDS] = 0;
    }
  }
  assert.equal(reported(), ['run 1', 0, 1, 2, 'run 2', 2]);
});

test.run();
