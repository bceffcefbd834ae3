import { gzipSync } from 'node:zlib';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { adjacencyText } from '../../adjacency-text.ts';
import { graphFromEdges } from '../../csr.ts';
import { messageOf, withFile } from '../temporary-file.fixture.ts';
import { readEdgeList } from './edge-list.ts';

const read = (content: string | Uint8Array, name = 'g.txt') =>
  withFile(name, content, readEdgeList);
const refused = (content: string | Uint8Array, name = 'g.txt') => messageOf(read(content, name));
const text = async (content: string | Uint8Array, name = 'g.txt') =>
  adjacencyText((await read(content, name)).graph);

test('reads files with comments, blank lines, CRLF and a byte order mark', async () => {
  const content = '\ufeff# a comment {}\n%\n\n0 1\r\n\n1 2\n2   3 \n  3 2';
  const source = await read(content);
  assert.is(adjacencyText(source.graph), '0 1,1 2,2 3,3');
  assert.equal(source.warnings.length, 1);
  assert.match(source.warnings[0], /0 self-loops and 1 duplicate edge/);
  assert.equal([source.name, source.adjacencyText, source.valueList], ['g', null, null]);
});

test('reads labels with blanks if tabs, commas or semicolons separate them', async () => {
  for (const separator of ['\t', ',', ', ', ' ,', ';', ' ; ']) {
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
    const { graph } = await read(lines.map((line) => line.join(separator)).join('\n'));
    assert.equal(graph.labels, labels);
  }
  assert.equal((await read('0 0\t0 1\n0 1\t1 1\n')).graph.labels, ['0 0', '0 1', '1 1']);
});

test('reads mixed line ends and UTF-16', async () => {
  assert.is(await text('0 1\r1 2\r2 3\r'), '0 1,1 2,2 3,3');
  assert.is(await text('0 1\r1 2\r\n2 3\n3 4'), '0 1,1 2,2 3,3 4,4');
  const utf16 = Buffer.from('\ufeffSource\tTarget\r\nZoë\tAl\r\n', 'utf16le');
  assert.equal((await read(utf16)).graph.labels, ['Zoë', 'Al']);
  assert.equal((await read(Buffer.from(utf16).swap16())).graph.labels, ['Zoë', 'Al']);
});

test('warns about weights and about removed edges', async () => {
  const source = await read("0 1 {'weight': 3}\n1 2 {'weight': 3, 'since': 1}\n1 1 {}\n1 0 {}\n");
  assert.is(source.warnings.length, 2);
  assert.match(source.warnings[0], /edge weight \(2\), edge since \(1\)/);
  assert.match(source.warnings[1], /1 self-loop and 1 duplicate edge/);
  assert.match(
    (await read('0 1 2.5 7\n1 2 0.5 7\n')).warnings[0],
    /column 3 \(2\), column 4 \(2\)/,
  );
});

test("reads networkx's data as one cell", async () => {
  for (const separator of [' ', '\t', ',', ';']) {
    const line = (a: string, b: string, data: string) => [a, b, data].join(separator);
    const content = [line('{x}', 'b"', `{'a': "it's, {1} 2"}`), line('b"', '{}y', '{}  ')];
    assert.equal((await read(content.join('\n'))).graph.labels, ['{x}', 'b"', '{}y'], separator);
    content.push(['c', 'd'].join(separator));
    assert.match(
      await refused(content.join('\n')),
      /line 3: this line has 2 cells, but the first edge has 3/,
    );
  }
});

test('rejects a line that differs from the first with its number', async () => {
  assert.match(await refused('0 1\n# c\n\n7\n'), /g\.txt, line 4: this line has only one label/);
  assert.match(await refused('0 1\n2;3\n'), /line 2: this line has only one label/);
  assert.match(
    await refused('0 1\n2 3 4\n'),
    /line 2: this line has 3 cells, but the first edge has 2/,
  );
  assert.match(await refused('ann bob 3\nNew York\tBoston\n'), /line 2: this line has a tab/);
  assert.match(
    await refused('Al,Bo\nCy Di\tEd\n', 'g.csv'),
    /line 2: this line has only one label/,
  );
  assert.match(await refused('7\n'), /line 1: this line has only one label; .* "4 17"/);
  const far = `${'0 1\n'.repeat(100_000)}2 3 4\n`;
  assert.match(await refused(far), /line 100001: this line has 3 cells/);
});

test('warns about a first line that may not be an edge', async () => {
  const warned = async (content: string) => (await read(content, 'g.csv')).warnings.join();
  assert.match(
    await warned('u,v\nann,bob\nbob,cid\n'),
    /line 1 joins "u" and "v", which occur in no other/,
  );
  assert.match(await warned('3,3\n0,1\n0,2\n1,2\n'), /line 1 \("3", "3"\) was read as an edge/);
  assert.is(await warned('ann,bob\nbob,cid\ncid,dan\n'), '');
});

test('rejects a file without edges', async () => {
  for (const content of ['', '\n\n', '# nothing\n', 'source,target\n']) {
    assert.match(await refused(content), /g\.txt: the graph is empty/);
  }
  assert.match(await refused('# nothing\n'.repeat(10_000)), /the first 64 KiB are only comments/);
});

test('rejects invalid encodings and huge labels', async () => {
  assert.match(
    await refused(Uint8Array.of(97, 32, 0xff, 10)),
    /line 1: this line is not UTF-8 text/,
  );
  assert.match(await refused('0 1\na\u0001 b\n'), /line 2: the label "a\\u0001" has control/);
  assert.match(await refused(`0 ${'9'.repeat(2000)}`), /line 1: a label has 2000 characters/);
});

test('reads .gz files and rejects damaged ones', async () => {
  assert.is(await text(gzipSync('0 1\n1 2\n'), 'g.txt.gz'), '0 1,1 2,2');
  assert.match(
    await refused('0 1\n', 'g.txt.gz'),
    /g\.txt\.gz: the gzip file is damaged or incomplete/,
  );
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
