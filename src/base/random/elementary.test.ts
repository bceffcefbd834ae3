import * as fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { exp, log, pow } from './elementary.ts';

const positive = fc.double({ min: Number.MIN_VALUE, max: Number.MAX_VALUE, noNaN: true });

function near(actual: number, expected: number, what: string): void {
  const error = Math.abs(actual - expected);
  assert.ok(
    error <= 4e-15 * Math.abs(expected) || error < 1e-320,
    `${what}: ${actual}, ${expected}`,
  );
}

test('computes logarithms close to those of Math', () => {
  fc.assert(
    fc.property(positive, (x) => near(log(x), Math.log(x), `log ${x}`)),
    { seed: 1, numRuns: 3000 },
  );
  for (const x of [1, 2, 0.5, 1 - 2 ** -53, 1 + 2 ** -52, 2 ** -1074])
    near(log(x), Math.log(x), `log ${x}`);
  assert.equal([log(0), log(Infinity), log(-1)], [-Infinity, Infinity, Number.NaN]);
});

test('computes exponentials and powers close to those of Math', () => {
  fc.assert(
    fc.property(fc.double({ min: -700, max: 709, noNaN: true }), (x) =>
      near(exp(x), Math.exp(x), `exp ${x}`),
    ),
    { seed: 2, numRuns: 3000 },
  );
  assert.equal([exp(0), exp(-800), exp(800)], [1, 0, Infinity]);
  near(pow(2, 0.5), Math.SQRT2, 'the root of 2');
  near(pow(10, -2.5), 10 ** -2.5, '10^-2.5');
  assert.is(pow(7, 0), 1);
});

test('returns the same bits on every engine', () => {
  const words = new BigUint64Array(
    Float64Array.of(log(0.3), log(1e-300), exp(1), exp(-3.7)).buffer,
  );
  assert.equal(
    [...words].map((word) => word.toString(16)),
    ['bff34378fcbda721', 'c085963447f87fb5', '4005bf0a8b14576a', '3f99511fc6871044'],
  );
});

test.run();
