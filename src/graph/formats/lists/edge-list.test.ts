import { gzipSync } from 'node:zlib';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { adjacencyText } from '../../adjacency-text.ts';
import { graphFromEdges } from '../../csr.ts';
import { edgesOf, read } from '../content.fixture.ts';
import { messageOf } from '../temporary-file.fixture.ts';

const refused = (content: string | Uint8Array, name = 'g.txt') => messageOf(read(content, name));
const text = async (content: string | Uint8Array, name = 'g.txt') =>
  adjacencyText((await read(content, name)).graph);

test('reads files with comments, blank lines, CRLF and a byte order mark', async () => {
  const content = '\ufeff# a comment {}\n%\n\n0 1\r\n\n1 2\n2   3 \n  3 2';
  const source = await read(content);
  assert.is(adjacencyText(source.graph), '0 1,1 2,2 3,3');
  assert.equal(source.warnings, []);
  assert.equal([source.name, source.adjacencyText, source.valueList], ['g', null, null]);
});

test('reads labels with blanks if tabs, commas or semicolons separate them', async () => {
  for (const separator of ['\t', ',', ', ', ' ,', ';', ' ; ', '|', '| ']) {
    const lines = [
      ['New York', 'Los Angeles'],
      ['Los Angeles', 'Bo'],
      ['Bo', '007'],
    ];
    for (const name of ['g.txt', 'g.csv', 'g.tsv', 'g.edges']) {
      const { graph } = await read(lines.map((line) => line.join(separator)).join('\n'), name);
      assert.equal(graph.labels, ['New York', 'Los Angeles', 'Bo', '007'], `${name} ${separator}`);
      assert.is(graph.edgeCount, 3);
    }
  }
});

test('keeps labels as written', async () => {
  const labels = ['007', '7', '1e3', '1000', '-1', 'null', 'NaN', '9007199254740993', '__proto__'];
  const lines = labels.slice(1).map((label, index) => [labels[index], label]);
  for (const separator of [' ', '\t', ',']) {
    const content = lines.map((line) => line.join(separator)).join('\n');
    const { graph } = await read(content, 'g.txt', { missing: ['none'] });
    assert.equal(graph.labels, labels);
  }
  assert.equal((await read('0 0\t0 1\n0 1\t1 1\n')).graph.labels, ['0 0', '0 1', '1 1']);
});

test('reads mixed line ends', async () => {
  assert.is(await text('0 1\r1 2\r2 3\r'), '0 1,1 2,2 3,3');
  assert.is(await text('0 1\r1 2\r\n2 3\n3 4'), '0 1,1 2,2 3,3 4,4');
});

test('says what was dropped and merged', async () => {
  const { read: said, warnings } = await read("0 1 {'weight': 3}\n1 2 {}\n1 1 {}\n0 1 {}\n");
  assert.equal(said.details, ['dropped 1 self-loop', 'merged 1 repeated edge', 'weighted']);
  assert.equal(warnings, []);
});

test('warns of numbers that may mean something else', async () => {
  const warned = async (content: string) => (await read(content)).warnings.join();
  const zero = /is 0 for some edges\. If 0 means that there is no edge/;
  assert.match(await warned('Var1,Var2,Freq\na,b,1\nb,c,0\nc,a,2\n'), zero);
  assert.match(await warned('a b 0.0\nb c 0.5\n'), zero);
  assert.match(await warned('ego,alter,knows\na,b,1\na,c,0\na,d,0\nb,c,1\nb,d,0\nc,d,1\n'), zero);
  assert.is(await warned('a b 0\nb c 0\n'), '');
  assert.is(await warned('source,target,layer\na,b,0\nb,c,1\n'), '');
  assert.match(
    await warned('Von;Nach;weight\na;b;1.200\nb;c;950\n'),
    /the point in 1\.200 was read as a decimal/,
  );
});

test('finds the numbers of nodes and edges also if the user gives the columns', async () => {
  for (const content of ['4 3\n1 2\n2 3\n3 4\n', '4 3\n1 2 0.5\n2 3 1.5\n3 4 1.5\n'])
    assert.is(edgesOf(await read(content, 'g', { columns: [1, 2] })), '1–2 2–3 3–4');
  assert.is(edgesOf(await read('4 3\n0 1\n1 2\n0 3\n', 'g', { columns: [1, 2] })), '0–1 0–3 1–2');
});

test('reads arcs as edges and says so, or keeps only mutual ones', async () => {
  const arcs = ['1 2', '2 1', '2 3', '2 3', '4 3'];
  const files = [
    `# Directed graph (each unordered pair of nodes is saved once): g.txt\n${arcs.join('\n')}`,
    `% asym unweighted\n${arcs.join('\n')}`,
    `Source Target Type\n${arcs.join(' Directed\n')} Directed`,
    arcs.join('\n').replaceAll(' ', ' -> '),
  ];
  for (const content of files) {
    const source = await read(content);
    assert.is(edgesOf(source), '1–2 2–3 3–4');
    assert.is(source.read.details.at(-1), 'arcs read as edges, 2 without a reverse');
    assert.ok(source.hasOneWayArcs);
    assert.not((await read(content, 'g', { direction: 'any' })).hasOneWayArcs);
  }
  for (const content of [...files, arcs.join('\n')]) {
    const source = await read(content, 'g', { direction: 'mutual' });
    assert.equal([edgesOf(source), source.graph.nodeCount, source.warnings], ['1–2', 4, []]);
    assert.is(source.read.details.at(-1), 'dropped 2 arcs without a reverse');
  }
  assert.match(
    (await read(arcs.join('\n'))).read.details.join(),
    /2 edges listed in one direction only/,
  );
  const mixed = 'Source,Target,Type\n1,2,Undirected\n2,3,Directed\n';
  assert.is(edgesOf(await read(mixed, 'g', { direction: 'mutual' })), '1–2');
});

test('skips the numbers of nodes and edges, titles and the separator line of Excel', async () => {
  const files = [
    '4 3\n1 2 0.5\n2 3 1\n3 4 2\n',
    '4 4 3\n1 2\n2 3\n3 4\n',
    '4\n3\n1 2\n2 3\n3 4\n',
    '4\n1 2\n2 3\n3 4\n',
    'My little network\n\n1 2\n2 3\n3 4\n',
    'Survey of 2019\nsource,target\n1,2\n2,3\n3,4\n',
    'Survey;;\nExported:;today;\n;;\nfrom;to;weight\n1;2;1\n2;3;1\n3;4;1\n',
    'sep=;\n1;2\n2;3\n3;4\n',
  ];
  for (const content of files) {
    const source = await read(content);
    assert.equal([edgesOf(source), source.warnings], ['1–2 2–3 3–4', []], content);
  }
  assert.is(
    (await read(files[5])).read.format,
    'edge list, columns "source" and "target", from line 2',
  );
});

test('keeps the two kinds of nodes of a bipartite KONECT file apart', async () => {
  const source = await read('% bip unweighted\n% 3 2 2\n1 1\n1 2\n2 1\n', 'out.crime_1.2');
  assert.equal([source.name, edgesOf(source)], ['crime-1.2', 'a1–b1 a1–b2 b1–a2']);
});

test('takes NA for a missing value among numbers and among labels in quotes', async () => {
  for (const content of ['"from","to"\n1,2\n2,NA\nNA,3\n', '1,2\n3,NA\n4,\\N\n']) {
    assert.is(edgesOf(await read(content)), '1–2');
  }
  assert.is(edgesOf(await read('"from","to"\n"ZA","NA"\n"ZA",NA\n')), 'ZA–NA');
});

test("reads networkx's data as one cell", async () => {
  for (const separator of [' ', '\t', ',', ';']) {
    const line = (a: string, b: string, data: string) => [a, b, data].join(separator);
    const content = [line('{x}', 'b"', `{'a': "it's, {1} 2"}`), line('b"', '{}y', '{}  ')];
    assert.equal((await read(content.join('\n'))).graph.labels, ['{x}', 'b"', '{}y'], separator);
    content.push(['c', 'd'].join(separator));
    assert.match(
      await refused(content.join('\n')),
      /line 3: this line has 2 cells, but line 1 has 3/,
    );
  }
});

test('rejects a line that differs from the first with its number', async () => {
  assert.match(await refused('0 1\n# c\n\n7\n'), /g\.txt, line 4: this line has only one cell/);
  assert.match(await refused('0 1\n2;3\n'), /line 2: this line has only one cell/);
  assert.match(await refused('0 1\n2 3 4\n'), /line 2: this line has 3 cells, but line 1 has 2/);
  assert.match(await refused('ann bob 3\nNew York\tBoston\n'), /line 2: this line has a tab/);
  assert.match(await refused('Al,Bo\nCy Di\tEd\n', 'g.csv'), /line 2: this line has only one cell/);
  assert.match(await refused('7\n'), /line 1: this line has only one cell, .* "4 17"/);
  const far = `${'0 1\n'.repeat(100_000)}2 3 4\n`;
  assert.match(await refused(far), /line 100001: this line has 3 cells/);
});

test('rejects a file without edges', async () => {
  for (const content of ['', '\n\n', '# nothing\n', 'source,target\n']) {
    assert.match(await refused(content), /g\.txt: the graph is empty/);
  }
  assert.match(
    await refused('# nothing\n'.repeat(100_000)),
    /the first 256 KiB of the file contain only comments/,
  );
});

test('rejects control characters and huge labels', async () => {
  assert.match(await refused('0 1\na\u0001 b\n'), /line 2: the label "a\\u0001" has control/);
  assert.match(await refused(`0 ${'9'.repeat(2000)}`), /line 1: a label has 2000 characters/);
});

test('reads gzip files by their content, and rejects damaged ones', async () => {
  assert.is(await text(gzipSync('0 1\n1 2\n'), 'g.txt.gz'), '0 1,1 2,2');
  assert.is(await text(gzipSync('0 1\n1 2\n'), 'g.txt'), '0 1,1 2,2');
  assert.is(await text('0 1\n1 2\n', 'g.txt.gz'), '0 1,1 2,2');
  const half = gzipSync('0 1\n1 2\n'.repeat(100)).subarray(0, 30);
  assert.match(await refused(half, 'g.txt.gz'), /the gzip file is damaged or incomplete/);
});

test('reads lines across chunk borders', async () => {
  const edges = Array.from({ length: 60000 }, (_, i) => `${i} ${i + 1}`);
  for (const end of ['\n', '\r\n', '\r']) {
    const { graph } = await read(edges.join(end));
    assert.equal([graph.nodeCount, graph.edgeCount, graph.numbers], [60001, 60000, null]);
  }
  const long = await read(`0 1 # ${'x'.repeat(700_000)}\n1 2`);
  assert.is(adjacencyText(long.graph), '0 1,1 2,2');
});

test('reads random edge lists in any layout', async () => {
  const separator = fc.constantFrom(' ', '\t', ',', ' , ', '  ', ';');
  const after = fc.constantFrom('\n', '\r\n', '\r', '\n\n', ' # c\n', '\n# 1 2\n', '\n%\n', ' \n');
  const line = fc.tuple(fc.nat(12), fc.nat(12), after);
  await fc.assert(
    fc.asyncProperty(fc.array(line, { maxLength: 40 }), separator, async (lines, between) => {
      // All nodes occur, so their numbers are 0..12 in every example.
      const path = Array.from({ length: 12 }, (_, i) => [i, i + 1, '\n']);
      const edges = [...path, ...lines] as [number, number, string][];
      const source = await read(edges.map(([a, b, end]) => `${a}${between}${b}${end}`).join(''));
      const expected = graphFromEdges(
        13,
        Uint32Array.from(edges, ([a]) => a),
        Uint32Array.from(edges, ([, b]) => b),
      );
      assert.equal(source.graph, expected);
    }),
    { seed: 1 },
  );
});

test.run();
