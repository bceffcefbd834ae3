import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError } from '../../src/base/errors/errors.ts';
import { contentHash } from '../../src/graph/content-hash.ts';
import { ring } from '../../src/graph/generators/index.ts';
import type { HostClient } from '../../src/hosts/client/host-client.ts';
import type { ProcessSettings } from '../../src/hosts/executor/process-executor.ts';
import { createProcessExecutor } from '../../src/hosts/executor/process-executor.ts';
import { gone } from '../../src/hosts/executor/processes.fixture.ts';
import { type Processes, startProcesses } from '../../src/hosts/executor/processes.ts';
import { within } from '../../src/server/within.fixture.ts';
import type { RecordedRun } from '../../src/simulator/record/history.ts';
import { createExecutor } from '../../src/simulator/run/executors/executor.ts';
import {
  type RecordingExecutor,
  type RecordingSetup,
  recordRounds,
} from '../../src/simulator/run/executors/recording-executor.ts';

const NODES = 300;
const graph = ring(NODES);
/** A rumor moves two nodes per round around a ring, so there is time to disturb a run. */
const SETUP: RecordingSetup = {
  host: {
    graph,
    graphWords: [...contentHash(graph)].slice(0, 4),
    seed: 5,
    weights: null,
    memory: 'none',
    priorPartnerFactor: 1,
    aggregate: 'minimum',
    schedule: 'synchronous',
    start: { kind: 'source', source: 'random' },
    redraw: 'graph',
    tolerance: 0.001,
  },
  run: { maxRounds: 10_000, history: 'changes', aggregate: 'minimum', numbers: null },
};

/** The stored objects must be those of the last attempt of a run. */
const executorOf = (settings: ProcessSettings) => recordRounds(createProcessExecutor(settings));

/** Executes on two processes. The second one gets this signal during a run, the given number of times. */
async function disturbed<T>(
  signal: NodeJS.Signals,
  times: number,
  more: Partial<ProcessSettings>,
  simulate: (executor: RecordingExecutor) => Promise<T>,
) {
  const notices: string[] = [];
  const all: Processes[] = [];
  const executor = executorOf({
    nodesPerHost: 30,
    processes: 2,
    runsAtOnce: 1,
    retries: 0,
    notice: (text) => notices.push(text),
    ...more,
    async start(count, abort) {
      const started = await startProcesses(count, { signal: abort });
      all.push(started);
      if (all.length <= times) void disturb(started, signal);
      return started;
    },
  });
  try {
    return { outcome: await simulate(executor), notices, all };
  } finally {
    await executor.close();
    await gone(all.flatMap(({ pids }) => pids));
  }
}

async function disturb({ remotes, pids }: Processes, signal: NodeJS.Signals): Promise<void> {
  while ((await remotes[1].client.describe({})).round === 0) await sleep(1);
  process.kill(pids[1], signal);
}

const runOne = (executor: RecordingExecutor) =>
  executor.execute(SETUP, 1).catch((error: Error) => error);

function undisturbed(): Promise<RecordedRun> {
  return recordRounds(createExecutor()).execute(SETUP, 1);
}

test('a run whose host is killed is repeated on new processes, with the same results', async () => {
  const { outcome, notices, all } = await disturbed('SIGKILL', 1, { retries: 2 }, runOne);
  assert.not.instance(outcome, Error, String(outcome));
  const { timing, ...rest } = outcome as RecordedRun;
  const expected = await undisturbed();
  assert.ok(expected.rounds > 100, String(expected.rounds));
  assert.equal(rest, expected);
  assert.is(timing!.replays, 1);
  assert.is(all.length, 2);
  assert.is(notices.length, 1);
  assert.match(
    notices[0],
    /^run 1: rounds \d+ to \d+: the host of nodes 150 to 299 at 127\.0\.0\.1:\d+ was killed by SIGKILL; retrying the run$/,
  );
});

test('a host that is killed in a run with simulated faults is no simulated fault: the run is repeated', async () => {
  const pause = { kind: 'fixed', rounds: 20 } as const;
  const outage = { first: pause, down: pause, up: pause, forgets: false };
  const nodes = { kind: 'random', count: 30 } as const;
  const faults = { loss: 0.1, outages: [{ ...outage, nodes }], partitions: [] };
  const faulty: RecordingSetup = { host: { ...SETUP.host, faults }, run: SETUP.run };
  const simulate = (executor: RecordingExecutor) => executor.execute(faulty, 1);
  const { outcome } = await disturbed('SIGKILL', 1, { retries: 2 }, simulate);
  const { timing, ...rest } = outcome;
  assert.equal(rest, await recordRounds(createExecutor()).execute(faulty, 1));
  assert.is(timing!.replays, 1);
});

test('concurrent runs of two setups whose host is killed have the same results, with one message', async () => {
  const other: RecordingSetup = {
    host: { ...SETUP.host, schedule: 'ascending', start: { kind: 'numbers' } },
    run: SETUP.run,
  };
  const asked = [SETUP, SETUP, other, SETUP];
  const { outcome, notices, all } = await disturbed(
    'SIGKILL',
    1,
    { runsAtOnce: 2, retries: 1 },
    (executor) => Promise.all(asked.map((setup, i) => executor.execute(setup, i + 1))),
  );
  for (const [index, { timing, ...rest }] of outcome.entries()) {
    assert.equal(rest, await recordRounds(createExecutor()).execute(asked[index], index + 1));
    assert.is(timing?.runsAtOnce, 2);
  }
  assert.is(all.length, 2);
  assert.is(notices.length, 1, notices.join('; '));
});

test('a hanging host fails the run at the deadline, is named, and is stopped', async () => {
  const { outcome, notices, all } = await disturbed(
    'SIGSTOP',
    9,
    { livenessTimeoutMs: 3000 },
    runOne,
  );
  assert.instance(outcome, GossipError);
  assert.is((outcome as GossipError).code, 'failed');
  assert.match(
    (outcome as Error).message,
    /^rounds \d+ to \d+: the host of nodes 150 to 299 at 127\.0\.0\.1:\d+ does not answer$/,
  );
  assert.equal(notices, []);
  assert.is(all.length, 1);
});

/** Calls to a host that hangs from this moment on, by moment. */
const HANGS: Record<string, (client: HostClient, stop: () => void) => Partial<HostClient>> = {
  'before it is configured': ({ configure }, stop) => ({
    configure(request) {
      stop();
      return configure(request);
    },
  }),
  'before the first round': ({ configure }, stop) => ({
    configure: (request) => configure(request).finally(stop),
  }),
  'between two calls': ({ play }, stop) => ({ play: (request) => play(request).finally(stop) }),
};

for (const [moment, callsOf] of Object.entries(HANGS)) {
  test(`a host that hangs ${moment} is detected, and the run is repeated on new processes`, async () => {
    const notices: string[] = [];
    let starts = 0;
    const executor = executorOf({
      nodesPerHost: 30,
      processes: 2,
      runsAtOnce: 1,
      retries: 1,
      livenessTimeoutMs: 1000,
      notice: (text) => notices.push(text),
      async start(count, signal) {
        const started = await startProcesses(count, { signal });
        if (starts++ > 0) return started;
        const [first, second] = started.remotes;
        const stop = () => process.kill(started.pids[1], 'SIGSTOP');
        const client = { ...second.client, ...callsOf(second.client, stop) };
        return { ...started, remotes: [first, { ...second, client }] };
      },
    });
    try {
      const { timing, ...outcome } = await within(moment, executor.execute(SETUP, 1));
      assert.equal(outcome, await undisturbed());
      assert.is(notices.length, 1);
      assert.match(
        notices[0],
        /: the host of nodes 150 to 299 at \S+ does not answer; retrying the run/,
      );
    } finally {
      await executor.close();
    }
  });
}

test.run();
