import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseRawSimulation } from './simulation.ts';

const spec = { graphSelector: { matchLabels: { series: 's' } } };
const metadata = {
  name: 'a',
  namespace: 'n',
  uid: 'u',
  generation: 2,
  creationTimestamp: '2026-11-23T06:00:00Z',
};

test('reads a Simulation of the published system from the API server', () => {
  const annotations = { 'gossip.io/play': 'true' };
  const seen = parseRawSimulation({ metadata: { ...metadata, annotations }, spec });
  assert.equal(
    [seen.name, seen.namespace, seen.uid, seen.generation, seen.deleting, seen.mayRun],
    ['a', 'n', 'u', 2, false, true],
  );
  assert.is(typeof seen.requested === 'object' && seen.requested.spec.algorithm, 'default');
  assert.equal(seen.status, {});
});

test('explains why a spec is invalid', () => {
  const { requested } = parseRawSimulation({ metadata, spec: { ...spec, repetitons: 3 } });
  assert.match(String(requested), /spec\.repetitons: unknown field: did you mean repetitions/);
});

test('keeps the valid fields of an edited status', () => {
  const status = { seed: 5, state: 'Dancing', graphs: { done: 1, total: 'x' }, extra: 1 };
  assert.equal(parseRawSimulation({ metadata, spec, status }).status, { seed: 5 });
  assert.equal(parseRawSimulation({ metadata, spec, status: 'x' }).status, {});
});

test('reads the names of table files from an annotation, and ignores a broken one', () => {
  const read = (text) =>
    parseRawSimulation({ metadata: { annotations: { 'gossip.io/table-files': text } } }).tableFiles;
  assert.equal(read('{"latency":"wan.csv"}'), { latency: 'wan.csv' });
  for (const text of [undefined, '{', '{"latency":1}']) assert.is(read(text), undefined);
});

test.run();
