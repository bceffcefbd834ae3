import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { adjacencyText } from '../../adjacency-text.ts';
import { messageOf, readWith } from '../temporary-file.fixture.ts';
import { readGexf } from './gexf.ts';

const head = `<?xml version='1.0' encoding='utf-8'?>
<gexf xmlns="http://www.gexf.net/1.2draft" version="1.2">`;
const nodes = '<nodes><node id="0" label="0"/><node id="5" label="five"/><node id="9"/></nodes>';

const read = (content: string) => readWith(readGexf, 'g.gexf', content);
const refused = (content: string) => messageOf(read(content));
const gexf = (edges: string, type = 'defaultedgetype="undirected"') =>
  `${head}\n<graph ${type}>${nodes}\n<edges>${edges}</edges></graph></gexf>`;

test('reads nodes and edges, and lists unused attributes', async () => {
  const { graph, warnings } = await read(
    gexf(
      '<edge id="0" source="5" target="0" weight="2"/><edge id="0" source="9" target="9"/><edge id="1" source="0" target="5"/>',
    ),
  );
  assert.is(adjacencyText(graph), '0 5,5,9');
  assert.match(
    warnings[0],
    /ignored weights and attributes: node label \(1\), edge weight \(1\)\.$/,
  );
  assert.match(warnings[1], /1 self-loop and 1 duplicate edge/);
  assert.is(warnings.length, 2);
});

test('reads a graph without edges', async () => {
  assert.is((await read(gexf(''))).graph.nodeCount, 3);
});

test('counts values by the titles of their columns', async () => {
  const value = '<attvalues><attvalue for="0" value="x"/></attvalues>';
  const { warnings } = await read(
    `${head}<graph mode="static" name=""><attributes class="node"><attribute id="0" title="club"/></attributes><attributes class="edge"><attribute id="0" title="since"/></attributes><nodes><node id="a">${value}<viz:color xmlns:viz="http://www.gexf.net/1.2draft/viz" r="1"/></node></nodes><edges><edge source="a" target="a">${value}</edge></edges></graph></gexf>`,
  );
  assert.match(
    warnings[0],
    /ignored weights and attributes: node color \(1\), edge since \(1\)\.$/,
  );
  assert.match(
    warnings[1],
    /these node attributes are used only with communities: planted .*: club \(1\)\.$/,
  );
});

test('uses the direction of an edge, or that of the graph if it has none', async () => {
  const edge = (type: string) => `<edge source="0" target="5"${type}/>`;
  const cases: [graph: string, edges: string[], directed: number | null][] = [
    ['', ['', ' type="undirected"', ' type="mutual"', ' type=""'], null],
    ['defaultedgetype="mutual"', [''], null],
    ['defaultedgetype="directed"', [' type="undirected"', ' type="Mutual"'], null],
    ['defaultedgetype="directed"', [], null],
    ['defaultedgetype="directed"', [''], 0],
    ['defaultedgetype=" Directed"', [' type="undirected"', ''], 1],
    ['defaultedgetype="undirected"', ['', '', ' type="DIRECTED"', ' type="directed"'], 2],
  ];
  for (const [graph, types, directed] of cases) {
    const content = gexf(types.map((type) => `\n${edge(type)}`).join(''), graph);
    if (directed === null) assert.is((await read(content)).graph.nodeCount, 3, content);
    else {
      const message = await refused(content);
      assert.match(message, `g.gexf, line ${5 + directed}: this <edge> is directed`);
      assert.match(message, 'networkx: graph.to_undirected()');
    }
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
  assert.match(warnings[0], /g\.gexf: ignored the times of a dynamic graph/);
  assert.match(
    warnings[1],
    /ignored weights and attributes: graph start \(1\), node start \(1\), node end \(1\), node spells \(1\), edge spells \(1\)\.$/,
  );
});

test('reads nested nodes, and counts the hierarchy as unused', async () => {
  const { graph, warnings } = await read(
    `${head}<graph><nodes><node id="a"><nodes><node id="b" pid="a"/><node id="c"/></nodes><edges><edge source="b" target="c"/></edges></node></nodes><nodes><node id="d"/></nodes><edges><edge source="a" target="d"/></edges></graph></gexf>`,
  );
  assert.equal(graph.labels, ['a', 'b', 'c', 'd']);
  assert.is(adjacencyText(graph), '0 3,1 2,2,3');
  assert.match(warnings[0], /node hierarchy \(2\), node pid \(1\)\.$/);
});

test('skips misplaced nodes and edges with a warning', async () => {
  const { graph, warnings } = await read(
    `${head}<nodes><node id="x"/></nodes><graph><node id="y"/>${nodes}<edges><edge source="0" target="5"/><node id="z"/><edge source="0" target="9"><edge source="5" target="9"/></edge><e:edge xmlns:e="e" source="5" target="9"/></edges><edge source="5" target="9"/></graph></gexf>`,
  );
  assert.is(adjacencyText(graph), '0 5 9,5,9');
  assert.match(
    warnings[0],
    'g.gexf: skipped <nodes> in <gexf> (1), <node> in <graph> (1), <node> in <edges> (1), <edge> in <edge> (1), <e:edge> in <edges> (1), <edge> in <graph> (1): GEXF does not allow nodes and edges there.',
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
    /line 4: the edge's target "7" does not exist/,
  );
  const node = (attributes: string) =>
    `${head}\n<graph><nodes>\n<node${attributes}/></nodes></graph></gexf>`;
  assert.match(await refused(node('')), /line 4: this <node> has no attribute "id"/);
  assert.match(await refused(node(' id="5"/><node id="5"')), /line 4: duplicate node "5"/);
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
