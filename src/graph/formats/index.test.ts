import { mkdirSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { adjacencyLines } from '../adjacency-text.ts';
import { contentHash } from '../content-hash.ts';
import { graphFromEdges } from '../csr.ts';
import { readGraphFile } from './graph-file.fixture.ts';
import { isGraphFile } from './name.ts';
import { parseGraphResource } from './resource/graph-resource.ts';
import { messageOf, withFile } from './temporary-file.fixture.ts';

const read = (name: string, content: string | Uint8Array) => withFile(name, content, readGraphFile);

test('recognizes extensions, also with .gz and in capitals', () => {
  for (const extension of 'txt edges edgelist el csv tsv adj adjlist gexf graphml gml net mtx json'.split(
    ' ',
  )) {
    assert.ok(isGraphFile(`a.b/c.${extension}`), extension);
    assert.ok(isGraphFile(`C.${extension.toUpperCase()}.GZ`), extension);
  }
  for (const path of ['a.yaml', 'a', 'txt', 'a.gz', 'a.txt.zip', 'a.txt/b']) {
    assert.not(isGraphFile(path), path);
  }
});

test('rejects missing files and folders', async () => {
  assert.match(await messageOf(readGraphFile('nowhere/a.txt')), /a\.txt: the file does not exist/);
  await withFile('g.txt', '0 1', async (path) => {
    const folder = path.replace(/g\.txt$/, 'folder.txt');
    mkdirSync(folder);
    assert.match(await messageOf(readGraphFile(folder)), /folder\.txt is a folder/);
  });
});

test('finds the format by the content, whatever the extension is', async () => {
  const files = {
    'edge list': '# a comment\n1 2\n',
    GraphML: '<?xml version="1.0"?>\n<!-- a -->\n<graphml><graph><node id="1"/></graph></graphml>',
    GEXF: '<gexf><graph><nodes><node id="1"/></nodes></graph></gexf>',
    GML: '# a\nCreator "b"\ngraph\n[ node [ id 1 ] ]',
    Pajek: '% a\n*Vertices 2\n*Edges\n1 2\n',
    DOT: '/* a */ digraph "G" {\n1 -> 2 }',
    JSON: '{"nodes": [{"id": 1}], "links": []}',
    'Matrix Market': '%%MatrixMarket matrix coordinate pattern general\n2 2 1\n1 2\n',
  };
  for (const [format, content] of Object.entries(files)) {
    for (const name of ['g', 'g.dat', 'g.txt', 'g.gml', 'g.net', 'g.mtx', 'g.json', 'g.graphml'])
      assert.match((await read(name, content)).read.format, format, name);
  }
});

test('reads the same graph from every format', async () => {
  const edge = fc.tuple(fc.nat(9), fc.nat(9));
  await fc.assert(
    fc.asyncProperty(fc.array(edge, { maxLength: 25 }), fc.boolean(), async (random, gaps) => {
      const path = Array.from({ length: 9 }, (_, i) => [i, i + 1]);
      const edges = [...random, ...path].map(([a, b]) => (gaps ? [3 * a + 1, 3 * b + 1] : [a, b]));
      const graph = graphFromEdges(
        10,
        Uint32Array.from([...random, ...path], ([a]) => a),
        Uint32Array.from([...random, ...path], ([, b]) => b),
      );
      const numbers = gaps ? Float64Array.from({ length: 10 }, (_, i) => 3 * i + 1) : null;
      const expected = contentHash({ ...graph, numbers });

      const lines = adjacencyLines({ ...graph, numbers });
      const list = edges.map(([a, b]) => `${a} ${b}\n`).join('');
      const ids = [...new Set(edges.flat())];
      const nodes = ids.map((id) => `<node id="${id}"/>`).join('');
      const elements = edges.map(([a, b]) => `<edge source="${a}" target="${b}"/>`).join('');
      const links = edges.map(([source, target]) => ({ source, target }));
      const gmlNodes = ids.map((id) => `node [ id ${id} ]`).join(' ');
      const gmlEdges = edges.map(([a, b]) => `edge [ source ${a} target ${b} ]`).join(' ');
      const vertices = ids.map((id, index) => `${index + 1} "${id}"\n`).join('');
      const pairs = edges.map(([a, b]) => `${ids.indexOf(a) + 1} ${ids.indexOf(b) + 1}\n`).join('');
      const sources = await Promise.all([
        read('g.edges', list),
        read('g.csv.gz', gzipSync(list.replaceAll(' ', ','))),
        read('g.adjlist', lines.join('\n')),
        read(
          'g.gexf',
          `<gexf><graph><nodes>${nodes}</nodes><edges>${elements}</edges></graph></gexf>`,
        ),
        read('g.gml', `graph [ ${gmlNodes} ${gmlEdges} ]`),
        read('g.json', JSON.stringify({ nodes: ids.map((id) => ({ id })), links })),
        read('g.net', `*Vertices ${ids.length}\n${vertices}*Edges\n${pairs}`),
        read('g.graphml.gz', gzipSync(`<graphml><graph>${nodes}${elements}</graph></graphml>`)),
        parseGraphResource(
          {
            apiVersion: 'gossip.io/v1',
            kind: 'Graph',
            metadata: { name: 'g' },
            spec: { adjacencyList: lines.map((line) => `${line},`) },
          },
          'g.yaml',
          () => undefined,
        ),
      ]);
      for (const source of sources) {
        assert.is(source.name, 'g');
        assert.equal(contentHash(source.graph), expected, source.file);
      }
    }),
    { numRuns: 40, seed: 1 },
  );
});

test.run();
