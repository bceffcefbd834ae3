import { readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parse } from 'yaml';
import { adjacencyText } from '../../adjacency-text.ts';
import { sourceHash } from '../../content-hash.ts';
import { graphFromObject, parseGraphResource, unlistedGraph } from './graph-resource.ts';
import { toGraphResource } from './to-graph-resource.ts';

const resource = (spec: object, metadata: object = {}, more: object = {}) => ({
  apiVersion: 'gossip.io/v1',
  kind: 'Graph',
  metadata: { name: 'g', ...metadata },
  spec: { adjacencyList: ['0 1,', '1,'], ...spec },
  ...more,
});

/** Returns line 10 plus the path's length, or undefined for missing fields. */
function read(value: unknown) {
  return parseGraphResource(value, 'g.yaml', (path) => {
    let at = value as Record<string, unknown> | undefined;
    for (const key of path) at = at?.[key] as typeof at;
    return at === undefined ? undefined : 10 + path.length;
  });
}

function refused(value: unknown): string {
  try {
    read(value);
  } catch (error) {
    assert.is((error as Error).name, 'GossipError');
    return (error as Error).message;
  }
  return 'nothing was thrown';
}

test('reads a resource with all fields', () => {
  const source = read(
    resource(
      {
        adjacencyList: ['7 30 2,', '30', '2 7, '],
        graphType: 'ring',
        valueList: '3,1,2',
        graphProperties: { density: '0.5', n: 3 },
      },
      { labels: { series: 's' }, namespace: 'x', annotations: { a: 'b' } },
    ),
  );
  const { graph, ...rest } = source;
  assert.is(adjacencyText(graph), '2 7,7 30,30');
  assert.equal(rest, {
    name: 'g',
    labels: { series: 's' },
    graphType: 'ring',
    valueList: '3,1,2',
    properties: { density: '0.5', n: 3 },
    adjacencyText: '7 30 2,30,2 7',
    file: 'g.yaml',
    read: { format: 'Graph resource', details: ['merged 1 repeated edge'] },
    warnings: [],
  });
});

test('reads a resource without optional fields', () => {
  const { labels, graphType, valueList, properties, warnings } = read(resource({}));
  assert.equal(
    [labels, graphType, valueList, properties, warnings],
    [{}, 'undefined', null, {}, []],
  );
});

test('rejects unknown fields and suggests the most similar name', () => {
  assert.match(
    refused(resource({ valuelist: '1' })),
    /^g\.yaml, line 12: spec\.valuelist: unknown field: did you mean valueList\?/,
  );
  assert.match(refused(resource({}, {}, { metdata: {} })), /line 11: metdata: .* mean metadata\?/);
  const { spec, ...rest } = resource({});
  const { adjacencyList, ...others } = spec;
  assert.match(
    refused({ ...rest, spec: { ...others, adjacenylist: adjacencyList } }),
    /adjacenylist: unknown field: did you mean adjacencyList\?/,
  );
});

test('rejects missing fields and wrong types with field and line', () => {
  assert.match(
    refused({ ...resource({}), spec: {} }),
    /line 11: spec: a graph must have exactly one of the fields "adjacencyList", "source" and "generate/,
  );
  assert.match(refused(resource({}, { name: 12 })), /line 12: metadata\.name: .*put 12 in quotes/);
  assert.match(
    refused(resource({ adjacencyList: ['0', 1] })),
    /adjacencyList\[1\]: .*put 1 in quotes/,
  );
  assert.match(refused(resource({ adjacencyList: '0 1' })), /spec\.adjacencyList: /);
  assert.match(refused(resource({}, {}, { apiVersion: 'v1' })), /apiVersion: .*gossip\.io\/v1/);
  assert.match(refused(null), /^g\.yaml, line 10: /);
  assert.match(refused([1]), /^g\.yaml, line 10: /);
  const many = Object.fromEntries(Array.from({ length: 1001 }, (_, i) => [`k${i}`, '']));
  assert.match(refused(resource({ graphProperties: many })), /graphProperties: more than 1000/);
});

test('rejects invalid folder and Kubernetes names with the reason', () => {
  assert.match(
    refused(resource({}, { name: 'a..b' })),
    /line 12: metadata\.name: "a\.\.b" contains "\.\."/,
  );
  assert.match(refused(resource({}, { name: '..' })), /".." contains "\.\."/);
  assert.match(refused(resource({}, { name: 'a/b' })), /"a\/b" contains "\/"/);
  assert.match(refused(resource({}, { name: 'A' })), /lowercase letters, digits/);
  assert.match(refused(resource({}, { name: 'x'.repeat(254) })), /at most 253/);
});

test('rejects invalid adjacency lines with their line', () => {
  const bad = (...adjacencyList: string[]) => refused(resource({ adjacencyList }));
  assert.is(
    bad('0 1,', '1 x2,'),
    'g.yaml, line 13: spec.adjacencyList[1] "1 x2,": "x2" is not a node id: use non-negative integers; each line is a node and its neighbors, such as "4 2 6,"',
  );
  for (const word of ['-1', '1.5', '01', '0,1', '9007199254740992', '1e3']) {
    assert.ok(bad('0 1', `1 ${word},`).includes(`"${word}" is not a node`), word);
  }
  assert.match(bad('0 1,', '1,', ','), /adjacencyList\[2\] ",": the line is empty/);
  assert.match(
    bad('0 1,', '1 4,'),
    /adjacencyList\[1\] "1 4,": neighbor 4 of node 1 has no line of its own: add a line that begins with this neighbor/,
  );
  assert.match(bad(), /line 12: spec\.adjacencyList: the graph g has no nodes/);
});

/** A resource whose graph is in a storage. */
function elsewhere(source: unknown, spec: object = {}) {
  return { ...resource({}), spec: { source, ...spec } };
}

test('describes a graph in a storage without reading it', () => {
  const value = elsewhere({ object: 'graphs/big.txt.gz', nodes: 2 }, { valueList: '3,1' });
  assert.equal(
    unlistedGraph(value, 'g.yaml', () => undefined),
    {
      name: 'g',
      labels: {},
      graphType: 'undefined',
      valueList: '3,1',
      properties: {},
      file: 'g.yaml',
      object: 'graphs/big.txt.gz',
      nodes: 2,
    },
  );
  assert.is(
    unlistedGraph(resource({}), 'g.yaml', () => undefined),
    null,
  );
  assert.match(refused(value), /line 12: spec\.source: .* only when it runs on a cluster/);
});

test('combines a resource with its object', () => {
  const object = { ...read(resource({})), name: 'big', file: '/somewhere/big.txt' };
  const described = (nodes: number) => {
    const value = elsewhere({ object: 'big.txt', nodes }, { graphType: 'ring' });
    return unlistedGraph(value, 'g.yaml', () => undefined)!;
  };
  assert.equal(graphFromObject(described(2), object), {
    ...object,
    name: 'g',
    graphType: 'ring',
    file: 'g.yaml',
  });
  assert.throws(
    () => graphFromObject(described(3), object),
    /g\.yaml: spec\.source\.nodes is 3, but big\.txt has a graph of 2 nodes/,
  );
});

test('generates the same graph as the one in its list', () => {
  const spec = { generate: { family: 'ring', nodeCount: 5, seed: 3 } };
  const source = parseGraphResource({ ...resource({}), spec }, 'g.yaml', () => undefined);
  assert.equal([source.name, source.graphType, source.graph.edgeCount], ['g', 'ring', 5]);
  assert.equal(source.properties, { nodeCount: 5 });
  assert.equal(source.origin?.seed, 3);
  const listed = parseGraphResource(toGraphResource(source), 'h.yaml', () => undefined);
  assert.is(sourceHash(listed), sourceHash(source));
  assert.is(unlistedGraph({ ...resource({}), spec }, 'g.yaml', () => undefined)?.nodes, 5);
});

test('rejects fields that a generated graph sets itself', () => {
  const generate = { family: 'ring', nodeCount: 3 };
  const origin = { family: 'ring', parameters: {}, seed: 1, connect: 'none', generator: 1 };
  const said = { graphType: 'x', graphProperties: { a: 1 }, origin };
  for (const [field, value] of Object.entries(said)) {
    const words = refused({ ...resource({}), spec: { generate, [field]: value } });
    assert.is(
      words,
      `g.yaml, line 12: spec.${field}: remove this field: it is set automatically for a generated graph`,
    );
  }
  const blocks = { family: 'stochastic-block', sizes: '2,1', probabilities: '1,1;1,1' };
  const communitiesOf = (spec: object) => read({ ...resource({}), spec }).communities;
  assert.is(communitiesOf({ generate: blocks }), '0,0,1');
  assert.is(communitiesOf({ generate: blocks, communities: '0,1,1' }), '0,1,1');
});

test('accepts the parameters of all families, even if their types differ', () => {
  const value = (generate: object) => ({ ...resource({}), spec: { generate } });
  const law = { nodeCount: 100, exponent: 2.5, averageDegree: 5, maximumDegree: 20.5 };
  assert.is(read(value({ family: 'chung-lu', ...law })).properties.maximumDegree, 20.5);
  assert.match(
    refused(value({ family: 'random-regular', nodeCount: 9, degree: 2.5 })),
    /spec\.generate\.degree: it must be an integer/,
  );
});

test('rejects impossible generated graphs with the field', () => {
  const generated = (generate: object) => refused({ ...resource({}), spec: { generate } });
  assert.match(
    generated({ family: 'rng' }),
    /spec\.generate\.family: it must be one of barabasi-albert/,
  );
  assert.match(generated({ family: 'ring' }), /spec\.generate\.nodeCount: this field is missing/);
  assert.match(generated({ family: 'ring', nodeCount: 2 }), /nodeCount: it must be at least 3/);
  assert.match(generated({ family: 'ring', nodeCount: 9, degree: 2 }), /degree: unknown field/);
  assert.match(generated({ family: 'ring', nodeCont: 9 }), /did you mean nodeCount\?/);
  assert.match(
    generated({ family: 'random-regular', nodeCount: 5, degree: 3 }),
    /line 12: spec\.generate: no graph of 5 nodes has degree 3/,
  );
  const blocks = { family: 'stochastic-block', sizes: '2,x', probabilities: '1' };
  assert.match(generated(blocks), /line 12: spec\.generate: sizes: size 2 is "x"/);
  const value = { ...resource({}), spec: { generate: blocks } };
  assert.throws(() => unlistedGraph(value, 'g.yaml', () => 7), /^.*line 7: spec\.generate: sizes/);
  const grid = { family: 'grid', rows: 1_000_000, columns: 1_000_000 };
  assert.match(generated(grid), /spec\.generate: 1000000000000 nodes are too many/);
});

test('rejects requests of untrusted callers that need too much memory or time', () => {
  const refuse = (bytes: number, generate: object, words: RegExp) =>
    assert.throws(
      () =>
        parseGraphResource({ ...resource({}), spec: { generate } }, 'g.yaml', () => undefined, {
          bytes,
        }),
      words,
    );
  refuse(
    2 ** 25,
    { family: 'complete', nodeCount: 60_000 },
    /spec\.generate: a graph of 60000 nodes and about 1799970000 edges is too large/,
  );
  const here = /too large to generate here/;
  // Each edge checks all nodes of a community.
  refuse(2 ** 22, { family: 'farz', nodeCount: 10_000, m: 1, communityCount: 1 }, here);
  // Neighbors of neighbors are joined, which may be all nodes.
  refuse(2 ** 17, { family: 'farz', nodeCount: 300, m: 1, communityCount: 1, b: 0.9 }, here);
  // Each shortcut checks all neighbors of its nodes.
  const dense = { nodeCount: 400, neighbors: 200, probability: 1 };
  for (const family of ['newman-watts', 'watts-strogatz'])
    refuse(2 ** 20, { family, ...dense }, here);
  // Each edge that is moved searches the neighbors of a node, or reorders them.
  refuse(2 ** 22, { family: 'random-regular', nodeCount: 1000, degree: 500 }, here);
  const communities = { communityCount: 5, modularity: 0.79 };
  refuse(2 ** 22, { family: 'random-modular', nodeCount: 1000, degree: 198, ...communities }, here);
});

test('accepts only object keys within the storage, with any extension or none', () => {
  const key = (object: unknown) => refused(elsewhere({ object, nodes: 1 }));
  for (const good of ['a.txt', 'a-b/C_d/e.f.graphml.gz', '0.csv', 'a', 'a.gz', 'out.karate']) {
    assert.match(key(good), /only when it runs on a cluster/, good);
  }
  const bad = ['../a.txt', 'a/../b.txt', '/a.txt', 'a//b.txt', './a.txt', 'a/.b.txt', 'a\\b.txt'];
  for (const object of [...bad, 'a.txt/', 'a.txt\n', 'ä.txt', '.txt', '']) {
    assert.match(key(object), /spec\.source\.object: the key must consist of/, object);
  }
  assert.match(key(`${'a'.repeat(509)}.txt`), /spec\.source\.object: /);
  assert.match(key(1), /spec\.source\.object: .*put 1 in quotes/);
  const nodes = (nodes?: unknown) => refused(elsewhere({ object: 'a.txt', nodes }));
  assert.match(nodes(), /spec\.source\.nodes: this field is missing/);
  for (const wrong of [0, 1.5, 1e9 + 1, '2']) assert.match(nodes(wrong), /spec\.source\.nodes: /);
  assert.match(
    refused(elsewhere({ object: 'a.txt', nodes: 1 }, { adjacencyList: ['0'] })),
    /spec: a graph must have exactly one of the fields "adjacencyList", "source" and "generate/,
  );
});

test('has the same karate club as networkx', () => {
  const path = new URL('../../../../examples/karate.yaml', import.meta.url);
  const { graph, labels, name } = read(parse(readFileSync(path, 'utf8')));
  assert.equal([name, labels], ['karate', { series: 'examples' }]);
  assert.equal([graph.nodeCount, graph.edgeCount, graph.numbers], [34, 78, null]);
  const degrees = [...graph.offsets.subarray(1)].map((end, node) => end - graph.offsets[node]);
  assert.equal(
    degrees,
    [
      16, 9, 10, 6, 3, 4, 4, 4, 5, 2, 3, 1, 2, 5, 2, 2, 2, 2, 2, 3, 2, 2, 2, 5, 3, 3, 2, 4, 3, 4, 4,
      6, 12, 17,
    ],
  );
});

test.run();
