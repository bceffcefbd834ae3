import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { numberOf } from '../../graph.ts';
import { read as readFile } from '../content.fixture.ts';
import { readGraphChunks } from '../graph-chunks.ts';
import { messageOf } from '../temporary-file.fixture.ts';

const read = (content: string, name = 'g.csv') => readFile(content, name);
const refused = (content: string, name?: string) => messageOf(read(content, name));

/** Returns the edges of a file as "a–b", in the order of its nodes. */
async function edges(content: string, name?: string): Promise<string[]> {
  const { graph } = await read(content, name);
  const label = (node: number) => graph.labels?.[node] ?? numberOf(graph, node);
  return Array.from({ length: graph.nodeCount }, (_, node) => node).flatMap((node) =>
    [...graph.neighbors.subarray(graph.offsets[node], graph.offsets[node + 1])]
      .filter((other) => other > node)
      .map((other) => `${label(node)}–${label(other)}`),
  );
}

test('rejects an empty end with its line and column, but accepts other empty cells', async () => {
  const table = 'Source,Target,Weight\nann,bob,1\n';
  assert.match(await refused(`${table}bob,,2\n`), /g\.csv, line 3: column "Target" is empty/);
  assert.match(await refused(`${table},bob,2\n`), /line 3: column "Source" is empty/);
  assert.match(await refused('\tann\t3\nann\tbob\t1\n', 'g.tsv'), /line 1: column 1 is empty/);
  assert.match(await refused(`${table}"bob","","2"\n`), /line 3: column "Target" is empty/);
  assert.equal(await edges(`${table}bob,cid,\n`), ['ann–bob', 'bob–cid']);
});

test('finds columns by their names in any order', async () => {
  const names: [string, string][] = [
    [',source,target', '0,ann,bob\n1,bob,cid'],
    ['Id,Source,Target,Weight', '0,ann,bob,1\n1,bob,cid,1'],
    ['weight;FROM;TO', '1;ann;bob\n2;bob;cid'],
    ['"","from","to"', '"1","ann","bob"\n"2","bob","cid"'],
    ['id,name1,name2', '1,ann,bob\n2,bob,cid'],
    [',0,1', '0,ann,bob\n1,bob,cid'],
    ['SOURCE_SUBREDDIT\tTARGET_SUBREDDIT\tPOST_ID', 'ann\tbob\t1\nbob\tcid\t2'],
    [':START_ID,:END_ID,:TYPE', 'ann,bob,KNOWS\nbob,cid,KNOWS'],
    ['# key\tsource\ttarget', '7\tann\tbob\n8\tbob\tcid'],
    ['"from" "to"', '"1" "ann" "bob"\n"2" "bob" "cid"'],
  ];
  for (const [header, rows] of names) {
    const content = `${header}\n${rows}\n`;
    assert.equal(await edges(content), ['ann–bob', 'bob–cid'], header);
    assert.match((await read(content)).read.format, /^edge list, columns ".*" and ".*"$/);
  }
});

test('reads words above numbers as column names, and words above words as an edge', async () => {
  assert.equal(await edges('userId,friendId\n1,2\n2,3\n'), ['1–2', '2–3']);
  assert.equal(await edges('ann,bob\nbob,cid\n'), ['ann–bob', 'bob–cid']);
  assert.equal(await edges('ann,bob\nbob,3\n'), ['ann–bob', 'bob–3']);
});

test('does not take a weighted path for numbered lines, or a small list for a matrix', async () => {
  assert.equal(await edges('0,1,7\n1,2,8\n2,3,5\n'), ['0–1', '1–2', '2–3']);
  for (const content of ['1 2 3\n2 3 1\n3 4 1\n', '1 2 3 9\n2 3 1 8\n3 4 1 7\n'])
    assert.equal(await edges(content), ['1–2', '2–3', '3–4']);
});

test('reads labels that look like another format', async () => {
  const content = '<b>\t{x}\n{x}\t*edges\n*edges\t->\n->\tgraph\ngraph\t[1]\n[1]\ta->b\n';
  for (const name of ['g.tsv', 'g.txt', 'g.adjlist']) {
    const { graph } = await read(content, name);
    assert.equal(graph.labels, ['<b>', '{x}', '*edges', '->', 'graph', '[1]', 'a->b']);
  }
  assert.equal(await edges('gi|1 gi|2\ngi|2 gi|3\n'), ['gi|1–gi|2', 'gi|2–gi|3']);
  assert.equal(await edges('graph node {}\nnode edge {}\n'), ['graph–node', 'node–edge']);
});

test('reads cells in quotes across the borders of chunks', async () => {
  const bytes = Buffer.from('\ufeff"a, ""1"" b","é","x\r\n\r\ny"\r\n"é",b,\r\nb,c,"z"');
  for (let size = 1; size < 9; size++) {
    const chunks = (async function* () {
      for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
    })();
    const { graph } = await readGraphChunks('g.csv', chunks);
    assert.equal([graph.labels, graph.edgeCount], [['a, "1" b', 'é', 'b', 'c'], 3]);
  }
});

test('reads separators, quotes, comments and line ends in quoted cells', async () => {
  const content = '"Doe, A","say ""hi"""\r\n"say ""hi""" , "#bob"\r\n"#bob",Cy\r\n';
  assert.equal(await edges(content), ['Doe, A–say "hi"', 'say "hi"–#bob', '#bob–Cy']);
  assert.equal(await edges('ann,bob,"two\nlines"\nbob,cid,"one"\n'), ['ann–bob', 'bob–cid']);
  assert.match(await refused('ann,"two\nlines"\nann,cid\n'), /line 1: the label "two\\nlines"/);
  for (const end of ['\n', '\r\n', '\r']) {
    const lines = ['ann,bob,"two', 'lines"', 'bob,cid,"one"', 'bob,,"one"'];
    assert.match(await refused(lines.join(end)), /line 4: column 2 is empty/);
  }
  assert.match(await refused('ann,bob\nann,"cid\n'), /line \d: misplaced quote/);
  assert.match(await refused('ann,bob\nann,"c"id\n'), /line 2: misplaced quote/);
  assert.equal(await edges('ann,bob\nann,5" disk\n'), ['ann–bob', 'ann–5" disk']);
  assert.match(await refused('ann,bob\n"ann","cid",3\n'), /line 2: this line has 3 cells/);
});

test('does not read a decimal comma as a separator', async () => {
  assert.equal(await edges('ann;bob;0,5\nbob;cid;1,5\n'), ['ann–bob', 'bob–cid']);
  assert.equal(await edges('1 2 0,5\n2 3 1,5\n', 'g.txt'), ['1–2', '2–3']);
});

test('reads a comma between digits as a separator below a header with commas', async () => {
  assert.equal(await edges('source,target\nbus line 5,7\n7,8\n'), ['bus line 5–7', '7–8']);
  assert.equal(await edges('source,target\n\u00a0a 0,0\n0,b\n'), ['\u00a0a 0–0', '0–b']);
  assert.equal(await edges('source;target;km, rounded\n1;2;0,5\n2;3;1,5\n'), ['1–2', '2–3']);
});

test('reads a file the same with and without quotes', async () => {
  const cell = fc.stringMatching(/^[A-Za-zé0-9_.\-\u00a0]{1,4}( [a-z0-9]{1,3})?$/);
  const separator = fc.constantFrom(',', ';', '\t');
  const end = fc.constantFrom('\n', '\r\n', '\r', '\n\n', '\n  \n');
  const rows = fc.array(fc.tuple(cell, cell), { minLength: 1, maxLength: 20 });
  await fc.assert(
    fc.asyncProperty(rows, separator, end, async (pairs, between, after) => {
      const write = (quote: string) =>
        [['source', 'target'], ...pairs]
          .map((pair) => pair.map((one) => `${quote}${one}${quote}`).join(between) + after)
          .join('');
      const plain = await readFile(write(''), 'g.csv', { missing: ['none'] });
      const quoted = await read(write('"'));
      assert.equal(quoted.graph, plain.graph);
      assert.equal(
        quoted.warnings.map((warning) => warning.replace(/^.*?: /, '')),
        plain.warnings.map((warning) => warning.replace(/^.*?: /, '')),
      );
    }),
    { numRuns: Number(process.env.GOSSIP_FUZZ ?? 60), seed: 1 },
  );
});

test('commas belong to the names if only the cells between blanks recur', async () => {
  assert.equal(await edges('a,+x b,+y 4\nb,+y c,+z 9\n', 'g.txt'), ['a,+x–b,+y', 'b,+y–c,+z']);
  assert.equal(await edges('a x,b y\nb y,c z\n', 'g.txt'), ['a x–b y', 'b y–c z']);
});

test.run();
