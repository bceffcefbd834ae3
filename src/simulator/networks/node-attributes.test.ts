import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ring } from '../../graph/generators/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import type { SimulationSpec } from '../model/settings.ts';
import { resolveClockRates } from './node-attributes.ts';

const source = { graph: ring(4), name: 'ring', file: 'ring.yaml' } as GraphSource;
const spec = { clock: { rate: 'speed' } } as SimulationSpec;
const read = (...speed: number[]) =>
  resolveClockRates(source, spec, { speed: Float64Array.from(speed) });

test('an attribute sets the rates of clocks', () => {
  assert.equal(read(0, 0.5, 2, 3997.5), Float64Array.of(0, 0.5, 2, 3997.5));
});

test('rejects rates that are negative, all 0, or so large that a round would not end', () => {
  assert.throws(() => read(1, -1, 1, 1), /speed of node "1" of graph ring is -1/);
  assert.throws(() => read(0, 0, 0, 0), /\(attribute speed\) is 0 for all nodes/);
  assert.throws(
    () => read(1, 1e300, 1, 1),
    /add up to 1e\+300, but a round can have at most 4000 turns/,
  );
  assert.throws(() => read(1e308, 1e308, 1, 1), /add up to Infinity/);
});

test('speaks of periods in time', () => {
  const speed = Float64Array.of(1, 5000, 1, 1);
  assert.throws(
    () => resolveClockRates(source, { ...spec, period: '200ms' }, { speed }),
    /a period can have at most 4000 turns: use smaller rates and lower "period"/,
  );
});

test.run();
