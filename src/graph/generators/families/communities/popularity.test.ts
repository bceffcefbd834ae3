import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey } from '../../../../base/random/index.ts';
import { components } from '../../../components.ts';
import { checkSimple } from '../../check-simple.fixture.ts';
import fixed from './fixed-popularity.ts';
import { planted } from './planted.fixture.ts';
import simple from './simple-popularity.ts';

const SIMPLE = {
  nodeCount: 1003,
  communityCount: 4,
  probabilityIntraCommunityEdge: 0.05,
  probabilityInterCommunityEdge: 0.002,
  equalSizedCommunities: true,
};

const FIXED = {
  nodeCount: 103,
  communityCount: 4,
  numIntraCommunityEdges: 300,
  numInterCommunityEdges: 20,
};

test('simple-popularity: has the requested sizes and binomial numbers of edges, level 0.001', () => {
  for (const equalSizedCommunities of [true, false]) {
    const made = simple.make({ ...SIMPLE, equalSizedCommunities }, deriveKey([5]));
    checkSimple(made.graph);
    const { sizes, edgesInside } = planted(made);
    assert.is(sizes.length, 4);
    if (equalSizedCommunities) assert.equal(sizes, [253, 250, 250, 250]);
    else assert.ok(new Set(sizes).size > 1 && sizes.every((size) => size > 0));

    const inside = sizes.reduce((sum, size) => sum + (size * (size - 1)) / 2, 0);
    const foundInside = edgesInside.reduce((sum, edges) => sum + edges, 0);
    near(foundInside, inside, 0.05);
    near(made.graph.edgeCount - foundInside, (1003 * 1002) / 2 - inside, 0.002);
  }
});

test("simple-popularity: estimates an upper bound of a graph's size", () => {
  for (const [communityCount, inside, between, equalSizedCommunities] of [
    [100, 0.5, 0, true],
    [101, 0.5, 0, true],
    [199, 1, 0, true],
    [2, 0, 0.5, false],
    [2, 0.5, 0, false],
  ] as const) {
    const parameters = {
      nodeCount: 200,
      communityCount,
      equalSizedCommunities,
      probabilityIntraCommunityEdge: inside,
      probabilityInterCommunityEdge: between,
    };
    const { edgeCount } = simple.make(parameters, deriveKey([1])).graph;
    const { edges } = simple.sizeOf(parameters);
    assert.ok(edgeCount <= edges + 5 * Math.sqrt(edges), `${edgeCount} edges, not ${edges}`);
  }
});

test('fixed-popularity: connects each community and gives it its share of the edges', () => {
  for (const [numIntraCommunityEdges, numInterCommunityEdges] of [
    [900, 30],
    [99, 3],
    [103 * 12, 3000],
  ]) {
    const parameters = { ...FIXED, numIntraCommunityEdges, numInterCommunityEdges };
    const { graph, communities } = fixed.make(parameters, deriveKey([5]));
    checkSimple(graph);
    const { sizes, edgesInside } = planted({ graph, communities });
    assert.equal(sizes, [28, 25, 25, 25]);
    const shares = sizes.map((size) =>
      Math.max(size - 1, Math.ceil((size * numIntraCommunityEdges) / 103)),
    );
    assert.equal(edgesInside, shares);
    const inside = edgesInside.reduce((sum, edges) => sum + edges, 0);
    assert.is(graph.edgeCount - inside, numInterCommunityEdges);

    const parts = fixed.make({ ...parameters, numInterCommunityEdges: 3 }, deriveKey([5]));
    assert.ok(components(parts.graph).count <= 4);
  }
});

test('fixed-popularity: fills small communities up to their limit', () => {
  const parameters = { nodeCount: 11, communityCount: 4, numIntraCommunityEdges: 7 };
  const made = fixed.make({ ...parameters, numInterCommunityEdges: 42 }, deriveKey([1]));
  assert.equal(planted(made).edgesInside, [4, 1, 1, 1]);
  assert.is(made.graph.edgeCount, 49);
});

test('fixed-popularity: rejects parameters for which hardly any draw finds a place', () => {
  // The first community has 200 nodes, and the others have one each.
  const parameters = { nodeCount: 399, communityCount: 200, numIntraCommunityEdges: 199 };
  assert.throws(
    () => fixed.make({ ...parameters, numInterCommunityEdges: 59_501 }, deriveKey([1])),
    /\d+ of the numInterCommunityEdges could not be placed: lower numInterCommunityEdges/,
  );
});

test('uses the names of the published system', () => {
  assert.is(fixed.nameOf!(FIXED), 'fixed-n103-c4-n1-300-n2-20');
  assert.is(simple.nameOf!(SIMPLE), 'simple-n1003-c4-eq-p1-0.05-p2-0.002');
  assert.is(
    simple.nameOf!({
      ...SIMPLE,
      equalSizedCommunities: false,
      probabilityIntraCommunityEdge: 1,
      probabilityInterCommunityEdge: 0.123456,
    }),
    'simple-n1003-c4-not-p1-1.0-p2-0.1235',
  );
});

test('rejects impossible parameters', () => {
  const wrong: [Partial<typeof FIXED>, RegExp][] = [
    [{ numIntraCommunityEdges: 98 }, /numIntraCommunityEdges is 98, but .* allow 99 to 1236/],
    [{ numIntraCommunityEdges: 1237 }, /allow 99 to 1236/],
    [{ numInterCommunityEdges: 2 }, /numInterCommunityEdges is 2, but .* allow 3 to 3975/],
    [{ communityCount: 104 }, /lower communityCount to 103 or less/],
  ];
  for (const [change, words] of wrong)
    assert.throws(() => fixed.make({ ...FIXED, ...change }, deriveKey([1])), words);

  assert.throws(
    () => simple.make({ ...SIMPLE, communityCount: 2000 }, deriveKey([1])),
    /lower communityCount to 1003 or less/,
  );
});

function near(found: number, pairs: number, probability: number): void {
  const deviation = Math.sqrt(pairs * probability * (1 - probability));
  assert.ok(Math.abs(found - pairs * probability) < 3.29 * deviation, `${found} of ${pairs}`);
}

test.run();
