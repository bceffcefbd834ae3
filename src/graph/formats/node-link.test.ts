import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { messageKey } from '../../base/errors/index.ts';
import { adjacencyText } from '../adjacency-text.ts';
import { parseNodeLink, readJson } from './node-link.ts';
import { attributesOf, listedOf, messageOf, readWith } from './temporary-file.fixture.ts';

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
    assert.equal(listedOf(source), ['5 1 weight=2', '1 5 weight=NaN']);
    assert.equal(attributesOf(source), { club: { 5: 'A' } });
  }
});

test('warns about other lists', async () => {
  const { warnings } = await read({ nodes: [{ id: 0 }], links: [], groups: [], hyperedges: [[0]] });
  assert.is(warnings.length, 1);
  assert.match(messageKey(warnings[0]), /left out hyperedges, which could list edges/);
});

test('adds an unlisted node only if the links refer to the others by id', async () => {
  const read3 = (nodes, ...pairs) =>
    read({ nodes, links: pairs.map(([source, target]) => ({ source, target })) });
  const { graph, warnings } = await read3([0, 1, 2], [0, 1], [1, 2], [2, 3]);
  assert.is(graph.nodeCount, 4);
  assert.match(messageKey(warnings[0]), /added 1 node .*links\[2]: "3"/);
  for (const [nodes, ...pairs] of [
    [
      [1, 2, 3],
      [0, 1],
      [1, 2],
    ],
    [
      [0, 1, 2],
      [1, 2],
      [2, 3],
    ],
    [
      ['a', 'b', 'c'],
      [0, 1],
      [1, 2],
      [2, 3],
    ],
    [
      [{}, {}, {}],
      [0, 1],
      [1, 2],
      [2, 3],
    ],
    [
      ['a', 'b'],
      ['a', 'x'],
      ['b', 'y'],
    ],
  ])
    assert.match(await messageOf(read3(nodes, ...pairs)), 'no node has this id');
});

test('nodes of the same name stay apart if the links give positions', async () => {
  const nodes = [{ name: 'a' }, { name: 'b' }, { name: 'a' }];
  assert.is(adjacencyText((await read({ nodes, links: [[1, 2]] })).graph), '0,1 2,2');
});

test('finds ids and ends under other names', async () => {
  const { graph } = await read({
    nodes: [{ node_id: 'a' }, { node_id: 'b' }],
    links: [{ src: 'b', dst: 'a' }],
  });
  assert.equal([graph.labels, graph.edgeCount], [['a', 'b'], 1]);
});

test('warns of a repeated key that matters', async () => {
  const text = (key: string) => `{"nodes": [1, 2], "links": [], "${key}": [],\n"${key}": []}`;
  assert.match(messageKey((await read(text('links'))).warnings[0]), 'the key "links" on line 1');
  assert.equal((await read(text('_comment'))).warnings, []);
});

test('says nothing of fields that describe the nodes', async () => {
  const nodes = ['a', 'b'].map((id) => ({
    id,
    group: 'a',
    aliases: [id],
    pos: [0, 1],
    links: ['https://a.test'],
  }));
  const beside = {
    colors: { a: 'red', b: 'blue' },
    seeds: ['a', 'b'],
    options: { nodes: { shape: 'dot' }, edges: { width: 2 } },
    units: 'px',
    duration_ms: 9,
  };
  assert.equal((await read({ nodes, links: [['a', 'b']], ...beside })).warnings, []);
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
    /links\[0\]\.source: 2 is ambiguous, because it is both the id of one node and the list index of another/,
  );
});

test('rejects other JSON with the field', async () => {
  const nodes = [{ id: 'a' }, { id: 'b' }];
  const links = [{ source: 'a', target: 'b' }];
  for (const [content, message] of [
    [{ directed: 'yes', nodes, links }, /directed: it must be true or false/],
    [
      { nodes, links: [{ source: 'a', target: 'c' }] },
      /links\[0\]: the target of this edge is "c", but no node/,
    ],
    [{ nodes, links, edges: [] }, /the file has both "links" and "edges"/],
    [{ nodes, edges: [{ source: 'a' }] }, /edges\[0\]\.target: this field is missing/],
    [{ nodes, links: [null] }, /links\[0\]\.source: this field is missing/],
    [{ nodes: [...nodes, { name: 'a' }], links }, /nodes\[2\]\.id: this field is missing/],
    [{ nodes: [{ id: { a: 1 } }], links }, /nodes\[0\]\.id: it must be a string or an integer/],
    [{ nodes: ['a', null], links: [] }, /nodes\[1\]: a node must be an id, or an object/],
    [
      { nodes: [1, 2] },
      /this JSON is neither a graph nor a resource: a graph must have "nodes" and "links"/,
    ],
    ['[[0, 1], [1, 0]]', /this JSON is neither a graph/],
    ['[[0, 1, 1], [1, 0, 0], [1, 0, 0]]', /this JSON is neither a graph/],
    ['null', /this JSON is neither a graph/],
    ['{"nodes": [{"id": 1, "x": nan}], "links": []}', /invalid JSON: Unexpected token/],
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
  const { graph, numericAttributes } = await read({ nodes, links: [{ source: 0, target: 1 }] });
  assert.is(adjacencyText(graph), '0 1,1');
  assert.is(numericAttributes, undefined);
});

test('reads or rejects any JSON', () =>
  fc.assert(
    fc.asyncProperty(
      fc.json(),
      fc.array(fc.jsonValue()),
      fc.array(fc.jsonValue()),
      async (json, nodes, links) => {
        for (const content of [
          json,
          { nodes, links },
          { elements: nodes.map((data) => ({ data })) },
          links,
        ]) {
          await read(content).catch((error) => assert.is(error.name, 'GossipError', error));
        }
      },
    ),
    { seed: 1 },
  ));

test("reads Python's NaN and Infinity as no value", async () => {
  const source = await read(
    '{"nodes": [{"id": "a \\" NaN", "x": NaN}, {"id": "b", "x": -Infinity}], "links": []}',
  );
  assert.equal(attributesOf(source), { x: { 'a " NaN': '', b: '' } });
});

test('reads arcs as edges, or only those with a reverse', () => {
  const links = [
    [0, 1],
    [1, 0],
    [1, 2],
  ].map(([source, target]) => ({ source, target }));
  const text = JSON.stringify({ directed: true, nodes: [{}, {}, {}], links });
  assert.match(parseNodeLink('g.json', text)!.read.details.join(), '1 without a reverse');
  assert.is(parseNodeLink('g.json', text, { direction: 'mutual' })!.graph.edgeCount, 1);
});

test('reads the same edge from the JSON of other programs', async () => {
  const nodes = [{ data: { id: '61', name: 'a' } }, { data: { id: '62', name: 'b' } }];
  const edges = [{ data: { id: '63', SUID: 63, source: '61', target: '62', weight: 2 } }];
  for (const json of [
    { elements: { nodes, edges } },
    { elements: [...edges, ...nodes] },
    { nodes, edges },
    [...nodes, ...edges],
    {
      options: { type: 'mixed' },
      nodes: [{ key: 'a' }, { key: 'b' }],
      edges: [{ key: '0', source: 'a', target: 'b', undirected: true, attributes: { weight: 2 } }],
    },
    { nodes: [{ id: 'a' }, { id: 'b' }], edges: [{ from: 'a', to: 'b', weight: 2 }] },
    { edges: [{ source: 'a', target: 'b', weight: 2 }] },
    [['a', 'b', { weight: 2 }]],
    [['a', 'b', 2]],
  ]) {
    const source = await read(json);
    assert.equal(listedOf(source), ['a b weight=2'], JSON.stringify(json));
    assert.equal(source.warnings, []);
  }
  assert.is(adjacencyText((await read('[[0, 1], [1, 2], [2, 5]]')).graph), '0 1,1 2,2 5,5');
});

test("names Cytoscape's nodes by id if a name is no label", async () => {
  for (const name of ['', 'two\nlines'])
    assert.equal((await read([{ data: { id: 'a', name } }])).graph.labels, ['a']);
});

test('reads each channel of the Lightning Network once, with its capacity as weight', async () => {
  const lnd = await read({
    nodes: [
      { pub_key: '02', alias: 'ann' },
      { pub_key: '03', alias: '' },
    ],
    edges: [
      { channel_id: '7', node1_pub: '02', node2_pub: '03', capacity: '500', node1_policy: null },
    ],
  });
  assert.equal(listedOf(lnd), ['02 03 capacity=500 weight=500']);
  assert.equal(attributesOf(lnd), { alias: { '02': 'ann', '03': '' } });
  const channels = [
    { source: 'a', destination: 'b', short_channel_id: '1x1x0', amount_msat: 5000 },
    { source: 'b', destination: 'a', short_channel_id: '1x1x0', amount_msat: 5000 },
    { source: 'b', destination: 'a', short_channel_id: '2x1x0', amount_msat: '7000msat' },
    { source: 'b', destination: 'c', short_channel_id: '3:1:0', satoshis: 9 },
  ];
  for (const json of [{ channels }, { result: { channels } }]) {
    const source = await read(json);
    assert.equal(listedOf(source), [
      'a b capacity=5 weight=5',
      'b a capacity=7 weight=7',
      'b c capacity=9 weight=9',
    ]);
    assert.equal(source.warnings, []);
  }
});

test.run();
