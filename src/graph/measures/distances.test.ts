import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type FamilyParameters, generate } from '../generators/index.ts';
import type { Graph } from '../graph.ts';
import { diameter, distancesFrom } from './distances.ts';
import { allNodes } from './pivots.ts';

function graphOf(family: string, parameters: FamilyParameters, seed = 1): Graph {
  return generate({ family, parameters, seed, connect: 'edges' }).graph;
}

test('computes distances in a path and from an isolated node', () => {
  const path = graphOf('path', { nodeCount: 5 });
  const { reached, sums, eccentricities } = distancesFrom(path, allNodes(5));
  assert.equal([...reached], [4, 4, 4, 4, 4]);
  assert.equal([...sums], [10, 7, 6, 7, 10]);
  assert.equal([...eccentricities], [4, 3, 2, 3, 4]);
  const alone = distancesFrom(graphOf('complete', { nodeCount: 1 }), Uint32Array.of(0));
  assert.equal([alone.reached[0], alone.sums[0], alone.eccentricities[0]], [0, 0, 0]);
});

test('finds the diameter, and bounds it before it is known', () => {
  for (let seed = 0; seed < 30; seed++) {
    const graph = graphOf('erdos-renyi', { nodeCount: 60, numEdges: 60 + 2 * seed }, seed);
    const largest = Math.max(...distancesFrom(graph, allNodes(60)).eccentricities);
    assert.equal(diameter(graph, 60), { low: largest, high: largest });
    for (let most = 0; most < 5; most++) {
      const { low, high } = diameter(graph, most);
      assert.ok(low <= largest && largest <= high, `${low}..${high}`);
    }
  }
  assert.equal(diameter(graphOf('grid', { rows: 20, columns: 30 }), 9), { low: 48, high: 48 });
  assert.equal(diameter(graphOf('complete', { nodeCount: 1 }), 9), { low: 0, high: 0 });
});

test.run();
