import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { edgesOf, read } from '../content.fixture.ts';
import { messageOf } from '../temporary-file.fixture.ts';

test('reads METIS under any name, with blank lines as nodes without edges', async () => {
  for (const name of ['g.graph', 'g.txt', 'g.adjlist', 'g']) {
    const source = await read('% made\n5 2\n2\n1 4\n\n2\n% a comment\n', name);
    assert.equal(
      [source.read.format, edgesOf(source), source.graph.nodeCount],
      ['METIS', '1–2 2–4', 5],
    );
    // All lines of a ring have two cells, as in an edge list.
    assert.is(edgesOf(await read('4 4\n2 4\n1 3\n2 4\n1 3\n', name)), '1–2 1–4 2–3 3–4');
  }
});

test('reads the weights of edges, and skips those of nodes', async () => {
  const files = ['3 2 1\n2 7\n1 7 3 8\n2 8\n', '3 2 011 2\n9 9 2 7\n9 9 1 7 3 8\n9 9 2 8\n'];
  for (const content of files) assert.is(edgesOf(await read(content), 'weight'), '1–2:7 2–3:8');
});

test('skips the sizes of nodes, which come before their weights', async () => {
  const files = ['3 2 100\n9 2\n9 1 3\n9 2\n', '3 2 110\n9 8 2\n9 8 1 3\n9 8 2\n'];
  for (const content of files) assert.is(edgesOf(await read(content)), '1–2 2–3');
});

test('tells a ring that is larger than the sample from an edge list with the same first line', async () => {
  const nodes = Array.from({ length: 3000 }, (_, node) => node);
  const metis = nodes.map((node) => `${((node + 2999) % 3000) + 1} ${((node + 1) % 3000) + 1}`);
  const edges = nodes.map((node) => `${node + 1} ${((node + 1) % 3000) + 1}`);
  const [a, b] = await Promise.all(
    [metis, edges].map((lines) => read(`3000 3000\n${lines.join('\n')}`)),
  );
  assert.equal(
    [a.read.format, b.read.format],
    ['METIS', 'edge list, columns 1 and 2, from line 2'],
  );
  assert.equal(a.graph, b.graph);
});

test('rejects a file that contradicts its first line', async () => {
  const refused = (content: string) => messageOf(read(content, 'g.graph'));
  assert.match(await refused('3 3\n2\n1 3\n2\n'), /declares 3 edges, but has 2/);
  assert.match(
    await refused('2 1\n2\n1 3\n'),
    /line 3: found "3" instead of an integer from 1 to 2/,
  );
  assert.match(await refused('2 1\n2\n1\n1 2\n'), /line 4: .* this line would add another node/);
  assert.match(await refused('999999999 2\n2\n1 3\n2\n'), /declares 999999999 nodes, but has 3/);
});

test.run();
