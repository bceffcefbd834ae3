import { EventEmitter, once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { withClock } from '../../../base/runtime/clocks.fixture.ts';
import { timedTest } from '../../../server/within.fixture.ts';
import type { Job, KubeClient } from '../../api/index.ts';
import { combineProgress, createProgressPolls, fetchProgress } from './progress.ts';

const worker = { phase: 'playing', runsDone: 5, runs: 10, folder: 'x-0123abcd' } as const;

test('adds up the runs that workers have executed of their shares', () => {
  const measuring = { ...worker, phase: 'measuring', runsDone: 0, folder: null } as const;
  assert.equal(combineProgress([measuring, worker, worker]), { ...worker, runsDone: 10, runs: 30 });
});

test('counts runs that other workers executed for one that does not answer', () => {
  const said = [
    { ...worker, runsDone: 10, runsKnown: 28 },
    { ...worker, runsDone: 10, runsKnown: 26 },
  ];
  assert.is(combineProgress(said).runsDone, 28);
});

timedTest('lists pods that do not respond again when their Job changes, or after a minute', () =>
  withClock(async (clock) => {
    const lists = new EventEmitter();
    let count = 0;
    lists.on('quiet', () => count++);
    async function mapList(_kind: unknown, namespace: string) {
      lists.emit(namespace);
      return { items: [] };
    }
    const ended = new AbortController();
    const polls = createProgressPolls({ mapList } as unknown as KubeClient, () => {}, ended.signal);
    const job = (namespace: string, version: number): Job => ({
      metadata: { namespace, uid: namespace, resourceVersion: `${version}` },
    });
    /** Another Job, which always changes and is polled last, tells when a poll is over. */
    async function countAt(seconds: number, version: number): Promise<number> {
      clock.now = seconds * 1000;
      polls.follow('quiet', job('quiet', version));
      polls.follow('busy', job('busy', seconds));
      await once(lists, 'busy');
      await new Promise((resolve) => setImmediate(resolve));
      return count;
    }
    try {
      assert.equal(
        [await countAt(0, 1), await countAt(5, 1), await countAt(10, 2), await countAt(71, 2)],
        [1, 1, 2, 3],
      );
    } finally {
      ended.abort();
    }
  }),
);

const GOOD = { phase: 'playing', hostsReady: 1, hosts: 1, runsDone: 2, runs: 4, folder: null };

async function answered(listener: RequestListener) {
  const server = createServer(listener);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  try {
    return await fetchProgress('127.0.0.1', port, 120_000);
  } finally {
    server.closeAllConnections();
    server.close();
  }
}

test('returns the progress of a pod', async () => {
  const paths: (string | undefined)[] = [];
  const answer = await answered(({ url }, response) => {
    paths.push(url);
    response.end(JSON.stringify(GOOD));
  });
  assert.equal(answer, { phase: 'playing', runsDone: 2, runs: 4, folder: null });
  assert.equal(paths, ['/progress']);
});

test('returns null for an invalid response', async () => {
  const listeners: RequestListener[] = [
    (_, response) => response.writeHead(500).end(JSON.stringify(GOOD)),
    (_, response) => response.end('hello'),
    (_, response) => response.destroy(),
    (_, response) => {
      response.write('{');
      setTimeout(() => response.destroy(), 5);
    },
    (_, response) => response.end(`${' '.repeat(1_000_000)}${JSON.stringify(GOOD)}`),
  ];
  for (const [index, listener] of listeners.entries())
    assert.is(await answered(listener), null, String(index));
});

test('returns null if nothing listens', async () => {
  assert.is(await fetchProgress('127.0.0.1', 1), null);
});

test.run();
