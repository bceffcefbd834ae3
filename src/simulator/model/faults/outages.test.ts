import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey } from '../../../base/random/index.ts';
import { createOutage, drawDuration, select } from './outages.ts';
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

test('a random selection has the requested number of distinct nodes, or all nodes', () => {
  const countSelected = (count: number) =>
    new Set(select({ kind: 'random', count }, 10, deriveKey([1]))).size;
  assert.equal([1, 9, 10, 11].map(countSelected), [1, 9, 10, 10]);
});

test('advance reports only the rounds in which a node goes down or comes back', () => {
  const fixed = (rounds: number) => ({ kind: 'fixed', rounds }) as const;
  const nodes = { kind: 'nodes', nodes: [0] } as const;
  const outage = createOutage(
    { nodes, first: fixed(0), down: fixed(3), up: fixed(2), forgets: false },
    1,
  );
  outage.begin(deriveKey([1]));
  const changes = [1, 2, 3, 4, 5, 6, 7].filter((round) => outage.advance(round));
  assert.equal(changes, [1, 4, 6]);
});

test.run();
