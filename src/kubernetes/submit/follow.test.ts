import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { inFolder } from '../../apps/cli/command.fixture.ts';
import { planFromFlags } from '../../apps/cli/run/plan-from-flags.ts';
import { SIMULATION } from '../api/kinds.ts';
import { type ClientFixture, clientFixture } from '../operator/client.fixture.ts';
import type { SimulationStatus } from '../operator/status.ts';
import {
  describeChange,
  type EndedSimulation,
  follow,
  readSimulationEnd,
  runsDone,
} from './follow.ts';
import { type Submitted, submit } from './submit.ts';

const RUNNING = [
  {
    type: 'Running',
    status: 'True',
    reason: 'Playing',
    message: 'playing',
    lastTransitionTime: '2026-11-23T06:00:00Z',
  },
] as const satisfies SimulationStatus['conditions'];

interface Followed {
  readonly cluster: ClientFixture;
  readonly begun: readonly Submitted[];
  readonly ended: EndedSimulation[];
  readonly said: string[];
  readonly runs: () => number;
  readonly over: Promise<void>;
  readonly abort: (reason: unknown) => void;
  /** Waits until all changes of the cluster were processed. */
  readonly seen: () => Promise<void>;
}

/** Follows two algorithms on a path, 2 runs each. */
async function following(
  use: (followed: Followed) => Promise<void>,
  silence?: { warning: number; longest: number },
): Promise<void> {
  await inFolder({ 'path.txt': '0 1\n1 2\n' }, async (folder) => {
    const cluster = clientFixture();
    const controller = new AbortController();
    const { signal } = controller;
    const flags = { jobs: 1, format: 'table', repetitions: 2 } as const;
    const algorithm = ['default', 'default_memory'];
    const all = await planFromFlags([join(folder, 'path.txt')], { ...flags, algorithm });
    const where = { cluster, namespace: 'n', deployment: {}, strategies: [], protocols: [] };
    const begun: Submitted[] = [];
    await submit(all, { ...where, signal, notice() {} }, begun);
    const said: string[] = [];
    const ended: EndedSimulation[] = [];
    let runs = 0;
    const progress = { step: () => runs++, say: (line: string) => said.push(line), pause() {} };
    const over = follow(begun, cluster, 'n', { progress, signal, ended, silence });
    over.catch(() => {});
    const seen = async () => {
      for (let i = 0; i < 20; i++) await setImmediate();
    };
    await seen();
    const abort = (reason: unknown) => controller.abort(reason);
    await use({ cluster, begun, ended, said, runs: () => runs, over, abort, seen });
  });
}

test('follows all simulations until they finish, and counts their runs together', () =>
  following(async ({ cluster, ended, said, runs, over, seen }) => {
    const running = (done: number): SimulationStatus => ({
      state: 'Running',
      conditions: RUNNING.slice(),
      runs: { done, total: 2 },
    });
    cluster.setStatus(SIMULATION, 'path-default', running(1));
    cluster.setStatus(SIMULATION, 'path-default-memory', running(0));
    await seen();
    assert.equal(said, ['gossip: path-default: playing', 'gossip: path-default-memory: playing']);
    assert.is(runs(), 1);
    // A restarted runner reports fewer runs, which must not be counted again.
    cluster.setStatus(SIMULATION, 'path-default', running(0));
    cluster.setStatus(SIMULATION, 'path-default', running(1));
    await seen();
    assert.is(runs(), 1);
    cluster.setStatus(SIMULATION, 'path-default-memory', { state: 'Complete', seed: 5 });
    cluster.setStatus(SIMULATION, 'path-default', { state: 'Failed' });
    await over;
    assert.is(runs(), 3);
    assert.equal(
      ended.map(({ name, status, problem }) => [name, status.seed, problem?.code]),
      [
        ['path-default-memory', 5, undefined],
        ['path-default', undefined, 'failed'],
      ],
    );
    assert.match(said.at(-1) ?? '', /^gossip: path-default: it failed/);
  }));

test('takes the kind of pods from the status, and assumes hosts if an older operator names none', () =>
  following(async ({ cluster, ended, over }) => {
    const complete = { state: 'Complete' };
    cluster.setStatus(SIMULATION, 'path-default', { ...complete, deployment: 'node-services' });
    cluster.setStatus(SIMULATION, 'path-default-memory', complete);
    await over;
    assert.equal(
      ended.map(({ deployment }) => deployment.deployment),
      ['node-services', 'hosts'],
    );
  }));

test('reports a deleted Simulation as failed, even if it is created again', () =>
  following(async ({ cluster, ended, over, seen }) => {
    await cluster.delete(SIMULATION, { name: 'path-default', namespace: 'n' });
    const metadata = { name: 'path-default-memory', namespace: 'n' };
    await cluster.delete(SIMULATION, metadata);
    cluster.put(SIMULATION, { metadata });
    await seen();
    await over;
    for (const { problem } of ended)
      assert.match(problem?.message ?? '', 'the Simulation was deleted from the namespace n');
    assert.is(ended.length, 2);
  }));

test('stops at once when interrupted, and keeps the finished simulations', () =>
  following(async ({ cluster, ended, over, abort, seen }) => {
    cluster.setStatus(SIMULATION, 'path-default', { state: 'Complete' });
    await seen();
    abort('SIGINT');
    await over.then(
      () => assert.unreachable(),
      (error) => assert.is(error, 'SIGINT'),
    );
    assert.equal(
      ended.map(({ name }) => name),
      ['path-default'],
    );
  }));

test('warns if no operator processes a Simulation, and then fails with advice', () =>
  following(
    async ({ cluster, said, over }) => {
      // The API server creates a status even if no operator has processed the Simulation.
      cluster.setStatus(SIMULATION, 'path-default', { observedGeneration: -1 });
      const message = await over.then(
        () => 'it did not end',
        (error) => error.message,
      );
      assert.match(said.join(), /no operator has processed the Simulation yet; .*the namespace n /);
      assert.match(
        message,
        /^no operator has processed path-default; .*docs\/operate\/kubernetes\/install\.md/,
      );
    },
    { warning: 1, longest: 50 },
  ));

test.run();

type State = NonNullable<SimulationStatus['state']>;

function status(state: State, message = '', more: Partial<SimulationStatus> = {}, reason = 'Why') {
  const type = state === 'Refused' ? 'Accepted' : state === 'Failed' ? 'Failed' : 'Running';
  const lastTransitionTime = '2026-11-23T06:00:00Z';
  const holds = type === 'Failed' ? 'True' : 'False';
  return {
    state,
    conditions: [{ type, status: holds, reason, message, lastTransitionTime }],
    ...more,
  } satisfies SimulationStatus;
}

/** Returns the printed lines for a Simulation with this sequence of statuses. */
function story(pods: string, ...statuses: SimulationStatus[]): string[] {
  return statuses.flatMap((now, at) => describeChange(at === 0 ? {} : statuses[at - 1], now, pods));
}

const hosts = (ready: number, total: number) => ({ hosts: { ready, total } });

test('reports each state, and each quarter of the hosts that is ready', () => {
  const starting = (ready: number) => status('Starting', 'starting 20 hosts', hosts(ready, 20));
  assert.equal(
    story(
      'hosts',
      {},
      status('Queued', 'waiting: other is starting, one after the other'),
      ...[0, 1, 4, 5, 6, 12, 20].map(starting),
      status('Running', 'playing', hosts(20, 20)),
      status('Running', 'playing', { ...hosts(20, 20), runs: { done: 3, total: 9 } }),
      status('Complete', 'played 9 runs on a graph'),
    ),
    [
      'waiting: other is starting, one after the other',
      'starting 20 hosts',
      '5 of 20 hosts are ready',
      '12 of 20 hosts are ready',
      '20 of 20 hosts are ready',
      'playing',
    ],
  );
});

test('reports ready hosts before the running state', () => {
  assert.equal(story('hosts', status('Running', 'playing', hosts(2, 2))), [
    '2 of 2 hosts are ready',
    'playing',
  ]);
});

test('reports a new reason for waiting', () => {
  assert.equal(
    story(
      'workers',
      status('Queued', 'waiting: a is before it'),
      status('Queued', 'waiting: a is before it'),
      status('Queued', 'waiting: b is starting, one after the other'),
      status('Suspended', 'suspended; what is played stays stored'),
    ),
    [
      'waiting: a is before it',
      'waiting: b is starting, one after the other',
      'suspended; what is played stays stored',
    ],
  );
});

test('reports the current graph of a series', () => {
  const at = (done: number) => ({ graphs: { done, total: 3 } });
  assert.equal(
    story(
      'hosts',
      status('Starting', 'starting 4 hosts', { ...at(0), ...hosts(0, 4) }),
      status('Running', 'playing', { ...at(0), ...hosts(4, 4) }),
      status('Queued', 'graph 2 of 3 is next', at(1), 'NextGraph'),
      status('Starting', 'starting 4 hosts', { ...at(1), ...hosts(4, 4) }),
      status('Running', 'playing', { ...at(1), ...hosts(4, 4) }),
    ),
    [
      'graph 1 of 3: starting 4 hosts',
      '4 of 4 hosts are ready',
      'graph 1 of 3: playing',
      'graph 2 of 3: starting 4 hosts',
      '4 of 4 hosts are ready',
      'graph 2 of 3: playing',
    ],
  );
});

test('reports why a Simulation failed, and whether the input was invalid', () => {
  assert.is(readSimulationEnd({}), null);
  assert.is(readSimulationEnd(status('Running')), null);
  assert.equal(readSimulationEnd(status('Complete', 'played')), { problem: null });
  assert.equal(readSimulationEnd(status('Refused', 'no Graph is called x')), {
    problem: { code: 'input', message: 'it was rejected: no Graph is called x' },
  });
  assert.equal(
    readSimulationEnd(status('Failed', '3 of 4 hosts did not start', {}, 'HostsDidNotStart')),
    {
      problem: { code: 'failed', message: 'it failed: 3 of 4 hosts did not start' },
    },
  );
  assert.is(
    readSimulationEnd(status('Failed', 'edited', {}, 'InvalidInput'))?.problem?.code,
    'input',
  );
  assert.match(readSimulationEnd({ state: 'Failed' })?.problem?.message ?? '', 'has no details');
});

test('counts finished runs on all graphs', () => {
  assert.is(runsDone({}, 9), 0);
  assert.is(runsDone(status('Running', '', { runs: { done: 4, total: 9 } }), 9), 4);
  assert.is(runsDone(status('Running', '', { runs: { done: 12, total: 12 } }), 9), 9);
  assert.is(runsDone(status('Complete'), 9), 9);
});

test.run();
