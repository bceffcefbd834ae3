import { gzipSync } from 'node:zlib';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { readGraphFile } from '../graph-file.ts';
import { messageOf, withFile } from '../temporary-file.fixture.ts';

const refused = (name: string, content: string | Uint8Array) =>
  messageOf(withFile(name, content, readGraphFile));

/** Texts in other formats, by the name in the error message. */
const texts: readonly [RegExp, ...(string | Uint8Array)[]][] = [
  [/a gzip file: add \.gz/, gzipSync('1 2\n2 3\n')],
  [/a zip archive or an Excel workbook/, 'PK\u0003\u0004\u0014'],
  [/a binary file, or UTF-16/, Buffer.from('ann bob\n', 'utf16le')],
  [/a Git LFS pointer/, 'version https://git-lfs.github.com/spec/v1\noid sha256:ab\nsize 9\n'],
  [/a web page/, '\n<!DOCTYPE html>\n<html>', '<html lang="en">'],
  [/XML: rename GEXF files to \.gexf/, '<?xml version="1.0"?>\n<gexf/>', '<graphml>'],
  [
    /JSON: rename node-link files/,
    '{"nodes":[1,2]}',
    '{\n "nodes": []}',
    '[{"source": 1}]',
    '[[1, 2]]',
  ],
  [/a Matrix Market file/, '%%MatrixMarket matrix coordinate pattern general\n5 9 3\n1 6\n'],
  [/a Pajek file/, '*Vertices 2\n1 "a"\n2 "b"\n*Edges\n1 2\n', '*network x\n'],
  [/a GML file/, 'graph [\n node [\n', 'Creator "igraph"\nVersion 1\ngraph\n[\n'],
  [/a DOT file/, 'graph {\n a -- b;\n}', 'strict digraph "G" {\na -> b\n}'],
  [/a DIMACS file/, 'c made by x\np edge 3 2\ne 1 2\ne 2 3\n'],
  [/a bipartite list of KONECT/, '% bip weighted\n1 1 5\n1 2 3\n2 1 4\n'],
  [/a table with Excel's separator line/, 'sep=;\nSource;Target\nann;bob\n', '"sep=,"\n1,2\n2,3\n'],
  [/a table of nodes/, 'Id,Label\n1,ann\n2,bob\n', '"id"\t"name"\r\n"1"\t"ann"\r\n'],
  [/a Kubernetes resource/, '# x\napiVersion: gossip.io/v1\nkind: Graph\n'],
  [/labels in brackets/, '(0, 0) (1, 0)\n', '[0, 1]\n[1, 2]\n', "('a', 'b') ('b', 'c') {}\n"],
  [/arrows, dashes or colons/, '1 -> 2\n2 -> 3\n', 'a -- b\n', '0: 1 2\n1: 0 2\n', '1 | 2\n'],
  [/a multiline adjacency list/, 'a 2\nb {}\nc {}\nb 1\nc {}\nc 0\n'],
  [/an adjacency matrix/, '0.00e+00 1.00e+00 1.00e+00\n1.00e+00 0.00e+00 0.00e+00\n'],
  [/an adjacency matrix/, '0 1 1\n1 0 0\n1 0 0\n', '0 3 0 1\n2 0 2 0\n0 1 0 5\n1 0 4 0\n'],
];

test('names the format of other files, as edge list and as adjacency list', async () => {
  for (const [pattern, ...contents] of texts) {
    for (const content of contents) {
      for (const name of ['g.txt', 'g.csv', 'g.adjlist']) {
        const message = await refused(name, content);
        assert.match(message, pattern);
        assert.match(message, new RegExp(`${name}, line \\d+: this is .*: `));
      }
    }
  }
});

test('recognizes other forms of edge lists', async () => {
  assert.match(await refused('g.txt', 'a->b\nb->c\n'), /with arrows/);
  assert.match(await refused('g.txt', 'a -> b;\nb -> c;\n'), /with arrows/);
  assert.match(await refused('g.txt', 'Doe, Ann Bo\nAl Cy Di\n'), /blanks and commas between/);
  assert.match(await refused('g.txt', 'e 1 2\ne 2 3\n'), /a DIMACS list/);
  const matrices = [
    ',a,b,c\na,0,2,1\nb,2,0,0\nc,1,0,0\n',
    '0 0.5 2\n0.5 0 1\n2 1 0\n',
    '1 .5 0\n.5 1 .2\n0 .2 1\n',
  ];
  for (const content of matrices) {
    assert.match(await refused('g.csv', content), /an adjacency matrix/);
  }
  const named = [
    'V1,V2,V3\n0,1,0\n1,0,1\n0,1,0\n',
    '0,1,2\n0,1,0\n1,0,1\n0,1,0\n',
    ',e1,e2\nann,1,0\nbob,0,1\ncid,1,1\n',
  ];
  for (const content of named) {
    assert.match(await refused('g.csv', content), /an adjacency matrix/);
  }
  const rows = ['0 1 2\n1 0 3\n2 0 3\n3 1 2\n', 'a,b,c\nb,c\nd,a\n', '0 1 2\n1 2\n2\n'];
  for (const content of rows)
    assert.match(await refused('g.csv', content), /rename (it|the file) to \.adjlist/);
});

test('does not read small weighted lists as matrices', async () => {
  for (const content of ['1 2 3\n2 3 1\n3 4 1\n', '1 2 3 9\n2 3 1 8\n3 4 1 7\n']) {
    const { graph } = await withFile('g.txt', content, readGraphFile);
    assert.equal([graph.nodeCount, graph.edgeCount], [4, 3]);
  }
  const triangle = await withFile('g.adjlist', '0 1 2\n1 0 2\n2 1 0\n', readGraphFile);
  assert.is(triangle.graph.edgeCount, 3);
});

test('reads labels that look like another format', async () => {
  const content = '<b>\t{x}\n{x}\t*edges\n*edges\t->\n->\tgraph\ngraph\t[1]\n[1]\ta->b\n';
  for (const name of ['g.tsv', 'g.txt', 'g.adjlist']) {
    const { graph } = await withFile(name, content, readGraphFile);
    assert.equal(graph.labels, ['<b>', '{x}', '*edges', '->', 'graph', '[1]', 'a->b']);
  }
});

test('reads or rejects any text', async () => {
  const token = fc.constantFrom(
    ...['a', '1', '0,5', 'source', 'target', '->', '-', ':', '{}', "{'a': 1}", '{', '}', '(', ')'],
    ...['"', '""', '#', ' # ', '%', ',', ';', '\t', ' ', '\n', '\r', '\r\n', '\ufeff', 'é', '\0'],
  );
  const name = fc.constantFrom('g.txt', 'g.csv', 'g.adjlist');
  await fc.assert(
    fc.asyncProperty(fc.array(token, { maxLength: 40 }), name, async (tokens, file) => {
      const bytes = Buffer.from(tokens.join(''));
      const chunks = (async function* () {
        for (let at = 0; at < bytes.length; at += 7) yield bytes.subarray(at, at + 7);
      })();
      const error = await readGraphFile(file, chunks).then(
        () => null,
        (reason: Error) => reason,
      );
      if (error !== null && error.name !== 'GossipError') throw error;
    }),
    { numRuns: Number(process.env.GOSSIP_FUZZ ?? 500), seed: 1 },
  );
});

test.run();
