import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { readContents } from './contents.ts';
import { graphOptions, graphOrFirst, missingGraphs } from './graph/graph-options.ts';

function inspect(name: string, text: string, size = text.length) {
  return readContents({
    name,
    size,
    text: async () => text,
    arrayBuffer: () => new Blob([text]).arrayBuffer(),
  });
}

const graph = (name: string) =>
  `apiVersion: gossip.io/v1\nkind: Graph\nmetadata: { name: ${name} }\nspec: {}\n`;
const simulation = (name: string, labels: string) =>
  `apiVersion: gossip.io/v1\nkind: Simulation\nmetadata: { name: ${name} }\nspec:\n  graphSelector: { matchLabels: ${labels} }\n`;

test('lists the Graphs and Simulations of a YAML file', async () => {
  const text = [
    graph('ring'),
    simulation('a', '{ name: karate }'),
    simulation('b', '{ series: x }'),
    'kind: Pod\n',
  ].join('---\n');
  assert.equal(await inspect('all.YAML', text), {
    graphs: ['ring'],
    simulations: [
      { name: 'a', graph: 'karate' },
      { name: 'b', graph: '' },
    ],
  });
});

test('names graphs of other formats after their file', async () => {
  for (const name of [
    'P2P_08.txt',
    'p2p-08.csv.gz',
    'p2p.08.graphml',
    'p2p 08.ADJLIST',
    'p2p 08.net',
  ]) {
    const { graphs } = await inspect(name, 'whatever');
    assert.match(graphs[0], /^p2p[-.]08$/);
  }
  assert.equal((await inspect('p2p.json', '{"nodes": [], "links": []}')).graphs, ['p2p']);
  assert.ok((await inspect('___.txt', '')).problem);
});

test('takes files of any name for graphs, and reports invalid and large resources', async () => {
  assert.equal((await inspect('contacts.dat', '')).graphs, ['contacts']);
  assert.equal((await inspect('lnd.json', '{"channels": []}')).graphs, ['lnd']);
  assert.match((await inspect('bad.yaml', 'a: 1\nb: [\n')).problem!, /^line \d+: invalid YAML/);
  assert.match((await inspect('big.yaml', '', 5e6)).problem!, 'is too large');
});

test('finds no resources in arbitrary content, and leaves it to the server whether .json is a graph', () =>
  fc.assert(
    fc.asyncProperty(
      fc.constantFrom('a.yaml', 'a.json'),
      fc.string({ unit: 'binary' }),
      async (name, text) => {
        const { graphs, simulations } = await inspect(name, text);
        assert.equal([graphs, simulations], [name === 'a.json' ? ['a'] : [], []]);
      },
    ),
    { seed: 1 },
  ));

test('ignores names that are not texts', async () => {
  const odd = 'apiVersion: gossip.io/v1\nkind: Graph\nmetadata: { name: [1] }\n';
  assert.equal((await inspect('a.yaml', odd)).graphs, ['']);
  assert.equal(
    (await inspect('a.yaml', 'apiVersion: gossip.io/v1\nkind: Simulation\n')).simulations,
    [{ name: '', graph: '' }],
  );
});

test('finds graphs that no file contains among examples and stored graphs', async () => {
  const contents = [
    await inspect(
      'a.yaml',
      `${simulation('a', '{ name: karate }')}---\n${simulation('b', '{ name: ring }')}`,
    ),
    await inspect(
      'b.yaml',
      `${simulation('c', '{ name: star }')}---\n${simulation('d', '{ name: none }')}`,
    ),
    await inspect('ring.txt', ''),
  ];
  const stored = (folder: string, timestamp: string, ...graphs: string[]) => ({
    folder,
    graphs,
    timestamp,
    hasManifest: true,
  });
  const options = graphOptions([{ name: 'karate' }], contents, [
    stored('old-1', '2026-01-01-00-00-00', 'star', 'karate'),
    stored('new-2', '2026-02-01-00-00-00', 'star'),
    { ...stored('published', '2026-03-01-00-00-00', 'star'), hasManifest: false },
  ]);
  assert.equal(options.files, [{ kind: 'file', name: 'ring' }]);
  assert.equal(missingGraphs(contents, options), [
    { kind: 'example', name: 'karate' },
    { kind: 'stored', folder: 'new-2', name: 'star' },
  ]);
});

test('deselects the graph of a removed file', () => {
  const file = { kind: 'file', name: 'ring' } as const;
  const example = { kind: 'example', name: 'karate' } as const;
  const options = { files: [file], examples: [example], stored: [] };
  assert.is(graphOrFirst(file, options), file);
  assert.is(graphOrFirst(example, options), example);
  assert.is(graphOrFirst(null, options), options.examples[0]);
  assert.is(graphOrFirst({ kind: 'file', name: 'gone' }, options), null);
  assert.is(graphOrFirst(file, { ...options, files: [] }), null);
  assert.is(graphOrFirst(null, { files: [], examples: [], stored: [] }), null);
});

test('says how to save a file that is not UTF-8', async () => {
  const file = new File([Buffer.from('\ufeffkind: Graph', 'utf16le')], 'g.yaml');
  assert.match((await readContents(file)).problem!, 'g.yaml: the file is not UTF-8 text');
});

test.run();
