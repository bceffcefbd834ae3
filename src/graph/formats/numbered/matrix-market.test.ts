import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { adjacencyText } from '../../adjacency-text.ts';
import { edgesOf, read } from '../content.fixture.ts';
import { messageOf } from '../temporary-file.fixture.ts';

const refused = (content: string) => messageOf(read(content));

test('reads a symmetric matrix with its weights, including its empty rows', async () => {
  for (const banner of ['%%MatrixMarket', '%MatrixMarket']) {
    const source = await read(
      `${banner} matrix coordinate real symmetric\n% a comment\n\n4 4 4\n2 1 0.5\n3 1 -1e3\n3 3 1\n4 1 0\n`,
    );
    assert.is(adjacencyText(source.graph), '1 2 3,2,3,4');
    assert.is(edgesOf(source, 'weight'), '1–2:0.5 1–3:-1000');
    assert.match(
      source.warnings[0],
      /skipped 1 matrix entry with the value 0, which means no edge/,
    );
  }
});

test('reads a general matrix as arcs, and one that is not square as bipartite', async () => {
  const general = '%%matrixmarket MATRIX coordinate pattern general\r\n';
  const arcs = `${general}3 3 3\r\n1 2\r\n2 1\r\n2 3\r\n`;
  assert.match((await read(arcs)).read.details.join(), '1 without a reverse');
  assert.is(edgesOf(await read(arcs, 'g', { direction: 'mutual' })), '1–2');
  const bipartite = await read(`${general}2 3 2\n1 1\n2 1\n`);
  assert.equal([edgesOf(bipartite), bipartite.graph.nodeCount], ['a1–b1 b1–a2', 5]);
});

test('rejects other matrices and invalid files with their line', async () => {
  const head = '%%MatrixMarket matrix coordinate integer symmetric\n';
  for (const [content, message] of [
    [
      '%%MatrixMarket matrix array real general\n2 2\n1',
      /line 1: "%%MatrixMarket matrix array real general" is not supported/,
    ],
    [
      '%%MatrixMarket matrix coordinate real skew-symmetric\n2 2 1\n',
      /line 1: .*skew-symmetric" is not supported/,
    ],
    [`${head}2 2 2\n2 1 1\n`, /the file declares 2 entries, but has 1/],
    [`${head}2 2 1\n2 3 1\n`, /line 3: found "3" instead of an integer from 1 to 2/],
    [`${head}2 2 1\n2 x 1\n`, /line 3: found "x" instead of an integer/],
    [`${head}2 2\n`, /line 2: found "" instead of an integer/],
    [`${head}999999999 999999999 1\n2 1 1\n`, /most of the 999999999 nodes have no edge/],
    [head, /the graph is empty/],
  ] as const) {
    assert.match(await refused(content), message);
  }
});

test.run();
