import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { edgesOf, read } from '../content.fixture.ts';
import { messageOf } from '../temporary-file.fixture.ts';

test('reads adjacency matrices as numpy, pandas, R and spreadsheets write them', async () => {
  const files = [
    ['0 1 1\n1 0 0\n1 0 0\n', '0–1:1 0–2:1'],
    ['0.00e+00,5.00e-01,2.00e+00\n5.00e-01,0.00e+00,0\n2.00e+00,0,0\n', '0–1:0.5 0–2:2'],
    ['0,1,2\n0,1,1\n1,0,0\n1,0,0\n', '0–1:1 0–2:1'],
    [',0,1,2\n0,0,1,1\n1,1,0,0\n2,1,0,0\n', '0–1:1 0–2:1'],
    [',a,b,c\na,0,2,1\nb,2,0,0\nc,1,0,0\n', 'a–b:2 a–c:1'],
    ['Friends;;;\nid;a;b;c\nc;1;;\na;-;0,5;1\nb;0,5;;\n', 'a–b:0.5 a–c:1'],
    ['"a" "b" "c"\n"a" 0 2 1\n"b" 2 0 NA\n"c" 1 NA 0\n', 'a–b:2 a–c:1'],
    ['"","X7","X8","X9"\n"7",0,1,1\n"8",1,0,0\n"9",1,0,0\n', '7–8:1 7–9:1'],
    ['V1,V2,V3\n0,1,1\n1,0,0\n1,0,0\n', 'V1–V2:1 V1–V3:1'],
    ['0,1,1,\n1,0,0,\n1,0,0,\n', '0–1:1 0–2:1'],
  ];
  for (const [content, edges] of files) {
    const source = await read(content, 'g.csv');
    assert.equal([edgesOf(source, 'weight'), source.warnings], [edges, []], content);
  }
});

test('reads a matrix that is larger than the sample', async () => {
  const size = 600;
  const rows = Array.from({ length: size }, (_, i) =>
    Array.from({ length: size }, (_, j) => (Math.abs(i - j) === 1 ? 7 : 0)).join(' '),
  );
  const { graph } = await read(rows.join('\n'));
  assert.equal([graph.nodeCount, graph.edgeCount], [size, size - 1]);
  assert.match(await messageOf(read(rows.slice(0, -1).join('\n'))), /600 columns, but 599 rows/);
});

test('reads the entries of an asymmetric matrix as arcs', async () => {
  const content = '0 1 1\n1 0 0\n0 0 0\n';
  assert.match((await read(content)).read.details.join(), '1 without a reverse');
  assert.is(edgesOf(await read(content, 'g', { direction: 'mutual' })), '0–1');
});

test('asks about two rows of which only the first fits in the sample', async () => {
  const nodes = [...Array(60_000).keys()];
  const content = `${nodes.join(' ')}\n${nodes.map((node) => node + 1).join(' ')}\n`;
  assert.match(await messageOf(read(content)), /use --input-format edge-index/);
  assert.is((await read(content, 'g', { inputFormat: 'edge-index' })).graph.edgeCount, 60_000);
});

test('takes no edge list with many numbers for a matrix', async () => {
  const source = await read('#node1 node2 x y z\na b 0 0 0.5\nb a 0 0 0.5\nb c 0 1 0.5\n');
  assert.is(edgesOf(source), 'a–b b–c');
});

test('rejects a matrix whose rows and columns differ', async () => {
  const refused = (content: string) => messageOf(read(content, 'g', { inputFormat: 'matrix' }));
  assert.match(await refused(',a,b\nx,0,1\ny,1,0\n'), /must have the same names/);
  assert.match(
    await refused(',a,b\na,0,1\na,1,0\n'),
    /line 3: "a" has more than one row, or no matching column/,
  );
  assert.match(await refused(',a,a\na,0,1\na,1,0\n'), /need 2 different names/);
  assert.match(
    await messageOf(read(',a,b,c\na,0,1,1\nb,1,0,x\nc,1,0,0\n')),
    /line 3: the entry "x"/,
  );
  assert.match(await refused('0 1 0\n1 0 0\n0 0\n'), /line 3: .* 3 rows of 3 entries/);
  assert.match(await refused(',a,b\na,0,yes\nb,1,0\n'), /line 2: the entry "yes" is not a number/);
});

test.run();
