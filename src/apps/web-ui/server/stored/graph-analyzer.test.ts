import { Code } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../../base/slow.fixture.ts';
import { complete, ring } from '../../../../graph/generators/index.ts';
import { createGraphWorker } from './graph-analyzer.ts';
import { doGraphWork, type GraphWork } from './graph-work.ts';
import { refused } from './reading.fixture.ts';

const never = new AbortController().signal;

function work(wanted: GraphWork['wanted'], seed = 1, graph = ring(31)): GraphWork {
  return { graph, name: 'ring', words: [1, 2, 3, 4], wanted, seed, sample: null };
}

slow(test)('threads return the same results as the main thread', async () => {
  const labels = Array.from({ length: 31 }, (_, node) => `node ${node}`);
  const threads = createGraphWorker(never, { atOnce: 2, waiting: 0, small: 0 });
  const workOn = createGraphWorker(never);
  for (const wanted of ['layout', 'community', 'betweenness', 'eigenvector', 'hubScore'] as const) {
    const named = work(wanted, 1, { ...ring(31), labels });
    const done = await doGraphWork(work(wanted));
    assert.equal(await threads(named), done);
    assert.equal(await workOn(named), done);
  }
});

test('communities depend on the seed, but layouts do not', async () => {
  const of = async (wanted: GraphWork['wanted'], seed: number) =>
    JSON.stringify(await doGraphWork(work(wanted, seed, ring(200))));
  assert.not.equal(await of('community', 1), await of('community', 2));
  assert.equal(await of('layout', 1), await of('layout', 2));
});

test('limits the queue, and completes all queued work', async () => {
  const workOn = createGraphWorker(never, { atOnce: 1, waiting: 2, small: 0 });
  const begun = [0, 1, 2].map(() => workOn(work('community')));
  assert.match(await refused(workOn(work('community')), Code.ResourceExhausted), /try again/);
  const done = await Promise.all(begun);
  assert.equal(done[0], done[2]);
  await workOn(work('community'));
});

test('reports errors, and continues with the next work', async () => {
  const workOn = createGraphWorker(never, { atOnce: 1, waiting: 0, small: 0 });
  const error = await workOn(work('hubScore', 1, ring(8))).catch((error) => error);
  assert.is(error.code, 'input');
  assert.match(error.message, /^ring: the hub score is not defined/);
  await workOn(work('degree' as never)).catch(() => {});
  await workOn(work('community'));
});

test('rejects betweenness that would take too long', async () => {
  const error = await doGraphWork(work('betweenness'), 0).catch((error) => error);
  assert.is(error.code, 'input');
  assert.match(
    error.message,
    /^computing the betweenness of ring would take about .* the limit is 0 s/,
  );
});

test('threads stop with the server', async () => {
  const stopping = new AbortController();
  const workOn = createGraphWorker(stopping.signal, { atOnce: 1, waiting: 1, small: 0 });
  const begun = [work('layout', 1, complete(200)), work('community')].map(workOn);
  const ended = Promise.allSettled(begun);
  stopping.abort(new Error('it stops'));
  for (const result of await ended) {
    assert.is(result.status === 'rejected' && result.reason.message, 'it stops');
  }
});

test.run();
