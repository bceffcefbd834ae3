import { createServer } from 'node:net';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createMetrics, createQueueTimeTracker, serveMetrics } from './metrics.ts';

const FIGURES = {
  leader: () => ({
    queueDepth: 3,
    simulations: { Running: 2, Queued: 1 },
    namespaces: {},
    oldestQueued: 7,
    podFailures: { worker: 2 },
  }),
  requests: [
    { verb: 'patch', kind: 'Simulation/status', status: 200, count: 5 },
    { verb: 'get', kind: 'Job', status: 0, count: 1 },
  ],
};

test('reads the figures at the time of the scrape', async () => {
  let depth = 1;
  let states: Record<string, number> = { Running: 2 };
  const requests = [{ verb: 'get', kind: 'Job', status: 200, count: 1 }];
  const metrics = createMetrics({
    leader: () => ({
      queueDepth: depth,
      simulations: states,
      namespaces: { played: 2, refused: 1 },
      oldestQueued: depth * 60,
      podFailures: { worker: depth },
    }),
    requests,
  });
  await metrics.text();
  depth = 4;
  states = { Complete: 1 };
  requests[0].count = 7;
  const text = await metrics.text();
  const lines = text.split('\n');
  for (const line of [
    'gossip_operator_queue_depth 4',
    'gossip_operator_leader 1',
    'gossip_simulations{state="Complete"} 1',
    'gossip_operator_namespaces{state="refused"} 1',
    'gossip_queued_seconds 240',
    'gossip_pod_failures_total{component="worker"} 4',
    'gossip_operator_api_requests_total{verb="get",kind="Job",status="200"} 7',
    'gossip_operator_reconciliations_total{result="failed"} 0',
  ])
    assert.ok(lines.includes(line), `${line}\n${text}`);
  assert.not.match(text, /state="Running"/);
  assert.match(text, /^process_resident_memory_bytes \d/m);
});

test('an operator on standby reports no Simulations', async () => {
  const text = await createMetrics({ leader: () => null, requests: [] }).text();
  assert.match(text, /^gossip_operator_leader 0$/m);
  assert.match(text, /^gossip_queued_seconds 0$/m);
  assert.not.match(text, /^gossip_simulations\{/m);
});

test('counts and times reconciliations', async () => {
  const metrics = createMetrics(FIGURES);
  metrics.reconciled('done', 0.02);
  metrics.reconciled('done', 40);
  metrics.reconciled('failed', 0.2);
  const lines = (await metrics.text()).split('\n');
  for (const line of [
    'gossip_operator_reconciliations_total{result="done"} 2',
    'gossip_operator_reconciliations_total{result="failed"} 1',
    'gossip_operator_reconciliation_seconds_bucket{le="0.025"} 1',
    'gossip_operator_reconciliation_seconds_bucket{le="0.25"} 2',
    'gossip_operator_reconciliation_seconds_count 3',
  ])
    assert.ok(lines.includes(line), line);
});

test('serves /metrics, /healthz and /readyz', async () => {
  let missing: string | null = 'the watch of jobs has not begun';
  const ready = () => missing;
  const server = await serveMetrics({ port: 0, metrics: createMetrics(FIGURES), ready });
  const requested = async (path: string, method = 'GET') => {
    const response = await fetch(`http://127.0.0.1:${server.port}${path}`, { method });
    return [response.status, await response.text()] as const;
  };
  try {
    const [status, text] = await requested('/metrics?x=y');
    assert.is(status, 200);
    assert.match(text, /^gossip_simulations\{state="Running"\} 2$/m);
    assert.equal(await requested('/healthz'), [200, 'ok\n']);
    assert.equal(await requested('/readyz'), [503, 'the watch of jobs has not begun\n']);
    missing = null;
    assert.equal(await requested('/readyz'), [200, 'ok\n']);
    assert.is((await requested('/constructor'))[0], 404);
    assert.is((await requested('/healthz', 'POST'))[0], 405);
    assert.equal(await requested('/healthz', 'HEAD'), [200, '']);
  } finally {
    await server.close();
  }
});

test('reports a port that is in use', async () => {
  const other = createServer();
  await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve));
  const { port } = other.address() as { port: number };
  const options = { port, host: '127.0.0.1', metrics: createMetrics(FIGURES), ready: () => null };
  const error = await serveMetrics(options).catch((error) => error);
  assert.match(
    error.message,
    /cannot listen on 127\.0\.0\.1, port \d+: the port is in use; .*\("port"\)/,
  );
  await new Promise((resolve) => other.close(resolve));
});

test.run();

test('counts only Simulations that are still queued', () => {
  let now = 5000;
  const longest = createQueueTimeTracker(() => now);
  const all = (...states: string[]) =>
    states.map((state, index) => ({ uid: `${index}`, status: { state } }));
  assert.is(longest([]), 0);
  assert.is(longest(all('Queued', 'Running')), 0);
  now += 2000;
  assert.is(longest(all('Queued', 'Queued')), 2);
  now += 1000;
  assert.is(longest(all('Running', 'Queued')), 1);
  assert.is(longest(all('Suspended', 'Suspended')), 0);
  now += 9000;
  assert.is(longest(all('Queued', 'Suspended')), 0, 'it was suspended in between');
});

test.run();
