import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { SimulationSpan } from '../../../server/telemetry/opentelemetry.ts';
import type { ParsedSimulation } from '../simulation.ts';
import { traceStates } from './trace-states.ts';

const CREATED = '2026-01-02T03:04:05.000Z';
const BEGIN = Date.parse(CREATED);

const seen = (status: object) =>
  ({ uid: 'u', name: 'a', namespace: 'n', created: CREATED, status }) as ParsedSimulation;

/** Returns the spans of a Simulation that changes its state every second, as [name, begin, end] since its creation. */
function spansOf(...statuses: object[]) {
  const spans: SimulationSpan[] = [];
  let now = BEGIN;
  const tracing = {
    record: (span: SimulationSpan) => void spans.push(span),
    close: async () => {},
  };
  const trace = traceStates(tracing, () => now);
  for (let next = 1; next < statuses.length; next++) {
    now += 1000;
    trace.changed(seen(statuses[next - 1]), seen(statuses[next]));
  }
  return {
    times: spans.map(({ name, begin, end }) => [name, begin - BEGIN, end - BEGIN]),
    last: spans.at(-1)!,
  };
}

test('records one span per state, and one for the whole Simulation at its end', () => {
  const states = [undefined, 'Queued', 'Starting', 'Running', 'Complete'];
  const { times, last } = spansOf(...states.map((state) => ({ state })));
  assert.equal(times, [
    ['accepting', 0, 1000],
    ['queued', 1000, 2000],
    ['starting pods', 2000, 3000],
    ['running', 3000, 4000],
    ['Simulation', 0, 4000],
  ]);
  assert.equal([last.isWhole, last.error], [true, undefined]);
});

test('a new leader reads the start of a state from the status, and a failure becomes an error', () => {
  const lastTransitionTime = new Date(BEGIN + 400).toISOString();
  const running = { state: 'Running', conditions: [{ type: 'Running', lastTransitionTime }] };
  const { times, last } = spansOf(running, { state: 'Failed', progress: 'no room' });
  assert.equal(times, [
    ['running', 400, 1000],
    ['Simulation', 0, 1000],
  ]);
  assert.is(last.error, 'no room');
});

test.run();
