import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { findOutbreaks } from './outbreaks.ts';

const runsOf = (sizes) =>
  sizes.map((size) => ({
    converged: true,
    final_size: size,
    peak: size / 2,
    num_rounds: 2 * size,
  }));
/** Returns evenly spaced quantiles of a distribution. */
const sample = (length, quantile) =>
  Array.from({ length }, (_, index) => Math.ceil(quantile((index + 0.5) / length)));

test('a few runs with a wide gap form two groups', () => {
  assert.equal(findOutbreaks(runsOf([1000, 1, 3, 1100, 2])), {
    threshold: 1000,
    small: { runs: 3, finalSize: 2, peak: 1, rounds: 4 },
    large: { runs: 2, finalSize: 1050, peak: 525, rounds: 2100 },
  });
});

test('many runs form two groups although a few lie between them', () => {
  const sizes = [
    ...sample(90, (p) => 4 * p),
    ...sample(10, (p) => 80 * p),
    ...sample(100, (p) => 70 + 20 * p),
  ];
  const { small, large } = findOutbreaks(runsOf(sizes));
  assert.equal([small.runs, large.runs], [95, 105]);
});

test('a single hill, a long tail, outliers and small integers form one group', () => {
  const cases = {
    alike: [7, 7, 7, 7],
    even: sample(1000, (p) => 100 * p),
    geometric: sample(1000, (p) => -20 * Math.log(p)),
    critical: sample(1000, (p) => 1 / (p + 0.03) ** 2),
    outliers: sample(100, (p) => (p < 0.04 ? 1 : 500)),
    integers: sample(1000, (p) => 2 * p),
  };
  for (const [name, sizes] of Object.entries(cases))
    assert.is(findOutbreaks(runsOf(sizes)), null, name);
});

test('an unfinished run has no final size to group', () => {
  const [first, ...others] = runsOf([1, 1, 1, 900, 900]);
  assert.is(findOutbreaks([{ ...first, converged: false }, ...others]), null);
});

test.run();
