import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { withCollector } from './collector.fixture.ts';
import { openTracing } from './tracing.ts';

const UID = '0f8fad5b-d9cb-469f-a165-70867728950e';
const TRACE = UID.replaceAll('-', '');

test('several processes record spans in one trace per Simulation', async () => {
  const spans = await withCollector(async () => {
    const runner = await openTracing('gossip-runner', assert.unreachable);
    runner!.record({ uid: UID, name: 'playing', begin: 2000, end: 3000 });
    await runner!.close();
    const operator = await openTracing('gossip-operator', assert.unreachable);
    const whole = { uid: UID, name: 'Simulation', begin: 1000, end: 4000, isWhole: true };
    operator!.record({ ...whole, error: 'no room' });
    await operator!.close();
  });
  assert.equal(
    spans.map(({ service, name, traceId }) => [service, name, traceId]),
    [
      ['gossip-runner', 'playing', TRACE],
      ['gossip-operator', 'Simulation', TRACE],
    ],
  );
  const [part, whole] = spans;
  assert.is(part.parentSpanId, whole.spanId);
  assert.not(whole.parentSpanId);
  assert.equal([part.startTimeUnixNano, part.endTimeUnixNano], ['2000000000', '3000000000']);
  assert.equal([part.status.code ?? 0, whole.status], [0, { code: 2, message: 'no room' }]);
});

test('returns null without an endpoint, and refuses an invalid one', async () => {
  assert.is(await openTracing('gossip-runner', assert.unreachable), null);
  for (const endpoint of ['collector', 'collector:4317', 'grpc://collector:4317']) {
    process.env.OTEL_EXPORTER_OTLP_ENDPOINT = endpoint;
    const error = await openTracing('gossip-runner', assert.unreachable).catch((error) => error);
    assert.match(error.message, /^OTEL_EXPORTER_OTLP_ENDPOINT must be a URL/, endpoint);
  }
  delete process.env.OTEL_EXPORTER_OTLP_ENDPOINT;
});

test('reports an unreachable collector once, and does not fail', async () => {
  process.env.OTEL_EXPORTER_OTLP_ENDPOINT = 'http://127.0.0.1:9';
  const said: string[] = [];
  const tracing = await openTracing('gossip-runner', (text) => said.push(text));
  delete process.env.OTEL_EXPORTER_OTLP_ENDPOINT;
  tracing!.record({ uid: UID, name: 'playing', begin: 2000, end: 3000 });
  await tracing!.close();
  assert.is(said.length, 1, said.join('\n'));
  assert.match(said[0], /^cannot send traces: /);
});

test.run();
