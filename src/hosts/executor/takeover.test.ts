import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { VERSION } from '../../base/runtime/index.ts';
import { ring } from '../../graph/generators/index.ts';
import { BASE } from '../../simulator/model/configuration.fixture.ts';
import type { Executor } from '../../simulator/run/executors/executor.ts';
import { liveFlood } from '../server/live.fixture.ts';
import { serveHost } from '../server/serve-host.ts';
import { openHosts } from './addresses.ts';
import { createProcessExecutor } from './process-executor.ts';
import { createRemoteHosts } from './remote-host.ts';

const IDENTITY = { token: 'secret' };
const RUN = { maxRounds: 10_000, aggregate: BASE.aggregate };
const SHORT = { host: { ...BASE, graph: ring(10), graphWords: [1, 2, 3, 4] }, run: RUN };
/** A rumor needs over 100 rounds to go around this ring, and a takeover only a few calls. */
const LONG = {
  host: {
    ...SHORT.host,
    graph: ring(200),
    schedule: 'synchronous',
    start: { kind: 'source', source: 'random' },
  },
  run: RUN,
};

/**
 * Runs `lose` with a runner on two hosts, of which a second runner takes over one. Checks that every failure and retry
 * names that cause, and that the runs fail only without retries.
 */
async function assertTakeover(
  { runsAtOnce = 1, retries = 0, nodesPerHost = 5 },
  lose: (first: Executor, takeOver: () => Promise<void>) => Promise<Promise<unknown>[]>,
): Promise<void> {
  const settings = { host: '127.0.0.1', port: 0, peerPort: 0, allowOrigins: [], log() {} };
  const hosts = await Promise.all(
    [0, 1].map(() => serveHost({ ...settings, ...IDENTITY, version: VERSION.gossip })),
  );
  const addresses = hosts.map(({ port }) => `127.0.0.1:${port}`);
  const notices: string[] = [];
  const first = createProcessExecutor({
    nodesPerHost,
    processes: 2,
    runsAtOnce,
    retries,
    notice: (text) => notices.push(`${text}`),
    start: () => openHosts(addresses, IDENTITY),
  });
  const observer = await openHosts([addresses[1]], IDENTITY);
  async function configureSecond(): Promise<void> {
    const { epoch } = await observer.remotes[0].client.describe({});
    // The lead keeps the first runner's next configurations, whose epochs rise by 1, below this one.
    const remote = { ...observer.remotes[0], epoch: Number(epoch) + 10 };
    await createRemoteHosts([remote], 10).configure(SHORT.host);
  }
  let taken: Promise<void> | undefined;
  try {
    const runs = await Promise.allSettled(await lose(first, () => (taken ??= configureSecond())));
    const failures = runs.flatMap(({ reason }) => reason?.message ?? []);
    assert.equal([failures.length > 0, notices.length > 0], [retries === 0, retries > 0]);
    for (const text of [...failures, ...notices]) {
      assert.match(text, /another runner has taken over the host of nodes \d+ to \d+ at /);
      assert.match(text, `${addresses[1]}: hosts serve one runner at a time`);
    }
  } finally {
    await Promise.all([first.close(), observer.kill()]);
    await Promise.all(hosts.map((host) => host.stop(1000)));
  }
}

test('a runner that loses a host between two runs says so', () =>
  assertTakeover({}, async (first, takeOver) => {
    await first.execute(SHORT, 1);
    await takeOver();
    return [first.execute(SHORT, 2)];
  }));

test('with retries, it says so and takes the host back', () =>
  assertTakeover({ retries: 2 }, async (first, takeOver) => {
    await first.execute(SHORT, 1);
    await takeOver();
    return [first.execute(SHORT, 2)];
  }));

test('a runner that loses a host between two simulations says so', () =>
  assertTakeover({ runsAtOnce: 2 }, async (first, takeOver) => {
    await first.execute(SHORT, 1);
    await takeOver();
    const next = { host: { ...SHORT.host, graph: ring(20) }, run: RUN };
    return [1, 2, 3].map((repetition) => first.execute(next, repetition));
  }));

test('concurrent runs that lose a host say so', () =>
  assertTakeover({ runsAtOnce: 3, nodesPerHost: 100 }, async (first, takeOver) =>
    [1, 2, 3, 4].map((repetition) => first.execute(LONG, repetition, () => void takeOver())),
  ));

test('a live run that loses a host says so', () =>
  assertTakeover({}, async (first, takeOver) => [
    first.executeLive({ host: liveFlood(), run: RUN }, 1, () => void takeOver()),
  ]));

test('a runner that loses a host between two live runs says so', () =>
  assertTakeover({}, async (first, takeOver) => {
    const setup = { host: liveFlood({ duration: 100_000 }), run: RUN };
    await first.executeLive(setup, 1);
    await takeOver();
    return [first.executeLive(setup, 2)];
  }));

test.run();
