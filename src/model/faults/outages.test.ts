import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { drawDuration } from './outages.ts';
import type { Duration } from './settings.ts';

/** Asserts that the closed form of a cumulative distribution function maps each duration back to its uniform draw. */
function assertDistribution(duration: Duration, cdf: (x: number) => number): void {
  for (const uniform of [0, 0.01, 0.25, 0.5, 0.9, 0.999]) {
    const probability = cdf(drawDuration(duration, uniform));
    assert.ok(Math.abs(probability - uniform) < 1e-9, `expected ${uniform}, got ${probability}`);
  }
}

test('exponential durations have the distribution 1 - exp(-x / mean)', () => {
  assertDistribution({ kind: 'exponential', mean: 7 }, (x) => 1 - Math.exp(-x / 7));
});

test('Weibull durations have the distribution 1 - exp(-(x / scale) ^ shape)', () => {
  for (const shape of [0.5, 3]) {
    assertDistribution(
      { kind: 'weibull', scale: 7, shape },
      (x) => 1 - Math.exp(-((x / 7) ** shape)),
    );
  }
});

test('Pareto durations have the distribution 1 - (minimum / x) ^ shape', () => {
  assertDistribution({ kind: 'pareto', minimum: 7, shape: 3 }, (x) => 1 - (7 / x) ** 3);
});

test.run();
