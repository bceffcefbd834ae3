import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey } from '../../../../base/random/index.ts';
import { components } from '../../../components.ts';
import { checkSimple } from '../../check-simple.fixture.ts';
import { DISTRIBUTIONS } from '../../distribution.ts';
import { planted } from './planted.fixture.ts';
import randomModular from './random-modular.ts';

const PARAMETERS = {
  nodeCount: 600,
  degree: 8,
  communityCount: 10,
  modularity: 0.4,
  degreeDistribution: 'regular',
  communitySizeDistribution: 'regular',
} as const;

test('has the requested modularity within 0.01 for any distribution', () => {
  for (const degreeDistribution of DISTRIBUTIONS) {
    for (const communitySizeDistribution of DISTRIBUTIONS) {
      for (const modularity of [0, 0.4, 0.7]) {
        const change = { degreeDistribution, communitySizeDistribution, modularity };
        const made = randomModular.make({ ...PARAMETERS, ...change }, deriveKey([2]));
        checkSimple(made.graph);
        const { modularity: found, degrees, sizes } = planted(made);
        assert.ok(Math.abs(found - modularity) <= 0.01, `${JSON.stringify(change)}: ${found}`);
        assert.ok(Math.abs((2 * made.graph.edgeCount) / 600 - 8) < 0.05);
        assert.is(components(made.graph).count, 1);
        assert.is(sizes.length, 10);
        if (degreeDistribution === 'regular') assert.ok(degrees.every((degree) => degree === 8));
        if (communitySizeDistribution === 'regular') assert.ok(sizes.every((size) => size === 60));
      }
    }
  }
});

test('draws degrees independently of the modularity', () => {
  const degreesOf = (modularity: number) => {
    const change = { degreeDistribution: 'geometric', modularity } as const;
    return planted(randomModular.make({ ...PARAMETERS, ...change }, deriveKey([7]))).degrees;
  };
  assert.equal(degreesOf(0.7), degreesOf(0.1));
});

test('draws degrees from the requested distribution', () => {
  const shareOf = (degreeDistribution: 'poisson' | 'geometric', degree: number) => {
    const large = { ...PARAMETERS, nodeCount: 20_000, degreeDistribution };
    const { degrees } = planted(randomModular.make(large, deriveKey([1])));
    return degrees.filter((d) => d === degree).length / degrees.length;
  };
  // Poisson of mean 8 without 0: 8^8 e^-8 / 8! is 0.1396; geometric: (1 - 1/8)^7 / 8 is 0.0491.
  assert.ok(Math.abs(shareOf('poisson', 8) - 0.1396) < 0.002);
  assert.ok(Math.abs(shareOf('geometric', 8) - 0.0491) < 0.002);
});

test('rejects impossible parameters and suggests changes', () => {
  const wrong: [Partial<Parameters<typeof randomModular.make>[0]>, RegExp][] = [
    [{ degree: 7.5 }, /degree 7.5 at every node: "degree" must be an integer/],
    [{ nodeCount: 601, degree: 7 }, /nodeCount \* degree must be even/],
    [{ degree: 700 }, /at most 599 neighbors each: lower "degree"/],
    [
      { degree: 1.2, degreeDistribution: 'scale-free' },
      /cannot have the average 1.2: raise "degree"/,
    ],
    [{ modularity: 0.95 }, /the modularity can be at most 0.900: lower "modularity"/],
    [{ communityCount: 200, modularity: 0.8 }, /communities were too small for the degrees/],
    [{ communityCount: 1000 }, /lower communityCount to 600 or less/],
  ];
  for (const [change, words] of wrong)
    assert.throws(() => randomModular.make({ ...PARAMETERS, ...change }, deriveKey([1])), words);
});

test.run();
