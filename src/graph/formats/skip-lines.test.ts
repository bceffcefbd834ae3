import { gzipSync } from 'node:zlib';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { edgesOf, read } from './content.fixture.ts';
import { messageOf } from './temporary-file.fixture.ts';

const TRACE = '{"site": "lab"}\nsrc,dst,pdr\n0,1,0.9\n1,2,0.8\n';
const NODES = '<node id="1"/>\n<node id="2"/>\n<node id="3"/>\n';
const EDGE = '<edge source="1" target="2"/>\n';

/** Each has the edge 1–2 and the isolated node 3, which would be lost if its lines were read as edges. */
const DOCUMENTS = [
  `<?xml version="1.0" encoding="UTF-8"?>\n<graphml>\n<graph>\n${NODES}${EDGE}</graph></graphml>\n`,
  `<gexf>\n<graph><nodes>\n${NODES}</nodes><edges>\n${EDGE}</edges></graph></gexf>\n`,
  JSON.stringify({ nodes: [1, 2, 3], links: [{ source: 1, target: 2 }] }, null, 2),
  'graph [\nnode [ id 1 ]\nnode [ id 2 ]\nnode [ id 3 ]\nedge [ source 1 target 2 ]\n]\n',
  'graph {\n1 -- 2\n3\n}\n',
  '*Vertices 3\n*Edges\n1 2\n',
  '%%MatrixMarket matrix coordinate pattern symmetric\n3 3 1\n2 1\n',
];

test('skips lines that look like another format', async () => {
  const titles = ['{"site": "lab"}', '[[1, 2]]', '*Network of 2019', '<!-- lab -->', 'DL n=3'];
  for (const title of titles) {
    const source = await read(TRACE.replace(/.*/, title), 'trace.k7', { skipLines: 1 });
    assert.equal([edgesOf(source, 'pdr'), source.warnings], ['0–1:0.9 1–2:0.8', []], title);
  }
});

test('skips lines with any line end, and of any length', async () => {
  const contents = [
    TRACE.replaceAll('\n', '\r\n'),
    TRACE.replaceAll('\n', '\r'),
    `\ufeff${TRACE}`,
    gzipSync(TRACE.replace('lab', 'lab'.repeat(200_000))),
  ];
  for (const content of contents)
    assert.is(edgesOf(await read(content, 'trace.k7', { skipLines: 1 })), '0–1 1–2');
});

test('detects each format below the skipped lines', async () => {
  for (const document of DOCUMENTS) {
    for (const title of ['Exported today\nby me\n', '{"site": "lab"}\n\n']) {
      const source = await read(title + document, 'g.txt', { skipLines: 2 });
      assert.equal([edgesOf(source), source.graph.nodeCount, source.warnings], ['1–2', 3, []]);
    }
  }
});

test('counts the skipped lines in warnings', async () => {
  const { warnings } = await read(`${TRACE}# end\n`, 'g.txt', { skipLines: 1 });
  assert.match(warnings.join(), 'line 5');
});

test('reports the error of a damaged document as without the option', async () => {
  const gml = 'graph [\nnode [ id 1 ]\nnode [ id 2 ]\nedge [ source 1 target 2 ]\n';
  const files = [
    ['g.dot', 'graph {\n1 -- 2\n2 -- 3\n3 -- 4\n'],
    ['g.net', '*Vertices 3\n*Edges\n1 2\n2 3\n3 4\n'],
    ['g.gml', gml],
    ['g.txt', gml],
    ['g.json', '[[1,2],[2,3]]\n'],
    ['g.txt', '[[1,2],[2,3]]\n'],
  ];
  for (const [name, content] of files)
    assert.is(
      await messageOf(read(content, name, { skipLines: 1 })),
      await messageOf(read(content, name)),
    );
});

test('skips a title above the format that the extension or the option names', async () => {
  const content = 'Exported today\ngraph {\n1 -- 2\n}\n';
  assert.is(edgesOf(await read(content, 'g.dot', { skipLines: 1 })), '1–2');
  assert.is(edgesOf(await read(content, 'g.gml', { skipLines: 1, inputFormat: 'dot' })), '1–2');
});

test('reads a document whole if it begins in the skipped lines', async () => {
  // Matrix Market is read as a table, so its lines can be skipped.
  for (const document of DOCUMENTS.slice(0, -1)) {
    for (const skipLines of [1, 2, 100]) {
      const source = await read(document, 'g.txt', { skipLines });
      assert.equal([edgesOf(source), source.graph.nodeCount], ['1–2', 3]);
      assert.match(source.warnings.join(), `--skip-lines ${skipLines} has no effect`);
    }
  }
});

test('keeps the graph of a document that is also an edge list, unless its format is given', async () => {
  const content = 'Roads\n%%MatrixMarket matrix coordinate real symmetric\n3 3 1\n2 1 0.5\n';
  assert.match((await read(content, 'g.txt', { skipLines: 1 })).read.format, 'edge list');
  const source = await read(content, 'g.txt', { skipLines: 1, inputFormat: 'mtx' });
  assert.equal([source.read.format, source.warnings], ['Matrix Market', []]);
});

test('still names a file that has no graph below any line', async () => {
  const files = [
    ['an archive', 'BZh91AY&SY\0\n1 2\n'],
    ['a Git LFS pointer', 'version https://git-lfs.github.com/spec/v1\noid sha256:ab\nsize 9\n'],
    ['a web page', '<!DOCTYPE html>\n<html lang="en">\n'],
  ];
  for (const [kind, content] of files)
    assert.match(await messageOf(read(content, 'g.txt', { skipLines: 1 })), kind);
});

test.run();
