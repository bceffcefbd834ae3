import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { adjacencyText } from '../adjacency-text.ts';
import { readPajek } from './pajek.ts';
import { attributesOf, listedOf, messageOf, readWith } from './temporary-file.fixture.ts';

const read = (content: string) => readWith(readPajek, 'g.net', content);
const refused = (content: string) => messageOf(read(content));

test('reads labels with and without quotes and all sections', async () => {
  const source = await read(
    [
      '*Network friends',
      '% a comment',
      '*Vertices 5',
      '1 "New York" 0.1 0.2 0.5 ellipse ic "Dark Red"',
      '2 007 0.0 0.0 ellipse',
      '3 a\u00a0b',
      '4\tc"d',
      '5 "*Edges"',
      '*Edges :1 "knows"',
      '1 2 1.5',
      '*Edgeslist',
      '2 3 4',
      '*Arcs',
      '4 5',
      '5 4',
      '*Arcslist',
    ].join('\r\n'),
  );
  const { graph, warnings } = source;
  assert.equal(graph.labels, ['New York', '007', 'a\u00a0b', 'c"d', '*Edges']);
  assert.equal([...graph.neighbors], [1, 0, 2, 3, 1, 1, 4, 3]);
  assert.equal(warnings, []);
  assert.equal(listedOf(source).slice(0, 2), ['New York 007 weight=1.5', '007 a\u00a0b weight=1']);
});

test('uses numbers if labels are missing or not unique', async () => {
  const numbered = await read('*vertices 3\n*edges\n1 3\n');
  assert.is(adjacencyText(numbered.graph), '1 3,2,3');
  assert.equal(numbered.warnings, []);
  for (const second of ['2 "a"', '']) {
    const { graph, read: about } = await read(`*Vertices 2\n1 "a"\n${second}\n*Edges\n1 2`);
    assert.equal([...graph.numbers!], [1, 2]);
    assert.match(about!.format, /^Pajek, nodes named by id because/);
  }
});

test('reads arcs as edges, or only those with a reverse', async () => {
  const arcs = '*Vertices 3\n1 ann\n2 bob\n*Arcs\n1 2\n2 1\n1 2\n2 3\n';
  assert.match((await read(arcs)).read.details.join(), '1 without a reverse');
  assert.equal((await read(`${arcs}3 2`)).warnings, []);
  const { graph } = await readWith(readPajek, 'g.net', arcs, { direction: 'mutual' });
  assert.is(adjacencyText(graph), '1 2,2,3');
});

test('reads a matrix, also of two modes', async () => {
  const square = await read('*Vertices 3\n*Matrix\n0 1 0\n1 0 1\n0 1 0');
  assert.is(adjacencyText(square.graph), '1 2,2 3,3');
  assert.is(square.listedEdges, undefined);
  const twoModes = await read('*Vertices 5 2\n*Matrix\n1 0 2.5\n0 1 0');
  assert.equal(listedOf(twoModes), ['1 3 weight=1', '1 5 weight=2.5', '2 4 weight=1']);
  assert.equal(twoModes.warnings, []);
});

test('reads the partitions and vectors of a project as attributes', async () => {
  const source = await read(
    '*Partition club.clu\n*Vertices 2\n1\n2\n*Network n\n*Vertices 2\n*Edges\n1 2\n*Vector "age"\n*Vertices 2\n30\n4.5\n*Cluster c\n1\n*Vector other\n*Vertices 1\n7',
  );
  assert.is(source.graph.edgeCount, 1);
  assert.equal(attributesOf(source), { club: { 1: '1', 2: '2' }, age: { 1: '30', 2: '4.5' } });
});

test('rejects ambiguous lines and other files with their line', async () => {
  for (const [content, message] of [
    ['*Vertices 1\n1 New York', /line 2: put labels with spaces in quotes/],
    ['*Vertices 1\n1 "say "hi""', /line 2: put labels .* must not contain quotes/],
    ['*Vertices 1\n1 "a" b "c"', /line 2: put labels/],
    ['*Vertices 1\n1 "a" 0 b" 0.0 0.0', /line 2: put labels/],
    ['*Vertices 2\n1 a\n1 b', /line 3: duplicate vertex 1/],
    ['*Vertices 2\n*Edges\n1 3', /line 3: found "3" instead of a vertex from 1 to 2/],
    ['*Vertices 2\n*Edgeslist\n1 -2', /line 3: found "-2" instead of a vertex/],
    ['*Vertices 2\n*Edges\n1', /line 3: an edge needs two vertices/],
    ['*Vertices 2\n*Matrix\n0 1\n1', /the \*Matrix has 3 numbers instead of 2 rows of 2/],
    ['*Vertices 2\n*Matrix\n0 x', /line 3: found "x" instead of a number/],
    ['*Vertices 2\n*Events', /line 2: \*Events is not supported/],
    ['*Vertices 2\n*Vertices 2', /line 2: the file has a second network/],
    ['*Vertices 999999999', /line 1: \*Vertices needs the number of vertices/],
    ['0 1\n1 2', /line 1: this is not a Pajek network/],
  ] as const) {
    assert.match(await refused(content), message);
  }
});

test('reads or rejects any text', () =>
  fc.assert(
    fc.asyncProperty(
      fc.array(
        fc.constantFrom(
          '*Vertices 2',
          '*Edges',
          '*Arcs',
          '*Edgeslist',
          '*Matrix',
          '*Vector',
          '\n',
          '\r',
          '1',
          '2',
          '3',
          '"a"',
          '"',
          'b',
          '%',
        ),
      ),
      async (words) => {
        await read(words.join(' ')).catch((error) => assert.is(error.name, 'GossipError', error));
      },
    ),
    { seed: 1 },
  ));

test.run();
