import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { adjacencyText } from '../../adjacency-text.ts';
import { attributesOf, listedOf, messageOf, readWith } from '../temporary-file.fixture.ts';
import { readGraphml } from './graphml.ts';

const head = `<?xml version='1.0' encoding='utf-8'?>
<graphml xmlns="http://graphml.graphdrawing.org/xmlns">
<key id="d0" for="edge" attr.name="weight" attr.type="long"/>
<key id="d1" for="node" attr.name="club" attr.type="string"/>`;
const nodes = '<node id="0"><data key="d1">A</data></node><node id="5"/><node id="9"/>';

const read = (content: string) => readWith(readGraphml, 'g.graphml', content);
const refused = (content: string) => messageOf(read(content));
const graphml = (edges: string, type = 'undirected') =>
  `${head}\n<graph edgedefault="${type}">${nodes}\n${edges}</graph></graphml>`;

test('reads nodes, edges and parallel edges with the same id, with their data', async () => {
  const source = await read(
    graphml(
      '<edge id="0" source="5" target="0"><data key="d0">2</data></edge><edge id="0" source="9" target="9"/><edge id="1" source="0" target="5"/>',
    ),
  );
  assert.is(adjacencyText(source.graph), '0 5,5,9');
  assert.equal(listedOf(source), ['5 0 weight=2', '9 9 weight=NaN', '0 5 weight=NaN']);
  assert.equal(attributesOf(source), { club: { 0: 'A' } });
});

test('reads ids that are not integers as labels, in the order of the nodes', async () => {
  const { graph } = await read(
    `${head}<graph edgedefault="undirected"><edge source="n0" target="n1"/><node id="n1"/><node id="n0"/></graph></graphml>`,
  );
  assert.equal(graph.labels, ['n1', 'n0']);
  assert.is(graph.edgeCount, 1);
});

test('reads yEd files with unnamed keys, ports and groups', async () => {
  const yed = (content: string) =>
    `<graphml xmlns:y="http://www.yworks.com/xml/graphml"><key for="port" id="p" yfiles.type="x"/><key for="node" id="d6" yfiles.type="y"/><graph edgedefault="undirected" parse.nodes="1"><data key="d0"/><node id="n0"><data key="d6"><y:ShapeNode><y:Fill/><y:NodeLabel>ann<y:LabelModel/>\t</y:NodeLabel><y:NodeLabel>b</y:NodeLabel></y:ShapeNode></data>${content}</node></graph><data key="d7"><y:Resources/></data></graphml>`;
  const source = await read(yed('<port name="north"/>'));
  assert.equal(attributesOf(source), { label: { n0: 'ann' } });
  assert.equal(source.warnings, []);
  assert.match(
    await refused(yed('\n<graph id="n0:"/>')),
    /line 2: the file has a second <graph>.*without nested graphs/,
  );
});

test('uses the direction of an edge, or that of the graph if it has none', async () => {
  const edge = (directed: string) => `<edge source="0" target="5" ${directed}/>`;
  for (const directed of ['true', '1', 'True', 'TRUE']) {
    const { hasOneWayArcs } = await read(graphml(edge(`directed="${directed}"`)));
    assert.ok(hasOneWayArcs);
  }
  for (const undirected of ['false', '0', 'False']) {
    const { graph, warnings } = await read(graphml(edge(`directed="${undirected}"`), 'directed'));
    assert.is(graph.edgeCount, 1, undirected);
    assert.equal(warnings, []);
  }
  assert.ok((await read(graphml(edge(''), 'Directed'))).hasOneWayArcs);
  assert.match(
    await refused(graphml(edge('directed="yes"'))),
    /this <edge> has directed="yes"; use one of /,
  );
});

test('rejects hyperedges', async () => {
  assert.match(
    await refused(graphml('\n<hyperedge><endpoint node="0"/></hyperedge>')),
    /g\.graphml, line 7: this <hyperedge> is not supported, because it may join more than two nodes/,
  );
});

test('does not read elements within data', async () => {
  const { graph, warnings } = await read(
    `${head}<graph><node id="a"><data key="d1"><node id="b"/><edge source="a" target="b"/><graph/></data></node></graph></graphml>`,
  );
  assert.is(graph.nodeCount, 1);
  assert.equal(warnings, []);
});

test('skips misplaced nodes and edges with a warning', async () => {
  const { graph, warnings } = await read(
    `${head}<graph><nodes><node id="x"/></nodes><node id="a"><edge source="a" target="a"/></node><locator/></graph></graphml>`,
  );
  assert.equal(graph.labels, ['a']);
  assert.match(
    warnings[0],
    'skipped <nodes> in <graph> (1), <edge> in <node> (1), <locator> in <graph> (1): ',
  );
});

test('accepts any prefix of the right namespace', async () => {
  const uri = 'http://graphml.graphdrawing.org/xmlns';
  const graph = (x: string, other = x) =>
    `<${x}graph><${x}node id="a"/><${x}node id="b"/><${other}edge source="a" target="b"/></${x}graph>`;
  for (const content of [
    `<graphml>${graph('')}</graphml>`,
    `<graphml xmlns="${uri}/1.0rc">${graph('')}</graphml>`,
    `<ns0:graphml xmlns:ns0="${uri}">${graph('ns0:')}</ns0:graphml>`,
    `<graphml xmlns:ns3="${uri}">${graph('ns3:')}</graphml>`,
    `<graphml xmlns:a="${uri}" xmlns="${uri}">${graph('a:', '')}</graphml>`,
  ]) {
    assert.is(adjacencyText((await read(content)).graph), '0 1,1', content);
  }
  const { warnings: notices } = await read(`<graphml xmlns="urn:x">${graph('')}</graphml>`);
  assert.match(
    notices[0],
    'g.graphml: the file was read as GraphML, although its XML namespace is "urn:x"',
  );
  const edgeOfOthers = `<graphml xmlns="${uri}" xmlns:b="b">${graph('', 'b:')}</graphml>`;
  const { graph: without, warnings } = await read(edgeOfOthers);
  assert.is(without.edgeCount, 0);
  assert.match(warnings[0], 'skipped <b:edge> in <graph> (1)');
  assert.match(
    await refused(`<graphml xmlns="${uri}" xmlns:b="b">${graph('b:')}</graphml>`),
    /this is not GraphML: <graphml> contains no <graph> element/,
  );
});

test('fills in the defaults of keys, up to a limit', async () => {
  const file = (keys: string, more = '') =>
    `<graphml>${keys}<graph><node id="a"><data key="k">1</data></node><node id="b"/>${more}<edge source="a" target="b"/></graph></graphml>`;
  const source = await read(
    file('<key id="k" for="all" attr.name="size"><default>5</default></key>'),
  );
  assert.equal(attributesOf(source), { size: { a: '1', b: '5' } });
  assert.equal(listedOf(source), ['a b size=5']);
  const many = (text: (i: number) => string) =>
    Array.from({ length: 2100 }, (_, i) => text(i)).join('');
  const { warnings } = await read(
    file(
      many((i) => `<key id="k${i}" for="node"><default>x</default></key>`),
      many((i) => `<node id="${i}"/>`),
    ),
  );
  assert.match(warnings[0], /ignored the default values of attributes/);
});

test.run();
