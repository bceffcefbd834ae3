import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { adjacencyText } from '../../adjacency-text.ts';
import { attributesOf, listedOf, messageOf, readWith } from '../temporary-file.fixture.ts';
import { readGexf } from './gexf.ts';

const head = `<?xml version='1.0' encoding='utf-8'?>
<gexf xmlns="http://www.gexf.net/1.2draft" version="1.2">`;
const nodes = '<nodes><node id="0" label="0"/><node id="5" label="five"/><node id="9"/></nodes>';

const read = (content: string) => readWith(readGexf, 'g.gexf', content);
const refused = (content: string) => messageOf(read(content));
const gexf = (edges: string, type = 'defaultedgetype="undirected"') =>
  `${head}\n<graph ${type}>${nodes}\n<edges>${edges}</edges></graph></gexf>`;

test('reads nodes and edges, with labels and weights', async () => {
  const source = await read(
    gexf(
      '<edge id="0" source="5" target="0" weight="2"/><edge id="0" source="9" target="9"/><edge id="1" source="0" target="5"/>',
    ),
  );
  assert.is(adjacencyText(source.graph), '0 5,5,9');
  assert.equal(listedOf(source), ['5 0 weight=2', '9 9 weight=1', '0 5 weight=1']);
  assert.equal(attributesOf(source), { label: { 0: '0', 5: 'five' } });
  assert.equal(source.warnings, []);
});

test('reads a graph without edges', async () => {
  assert.is((await read(gexf(''))).graph.nodeCount, 3);
});

test('names values by the titles of their columns', async () => {
  const value = '<attvalues><attvalue for="0" value="7"/></attvalues>';
  const source = await read(
    `${head}<graph mode="static" name=""><attributes class="node"><attribute id="0" title="club"/><attribute id="1" title="age"><default>3</default></attribute></attributes><attributes class="edge"><attribute id="0" title="since"/></attributes><nodes><node id="a">${value}<viz:color xmlns:viz="http://www.gexf.net/1.2draft/viz" r="1"/></node></nodes><edges><edge source="a" target="a">${value}</edge></edges></graph></gexf>`,
  );
  assert.equal(attributesOf(source), { club: { a: '7' }, age: { a: '3' } });
  assert.equal(listedOf(source), ['a a since=7']);
  assert.equal(source.warnings, []);
});

test('uses the direction of an edge, or that of the graph if it has none', async () => {
  const edge = (type: string) => `<edge source="0" target="5"${type}/>`;
  const cases: [graph: string, edge: string, isArc: boolean][] = [
    ['', '', false],
    ['', ' type=""', false],
    ['defaultedgetype="mutual"', '', false],
    ['defaultedgetype="directed"', ' type="undirected"', false],
    ['defaultedgetype="directed"', ' type="Mutual"', false],
    ['defaultedgetype=" Directed"', '', true],
    ['defaultedgetype="undirected"', ' type="DIRECTED"', true],
  ];
  for (const [ofGraph, type, isArc] of cases) {
    const { graph, hasOneWayArcs = false } = await read(gexf(edge(type), ofGraph));
    assert.is(graph.edgeCount, 1);
    assert.is(hasOneWayArcs, isArc, `${ofGraph} ${type}`);
  }
  assert.match(
    await refused(gexf(edge(' type="dir"'))),
    /line 4: this <edge> has type="dir"; use one of directed, undirected, mutual$/,
  );
  assert.match(
    await refused(gexf('', 'defaultedgetype="constructor"')),
    /line 3: this <graph> has/,
  );
});

test('warns that times are ignored', async () => {
  const { graph, warnings } = await read(
    `${head}<graph mode="dynamic" start="1"><nodes><node id="1" start="0" end="5"/><node id="2"><spells><spell start="0"/></spells></node></nodes><edges><edge source="1" target="2"><spells/></edge></edges></graph></gexf>`,
  );
  assert.is(adjacencyText(graph), '1 2,2');
  assert.match(warnings[0], /g\.gexf: ignored the times in this dynamic graph/);
  assert.is(warnings.length, 1);
});

test('reads nested nodes, and warns that the hierarchy is ignored', async () => {
  const { graph, warnings } = await read(
    `${head}<graph><nodes><node id="a"><nodes><node id="b" pid="a"/><node id="c"/></nodes><edges><edge source="b" target="c"/></edges></node></nodes><nodes><node id="d"/></nodes><edges><edge source="a" target="d"/></edges></graph></gexf>`,
  );
  assert.equal(graph.labels, ['a', 'b', 'c', 'd']);
  assert.is(adjacencyText(graph), '0 3,1 2,2,3');
  assert.match(warnings[0], /ignored the hierarchy/);
});

test('skips misplaced nodes and edges with a warning', async () => {
  const { graph, warnings } = await read(
    `${head}<nodes><node id="x"/></nodes><graph><node id="y"/>${nodes}<edges><edge source="0" target="5"/><node id="z"/><edge source="0" target="9"><edge source="5" target="9"/></edge><e:edge xmlns:e="e" source="5" target="9"/></edges><edge source="5" target="9"/></graph></gexf>`,
  );
  assert.is(adjacencyText(graph), '0 5 9,5,9');
  assert.match(
    warnings[0],
    'g.gexf: skipped <nodes> in <gexf> (1), <node> in <graph> (1), <node> in <edges> (1), <edge> in <edge> (1), <e:edge> in <edges> (1), <edge> in <graph> (1): GEXF does not allow nodes and edges in these positions.',
  );
});

test('reads labels that are also properties of objects', async () => {
  const names = ['constructor', '__proto__', 'toString'];
  const { graph } = await read(
    `${head}<graph><nodes>${names.map((name) => `<node id="${name}"/>`).join('')}</nodes><edges><edge source="__proto__" target="constructor"/><edge source="toString" target="__proto__"/><edge source="__proto__" target="toString"/></edges></graph></gexf>`,
  );
  assert.equal(graph.labels, names);
  assert.is(adjacencyText(graph), '0 1,1 2,2');
  assert.equal(Object.keys(Object.prototype), []);
});

test('rejects incomplete nodes and edges', async () => {
  assert.match(
    await refused(gexf('<edge source="0"/>')),
    /line 4: this <edge> has no attribute "target"/,
  );
  assert.match(
    await refused(gexf('<edge source="0" target="7"/>')),
    /line 4: the target of this edge is "7", but no node has this id/,
  );
  const node = (attributes: string) =>
    `${head}\n<graph><nodes>\n<node${attributes}/></nodes></graph></gexf>`;
  assert.match(await refused(node('')), /line 4: this <node> has no attribute "id"/);
  assert.match(
    await refused(node(' id="&#10;"')),
    /line 4: the label "\\n" has control characters/,
  );
  assert.match(await refused(`${head}<graph><nodes/></graph></gexf>`), /the graph is empty/);
  assert.match(
    await refused(`${head}<graph><node id="a"/></graph></gexf>`),
    /the graph is empty.* skipped <node> in <graph> \(1\)/,
  );
  assert.match(
    await refused(`${head}<graph/>\n<graph/></gexf>`),
    /line 3: the file has a second <graph>/,
  );
});

test.run();
