import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { graphFromEdges } from '../csr.ts';
import { complete } from '../generators/families/complete.ts';
import { ring } from '../generators/families/ring.ts';
import { star } from '../generators/families/star.ts';
import { assortativity, coreNumbers, neighborDegrees, richClub } from './degrees.ts';
import { powerLaw } from './power-law.ts';

/** Creates stars whose centers have these degrees. All other nodes have degree 1. */
function stars(...leaves: number[]) {
  const sources: number[] = [];
  const targets: number[] = [];
  let next = 0;
  for (const count of leaves) {
    const center = next++;
    for (let leaf = 0; leaf < count; leaf++) {
      sources.push(center);
      targets.push(next++);
    }
  }
  return graphFromEdges(next, Uint32Array.from(sources), Uint32Array.from(targets));
}

/** 0-1-2-3 */
const path = graphFromEdges(4, Uint32Array.of(0, 1, 2), Uint32Array.of(1, 2, 3));

test('computes assortativity', () => {
  assert.is(assortativity(star(6)), -1);
  // Ends (1, 2), (2, 2), (2, 1) and back: covariance -1/9, variance 2/9.
  assert.ok(Math.abs(assortativity(path) + 0.5) < 1e-12);
  assert.ok(Number.isNaN(assortativity(ring(5))));
});

test('computes average degrees of neighbors', () => {
  assert.equal([...neighborDegrees(path)], [2, 1.5, 1.5, 2]);
  assert.equal([...neighborDegrees(graphFromEdges(2, Uint32Array.of(), Uint32Array.of()))], [0, 0]);
});

test('computes rich-club densities for nodes with more than k neighbors', () => {
  assert.equal([...richClub(path)], [0.5, 1]);
  assert.equal([...richClub(complete(4))], [1, 1, 1]);
  assert.equal([...richClub(star(5))], [0.4]);
});

test('finds the core numbers of a clique with a tail and of a wheel', () => {
  const clique = graphFromEdges(
    6,
    Uint32Array.of(0, 0, 0, 1, 1, 2, 3, 4),
    Uint32Array.of(1, 2, 3, 2, 3, 3, 4, 5),
  );
  assert.equal([...coreNumbers(clique)], [3, 3, 3, 3, 1, 1]);
  const wheel = graphFromEdges(
    6,
    Uint32Array.of(0, 0, 0, 0, 0, 1, 2, 3, 4, 5),
    Uint32Array.of(1, 2, 3, 4, 5, 2, 3, 4, 5, 1),
  );
  assert.equal([...coreNumbers(wheel)], [3, 3, 3, 3, 3, 3]);
  assert.equal([...coreNumbers(star(4))], [1, 1, 1, 1]);
});

test('fits a power law as by hand and as the package powerlaw 1.5', () => {
  assert.is(powerLaw(ring(5)), null);
  // From degree 1, the exponent 1 + 9 / (ln 3 + ln 4) has a distance of 0.20; from 3, it would be 0.36.
  for (const [leaves, exponent, from] of [
    [[3, 4], 4.621866439436602, 1],
    [[2, 2, 2, 2, 2, 3, 3, 3, 4, 4, 6, 9, 14], 5.269220017026926, 1],
    [[5, 5, 5, 5, 5, 5, 6, 7, 8, 9, 12, 20], 4.126345642638517, 5],
  ] as const) {
    const fit = powerLaw(stars(...leaves))!;
    assert.ok(Math.abs(fit.exponent - exponent) < 1e-12, `${fit.exponent}`);
    assert.is(fit.from, from);
  }
});

test.run();
