import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey } from '../../../../base/random/index.ts';
import { checkSimple } from '../../check-simple.fixture.ts';
import stochasticBlock from './stochastic-block.ts';

const make = (sizes: string, probabilities: string, seed = 3) =>
  stochasticBlock.make({ sizes, probabilities }, deriveKey([seed]));

test('draws binomial numbers of edges for each pair of communities, level 0.001', () => {
  const sizes = [100, 1, 400];
  const probabilities = [
    [0.2, 1, 0.01],
    [1, 0, 0.5],
    [0.01, 0.5, 0.0005],
  ];
  const { graph, communities } = make('100, 1, 400', probabilities.join(';'));
  checkSimple(graph);
  const found = sizes.map(() => sizes.map(() => 0));
  for (let node = 0; node < graph.nodeCount; node++) {
    for (let edge = graph.offsets[node]; edge < graph.offsets[node + 1]; edge++)
      found[communities![node]][communities![graph.neighbors[edge]]]++;
  }
  for (let i = 0; i < 3; i++) {
    for (let j = 0; j <= i; j++) {
      const pairs = i === j ? (sizes[i] * (sizes[i] - 1)) / 2 : sizes[i] * sizes[j];
      const edges = i === j ? found[i][i] / 2 : found[i][j];
      const p = probabilities[i][j];
      const deviation = Math.sqrt(pairs * p * (1 - p));
      assert.ok(Math.abs(edges - pairs * p) <= 3.29 * deviation, `${i}, ${j}: ${edges}`);
    }
  }
});

test('draws every pair with the same probability: chi-square over 3000 graphs, level 0.001', () => {
  const counts = new Array(25).fill(0);
  for (let seed = 0; seed < 3000; seed++) {
    const { graph } = make('3,2', '0.3,0.3;0.3,0.3', seed);
    for (let node = 0; node < 5; node++) {
      for (let edge = graph.offsets[node]; edge < graph.offsets[node + 1]; edge++)
        if (graph.neighbors[edge] < node) counts[5 * node + graph.neighbors[edge]]++;
    }
  }
  const pairs = counts.filter((_, i) => i % 5 < Math.floor(i / 5));
  const chiSquare = pairs.reduce((sum, n) => sum + (n - 900) ** 2 / (900 * 0.7), 0);
  assert.is(pairs.length, 10);
  assert.ok(chiSquare < 29.59, `${chiSquare}, 10 degrees of freedom`);
});

test('makes graphs with all or no edges', () => {
  assert.is(make('3,4', '1,1;1,1').graph.edgeCount, 21);
  assert.is(make('3,4', '0,0;0,0').graph.edgeCount, 0);
  assert.is(make('3,4', '1e-300,0;0,1e-17').graph.edgeCount, 0);
});

test('rejects invalid lists', () => {
  const wrong: [sizes: string, probabilities: string, words: RegExp][] = [
    ['3,x', '1', /sizes: size 2 is "x"; use positive integers/],
    ['3,,4', '1', /size 2 is ""/],
    ['0', '1', /size 1 is "0"/],
    ['3,4', '1', /must have 2 rows \(one per community, separated by ";"\), not 1/],
    ['3,4', '1,1;1', /row 2 has 1 value, but must have 2, one per community/],
    ['3,4', '1,1;1,1.5', /row 2, column 2 is "1.5"; use a number from 0 to 1/],
    ['3,4', '1,0.1;0.2,1', /row 2, column 1 is 0.2, but row 1, column 2 is 0.1/],
    ['90000,90000', '1,1;1,1', /edges are too many/],
  ];
  for (const [sizes, probabilities, words] of wrong)
    assert.throws(() => make(sizes, probabilities), words);
});

test.run();
