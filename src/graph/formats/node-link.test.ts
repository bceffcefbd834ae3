import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { adjacencyText } from '../adjacency-text.ts';
import { parseNodeLink, readJson } from './node-link.ts';
import { messageOf, readWith } from './temporary-file.fixture.ts';

const read = (content: unknown) =>
  readWith(readJson, 'g.json', typeof content === 'string' ? content : JSON.stringify(content));
const refused = (content: unknown) => messageOf(read(content));

test("reads networkx's JSON with links or edges", async () => {
  const nodes = [{ id: 5, club: 'A' }, { id: 1 }, { id: 3 }];
  const links = [
    { source: 5, target: 1, key: 0, weight: 2 },
    { source: 1, target: 5, key: 1 },
  ];
  for (const graph of [{ links }, { edges: links }]) {
    const source = await read({ directed: false, multigraph: true, graph: {}, nodes, ...graph });
    assert.is(adjacencyText(source.graph), '1 5,3,5');
    assert.match(
      source.warnings[0],
      /ignored weights and attributes: edge key \(2\), edge weight \(1\)\.$/,
    );
    assert.match(source.warnings[2], /1 duplicate edge/);
  }
});

test('warns about other lists', async () => {
  const { warnings } = await read({ nodes: [{ id: 0 }], links: [], groups: [], hyperedges: [[0]] });
  assert.match(warnings[0], /ignored weights and attributes: hyperedges \(1\)\.$/);
});

test('keeps ids as written', async () => {
  const ids = [
    '"007"',
    '"1e3"',
    '"null"',
    '""',
    '"__proto__"',
    '9007199254740993',
    '-1',
    '1.50',
    '[0, 1]',
  ];
  const nodes = ids.map((id) => `{"id": ${id}}`).join(',');
  const links = ids.map((id) => `{"source": "007", "target": ${id}}`).join(',');
  const { graph } = await read(`{"nodes": [${nodes}], "links": [${links}]}`);
  assert.equal(graph.labels, [
    '007',
    '1e3',
    'null',
    '',
    '__proto__',
    '9007199254740993',
    '-1',
    '1.50',
    '(0, 1)',
  ]);
  assert.is(graph.edgeCount, ids.length - 1);
});

test('reads numbers in links as positions if ids are texts, as in d3', async () => {
  const links = [{ source: 2, target: 0 }];
  const named = await read({ nodes: [{ name: 'a' }, { name: 'b' }, { name: 'c' }], links });
  assert.equal(named.graph.labels, ['a', 'b', 'c']);
  assert.equal([...named.graph.neighbors], [2, 0]);
  assert.is(adjacencyText((await read({ nodes: [{}, {}, {}], links })).graph), '0 2,1,2');
  const both = { nodes: [{ id: '2' }, { id: '1' }, { id: '0' }], links };
  assert.match(
    await refused(both),
    /links\[0\]\.source: 2 is both the id of one node and the position of another/,
  );
});

test('rejects directed graphs and other JSON with the field', async () => {
  const nodes = [{ id: 'a' }, { id: 'b' }];
  const links = [{ source: 'a', target: 'b' }];
  for (const [content, message] of [
    [{ directed: true, nodes, links }, /g\.json: "directed" is true, .*to_undirected/],
    [{ directed: 'yes', nodes, links }, /"directed" is "yes"/],
    [{ nodes, links: [{ source: 'a', target: 'c' }] }, /links\[0\]\.target: unknown node id "c"/],
    [{ nodes, links, edges: [] }, /the file has both "links" and "edges"/],
    [{ nodes, edges: [{ source: 'a' }] }, /edges\[0\]\.target: this field is missing/],
    [{ nodes, links: [null] }, /links\[0\]\.source: this field is missing/],
    [{ nodes: [...nodes, { id: 'a' }], links }, /nodes\[2\]: duplicate node id "a"/],
    [{ nodes: [...nodes, { name: 'a' }], links }, /nodes\[2\]\.id: this field is missing/],
    [{ nodes: [{ id: { a: 1 } }], links }, /nodes\[0\]\.id: it must be a string or an integer/],
    [{ nodes: ['a', 'b'], links: [] }, /nodes\[0\]: a node must be an object/],
    [
      { nodes: [1, 2] },
      /this JSON is neither a graph nor a resource: a graph has "nodes" and "links"/,
    ],
    [[[0, 1]], /this JSON is neither a graph/],
    ['null', /this JSON is neither a graph/],
    ['{"nodes": [{"id": 1, "x": NaN}], "links": []}', /invalid JSON: Unexpected token/],
    [`{"id": 1.5, "a": ${'['.repeat(1e5)}${']'.repeat(1e5)}}`, /invalid JSON/],
    [{ apiVersion: 'gossip.io/v1' }, /this file is a Kubernetes resource/],
  ] as const) {
    assert.match(await refused(content), message);
  }
});

test('returns null for a resource', () => {
  assert.is(parseNodeLink('g.json', '{"apiVersion": "gossip.io/v1"}'), null);
  assert.is(parseNodeLink('g.json', 'apiVersion: gossip.io/v1'), null);
});

test('an attribute that is an object is not a number, whatever its fields are called', async () => {
  const nodes = [
    { id: 0, size: { toString: false } },
    { id: 1, size: [{ toString: 1 }] },
  ];
  const { graph, warnings } = await read({ nodes, links: [{ source: 0, target: 1 }] });
  assert.is(adjacencyText(graph), '0 1,1');
  assert.match(warnings[0], 'node size (2)');
});

test('reads or rejects any JSON', () =>
  fc.assert(
    fc.asyncProperty(
      fc.json(),
      fc.array(fc.jsonValue()),
      fc.array(fc.jsonValue()),
      async (json, nodes, links) => {
        for (const content of [json, { nodes, links }]) {
          await read(content).catch((error) => assert.is(error.name, 'GossipError', error));
        }
      },
    ),
    { seed: 1 },
  ));

test.run();
