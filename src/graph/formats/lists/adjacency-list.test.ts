import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { adjacencyText } from '../../adjacency-text.ts';
import { edgesOf, read as readFile } from '../content.fixture.ts';
import { messageOf } from '../temporary-file.fixture.ts';

const read = (content: string) => readFile(content, 'g.adjlist');

test("reads networkx's adjacency lists", async () => {
  const { graph, warnings } = await read('#write\n# GMT Mon\n#\n0 2 6\n2\n6 2\n9\n');
  assert.is(adjacencyText(graph), '0 2 6,2 6,6,9');
  assert.equal(warnings, []);
});

test('reads all separators and line ends, and the commas of a resource', async () => {
  const same = [
    '0\t2\t6\r2\r6\t2\r',
    '0, 2, 6\n2\n6, 2\n',
    '0;2;6\r\n2;;\r\n6;2;',
    '0 2 6,\n2,\n6 2,',
    '0: 2 6\n2:\n6: 2\n',
    '0:2:6:\n2:\n6:2:\n',
    '0,,2,6\n6,2\n',
  ];
  for (const content of same) {
    assert.is(adjacencyText((await read(content)).graph), '0 2 6,2 6,6', content);
  }
});

test('reads labels with blanks if another separator is used', async () => {
  for (const separator of ['\t', ',', ';']) {
    const content = `New York${separator}Los Angeles${separator}Bo\nLos Angeles\nBo\n`;
    const { graph } = await read(content);
    assert.equal(graph.labels, ['New York', 'Los Angeles', 'Bo']);
  }
});

test('reads text labels, and warns about neighbors without a line', async () => {
  const { graph, warnings } = await read('Bo Al Cy\nAl Bo\n');
  assert.equal(graph.labels, ['Bo', 'Al', 'Cy']);
  assert.is(adjacencyText(graph), '0 1 2,1,2');
  assert.match(
    warnings[0],
    /"Cy" has no line of its own\. If it is only a fragment of a longer label, separate the labels with tabs/,
  );
});

test('reads a row with many neighbors', async () => {
  const { graph } = await read(Array.from({ length: 30000 }, (_, i) => i).join(' '));
  assert.equal([graph.nodeCount, graph.edgeCount, graph.offsets[1]], [30000, 29999, 29999]);
});

test('reads another format by its content', async () => {
  assert.is(edgesOf(await read('1 2 0.5\n2 3 1.5\n'), 'weight'), '1–2:0.5 2–3:1.5');
  assert.is(edgesOf(await read('4 3\n2\n1 3\n2 4\n3\n')), '1–2 2–3 3–4');
  assert.is(edgesOf(await read('0 1 1\n1 0 0\n1 0 0\n')), '0–1 0–2');
  assert.is(edgesOf(await read('0 1 2\n1 0 2\n2 1 0\n')), '0–1 0–2 1–2');
});

test('reads SIF, with blanks in labels if it has tabs', async () => {
  const tabs = await readFile('a 1\tbinds to\tb\tc\nd\nb\tpp\tc\n', 'g.sif');
  assert.equal([edgesOf(tabs), tabs.graph.nodeCount], ['a 1–b a 1–c b–c', 4]);
  assert.is(edgesOf(await readFile('a pp b c\n', 'g.txt', { inputFormat: 'sif' })), 'a–b a–c');
  assert.match(
    await messageOf(readFile('a b\n', 'g.sif')),
    /line 1: .* use --input-format edgelist/,
  );
});

test('rejects mixed separators, missing labels, and empty or binary files', async () => {
  const refused = (content: string) => messageOf(read(content));
  assert.match(await refused('0 1, 2\n1\n2\n'), /both blanks and commas appear between/);
  assert.match(await refused('0,1\n,1\n'), /g\.adjlist, line 2: the first cell is empty/);
  assert.match(await refused('# nothing\n'), /g\.adjlist: the graph is empty/);
  assert.match(await refused('0 1\n2 \u0001\n'), /g\.adjlist, line 2: the label/);
});

test('reports lines that do not look like an adjacency list', async () => {
  const warned = async (content: string) => (await read(content)).warnings.join();
  assert.match(
    await warned('1 2 5\n1 3 7\n3 4 1\n4 2 8\n').catch(String),
    /more than one line\. If/,
  );
  assert.match(await warned('ann lea lea\nlea lea\n'), /"lea" is its own neighbor/);
  assert.not.match(await warned('1 2 3\n2 3 1\n3\n'), /line/);
});

test('counts comments among the lines', async () => {
  const { graph, warnings } = await read('#write\n0 1 # x\n#2 3\n1\n');
  assert.is(adjacencyText(graph), '0 1,1');
  assert.match(warnings[0], /skipped 2 comments/);
});

test.run();
