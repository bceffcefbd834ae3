import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { adjacencyText } from '../../adjacency-text.ts';
import { edgesOf, read } from '../content.fixture.ts';
import { messageOf } from '../temporary-file.fixture.ts';

test('finds the ends of edges by names that differ in a number or the last letter', async () => {
  const headers = ['protein1 protein2 score', 'V1 V2 V3', 'author1_id author2_id papers'];
  for (const header of [...headers, 'gene_a gene_b kind', 'nodeA nodeB x', 'hero1 hero2 x']) {
    const { graph, read: said } = await read(`${header}\nann bob 7\nbob cid 8\n`);
    assert.equal(graph.labels, ['ann', 'bob', 'cid'], header);
    assert.match(said.format, /^edge list, columns "\w+" and "\w+"$/);
  }
  for (const header of ['#id\tGene A\tGene B', '#"id"\t"Gene A"\t"Gene B"', '#\tsource\ttarget']) {
    const { graph } = await read(`${header}\n7\tann\tbob\n9\tbob\tcid\n`);
    assert.equal(graph.labels, ['ann', 'bob', 'cid']);
  }
});

test('prefers a pair of id columns, and rejects other ambiguous pairs', async () => {
  const { graph } = await read('name1,id1,name2,id2\nann,1,bob,2\nbob,2,cid,3\n', 'g.csv');
  assert.is(adjacencyText(graph), '1 2,2 3,3');
  assert.is(
    edgesOf(await read('#node1\tnode2\tnode1_id\tnode2_id\nTP53\tATM\t9.a\t9.b\n')),
    'TP53–ATM',
  );
  for (const content of [
    'score1,score2,team1,team2\n1,2,ann,bob\n0,1,bob,cid\n',
    'x1,y1,x2,y2\n1.5,2.5,3.5,4.5\n3.5,4.5,5.5,6.5\n',
    'f1,f2,f3\n0.1,0.2,0.3\n0.4,0.5,0.6\n',
  ]) {
    assert.match(await messageOf(read(content)), /the columns are called/);
  }
});

test('reads nodes whose names look like column names', async () => {
  for (const [a, b, c] of [
    ['node1', 'node2', 'node3'],
    ['V1', 'V2', 'V10'],
    ['n_a', 'n_b', 'n_c'],
  ]) {
    const { graph } = await read(`${a},${b}\n${b},${c}\n${c},${a}\n`, 'g.csv');
    assert.equal([graph.labels, graph.edgeCount], [[a, b, c], 3]);
    assert.equal((await read(`${a} ${b}\n`)).graph.labels, [a, b]);
  }
});

test("recognizes column names by an attribute's name above its values", async () => {
  const headers = ['date,user,friend', 'user,friend,Type', 'user,relation,friend'];
  for (const header of headers) {
    const row = (a: string, b: string) =>
      header
        .replace(/date|type|relation/i, 'x')
        .replace('user', a)
        .replace('friend', b);
    const { graph } = await read(
      [header, row('ann', 'bob'), row('bob', 'cid')].join('\n'),
      'g.csv',
    );
    assert.equal(graph.labels, ['ann', 'bob', 'cid'], header);
  }
  for (const content of ['a,b\n1.0,2.0\n2.0,3.0\n', 'a,b,weight\n1.0,2.0,0.5\n2.0,3.0,0.7\n']) {
    assert.equal((await read(content)).graph.labels, ['1.0', '2.0', '3.0']);
  }
});

test('does not read a weighted graph of two nodes as a matrix', async () => {
  const { graph } = await read('source,target,weight\n0,1,7\n1,0,8\n', 'g.csv');
  assert.equal([graph.nodeCount, graph.edgeCount], [2, 1]);
});

test('reads a semicolon before braces as part of a label', async () => {
  assert.equal((await read('ann; {}\nbob {}\n')).graph.labels, ['ann;', '{}', 'bob']);
  assert.equal((await read('ann; bob; {}\nbob; cid; {}\n')).graph.labels, ['ann', 'bob', 'cid']);
});

test('finds times in the first column, but takes no sorted nodes for times', async () => {
  const contacts = [
    '1240913019\t7\t8\n1240913019\t8\t9\n1240913039\t7\t9\n',
    '20 7 8 A B\n40 8 9 B A\n80 7 9 A A\n',
    't,i,j\n5,7,8\n6,8,9\n7,7,9\n',
  ];
  for (const content of contacts) assert.is(edgesOf(await read(content)), '7–8 7–9 8–9');
  assert.is(edgesOf(await read('20 7 8\n20 8 9\n40 7 9\n60 3 4\n')), '3–4 7–8 7–9 8–9');
  // Users, items and ratings: a rating is sometimes the number of its item.
  const ratings = await read('100 1 2\n100 2 2\n200 3 1\n200 1 3\n300 2 3\n');
  assert.is(ratings.read.format, 'edge list, columns 1 and 2');
  const friends = await read('ann bob friend\ncid dan enemy\n');
  assert.is(edgesOf(friends), 'ann–bob cid–dan');
  assert.equal(friends.warnings, []);
  assert.equal((await read('1 2 900\n2 3 901\n')).warnings, []);
});

test('reads the columns that the user gives, by name or number, in lines of any length', async () => {
  const content = 'when,who,whom,also\n1,ann,bob\n2,bob,cid,dan\n3,eva\n';
  for (const columns of [
    ['who', 'whom'],
    [2, 3],
    ['2', 'whom'],
  ]) {
    const source = await read(content, 'g.csv', { columns, header: true });
    assert.equal([edgesOf(source), source.graph.nodeCount], ['ann–bob bob–cid', 4]);
    assert.match(source.warnings[0], /line 4 lacks a node, so no edge was added\.$/);
  }
  const named = await read(content, 'g.csv', { columns: ['who', 'whom', 'also'] });
  assert.equal([edgesOf(named), named.warnings], ['ann–bob bob–cid bob–dan', []]);
  assert.is(named.read.format, 'edge list, columns "who", "whom" and "also"');
  assert.match(
    await messageOf(read(content, 'g.csv', { columns: ['who', 5] })),
    /--columns: there is no column 5; use numbers from 1 to 4, or the names "when", "who"/,
  );
});

test('keeps the numbers of edges by name, and chooses the weights', async () => {
  const table = 'source;target;Weight;km;kind\na;b;0,5;12;x\nb;c;1e3;-0.25;y\nb;a;2;;z\n';
  assert.is(edgesOf(await read(table), 'weight'), 'a–b:2.5 b–c:1000');
  assert.is(edgesOf(await read(table), 'km'), 'a–b:NaN b–c:-0.25');
  assert.is(edgesOf(await read(table, 'g', { weight: 4 }), 'weight'), 'a–b:NaN b–c:-0.25');
  assert.is(edgesOf(await read(table, 'g', { weight: 'count' }), 'weight'), 'a–b:2 b–c:1');
  assert.match(
    await messageOf(read(table, 'g', { weight: 'kind' })),
    /--weight kind: the edges have no such numeric attribute; choose from Weight, km, count/,
  );
  assert.is(
    edgesOf(await read("1 2 {'weight': np.float64(2.5), 'a': 'x'}\n2 3 {'weight': 3}\n"), 'weight'),
    '1–2:2.5 2–3:3',
  );
  // Times of contacts and kinds of relations are no weights.
  for (const content of [
    '1 2 70\n1 2 80\n2 3 90\n',
    '1 2 1082040961\n2 3 1082155839\n',
    '1|2|-1\n2|3|0\n',
  ])
    assert.equal([...(await read(content)).listedEdges.attributes.keys()], ['column3']);
});

test('reads a weight as the nearest number', async () => {
  const digits = fc.stringMatching(/^-?\d{1,18}(\.\d{1,24})?(e-?\d)?$/);
  await fc.assert(
    fc.asyncProperty(digits, async (text) => {
      const { listedEdges } = await read(`source target weight\na b ${text}\n`);
      assert.is(listedEdges.attributes.get('weight')[0], Number(text));
    }),
    { numRuns: 300, seed: 1 },
  );
});

test('accepts the unnamed column of row numbers of R and pandas', async () => {
  for (const start of [0, 1]) {
    const { graph } = await read(`  source target\n${start} ann bob\n${start + 1} bob cid\n`);
    assert.equal(graph.labels, ['ann', 'bob', 'cid']);
  }
  const ring = await read('0,1,5\n1,2,7\n2,3,1\n3,0,2\n', 'g.csv');
  assert.is(adjacencyText(ring.graph), '0 1 3,1 2,2 3,3');
});

test('skips lines with only separators, as written by Excel', async () => {
  for (const quote of ['', '"']) {
    const rows = ['source;target;', ';;', 'ann;bob;', ';;', `${quote}bob${quote};cid;`, ';;', ';;'];
    const { graph } = await read(rows.join('\r\n'), 'g.csv');
    assert.equal([graph.labels, graph.edgeCount], [['ann', 'bob', 'cid'], 2]);
  }
});

test('reads KONECT files that mix tabs and blanks', async () => {
  const konect = '% asym posweighted\n% 3 4 4\n1 2\t3 9\n2 3\t1 9\n3 4\t1 9\n';
  for (const content of ['1\t2\n2 3\n3\t4\n', '1 2\n2\t3\n3 \t4\n', konect]) {
    assert.is(adjacencyText((await read(content)).graph), '1 2,2 3,3 4,4');
  }
  assert.match(await messageOf(read('ann bob\ncid\tdan\n')), /line 2: this line has a tab/);
});

test('reads several columns with decimal commas', async () => {
  const { graph } = await read('ann;bob;0,5;0,7\nbob;cid;1,25;3\n', 'g.csv');
  assert.equal(graph.labels, ['ann', 'bob', 'cid']);
});

test.run();
