import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { adjacencyText } from '../adjacency-text.ts';
import { readGml } from './gml.ts';
import { attributesOf, listedOf, messageOf, readWith } from './temporary-file.fixture.ts';

const read = (content: string) => readWith(readGml, 'g.gml', content);
const refused = (content: string) => messageOf(read(content));

test('reads labels as written by networkx, with attributes', async () => {
  const source = await read(`Creator "someone [ on ] a day"
graph
[
  # a comment ]
  multigraph 1
  node [ id 7 label "Z&#252;rich &#38; &quot;co&quot; &eacute;" ]
  node [ id 8 label "007" pos 1 pos 2 graphics [ x 1 y 2 ] ]
  edge [ source 8 target 7 weight 1.5 ]
  edge [ source 7 target 8 ]
]`);
  const zurich = 'Zürich & "co" &eacute;';
  assert.equal(source.graph.labels, [zurich, '007']);
  assert.is(source.graph.edgeCount, 1);
  assert.equal(listedOf(source), [`007 ${zurich} weight=1.5`, `${zurich} 007 weight=NaN`]);
  assert.equal(attributesOf(source).id, { [zurich]: '7', '007': '8' });
  assert.equal(attributesOf(source).pos, { '007': '' });
  assert.equal(source.warnings, []);
});

test('reads names as labels, as written by igraph', async () => {
  const { graph, warnings } = await read(
    'graph [ node [ id 0 name "ann" ] node [ id 1 name "bob" ] edge [ source 0 target 1 ] ]',
  );
  assert.equal(graph.labels, ['ann', 'bob']);
  assert.equal(warnings, []);
});

test('uses ids if labels are missing or not unique', async () => {
  const edge = 'edge [ source 5 target 10 ]';
  const numbered = await read(`graph [ node [ id 10 ] node [ id 5 ] ${edge} ]`);
  assert.is(adjacencyText(numbered.graph), '5 10,10');
  assert.equal(numbered.warnings, []);
  for (const label of ['label "a"', '']) {
    const {
      graph,
      read: about,
      attributes,
    } = await read(`graph [ node [ id 10 label "a" ]\nnode [ id 5 ${label} ] ${edge} ]`);
    assert.equal([...graph.numbers!], [5, 10]);
    assert.match(
      about!.format,
      /^GML, nodes named by id because (labels repeat|some have no label)$/,
    );
    assert.is(attributes!.get('label')!.get('10'), 'a');
  }
});

test('warns about nodes outside the graph', async () => {
  for (const other of ['node 3', 'group [ node [ id 2 ] ]']) {
    const { graph, warnings } = await read(`graph [ graphics [ x 1 ] node [ id 1 ]\n${other} ]`);
    assert.is(graph.nodeCount, 1);
    assert.match(warnings[0], /skipped "(node|group)" in line 2/);
  }
});

test('reads arcs', async () => {
  const items = 'node [ id 1 label "Zürich" ] node [ id 2 label "b" ] edge [ source 1 target 2 ]';
  for (const text of [`graph [ directed 1 ${items} ]`, `directed 1 graph [ ${items} ]`]) {
    const { graph, hasOneWayArcs } = await readWith(readGml, 'g.gml', text);
    assert.equal(graph.labels, ['Zürich', 'b']);
    assert.ok(hasOneWayArcs);
  }
});

test('rejects invalid files with their line', async () => {
  const nodes = 'node [ id 1 ]\nnode [ id 2 ]';
  for (const [content, message] of [
    [
      `graph [ ${nodes} edge [ source 1 target 3 ] ]`,
      /line 2: the target of this edge is "3", but no node/,
    ],
    [`graph [ ${nodes} edge [ source 1 ] ]`, /line 2: this edge must have exactly one target/],
    [
      `graph [ ${nodes} edge [ source 1 target 1 target 2 ] ]`,
      /this edge must have exactly one target/,
    ],
    [`graph [ ${nodes}\nnode [ label "a" ] ]`, /line 3: this node must have exactly one id/],
    [`graph [ ${nodes}`, /line 2: invalid GML: the file ends too early/],
    [`graph [ ${nodes} ] ]`, /line 2: invalid GML: \] is unexpected/],
    ['graph [ node [ id "1 ] ]', /line 1: invalid GML: a quoted string has no closing/],
    ['<?xml version="1.0"?>', /line 1: invalid GML: found "<\?xml" instead of a key/],
    ['graph [ ] graph [ ]', /one "graph \[ … \]", but this file has 2/],
    ['graph [ ]', /the graph is empty/],
  ] as const) {
    assert.match(await refused(content), message);
  }
});

test('reads deeply nested lists', async () => {
  const depth = 100_000;
  const deep = `a ${'[ a '.repeat(depth)} 1 ${']'.repeat(depth)}`;
  const { graph } = await read(`graph [ node [ id 1 ${deep} ] ]`);
  assert.is(graph.nodeCount, 1);
});

test('reads or rejects any text', () =>
  fc.assert(
    fc.asyncProperty(
      fc.array(
        fc.constantFrom(
          'graph',
          'node',
          'edge',
          'id',
          'source',
          'target',
          'label',
          '[',
          ']',
          '1',
          '"a',
          '"',
          '#',
          '\n',
          '&#0;',
          '__proto__',
        ),
      ),
      async (words) => {
        await read(words.join(' ')).catch((error) => assert.is(error.name, 'GossipError', error));
      },
    ),
    { seed: 1 },
  ));

test.run();
