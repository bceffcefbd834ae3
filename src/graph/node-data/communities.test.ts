import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { readGraphFile } from '../formats/graph-file.fixture.ts';
import { messageOf, withFile } from '../formats/temporary-file.fixture.ts';
import { withCommunityAttribute } from './attributes.ts';
import { readCommunities } from './index.ts';

/** A graph with the nodes d, b, a, and one with 3, 5, 10. */
const FRIENDS = 'd b\nb a\n';
const NUMBERED = '10 5\n5 3\n';

/** Returns the communities that a file gives to a graph's nodes, and the notices. */
const given = (text: string | Uint8Array, edges = FRIENDS, name = 'c.csv') =>
  withFile('g.txt', edges, async (graph) => {
    const source = await readGraphFile(graph);
    return withFile(name, text, async (file) => {
      const { source: found, notices } = (await readCommunities(file))(source);
      return { communities: found.communities, said: notices.join('\n') };
    });
  });
const refused = (text: string, edges?: string) => messageOf(given(text, edges));

test('reads tables with column names in any order and with any separator', async () => {
  for (const text of [
    'd,7\nb,8\na,7\n',
    'a 7\nb 8\nd 7',
    'b\t8\r\na\t7\r\nd\t7\r\n',
    '# who and where\nnode;community\na;7\nb;8\nd;7\n',
    'community,name\n7,a\n8,b\n7,d\n',
    '\ufeffId,Label,timeset,modularity_class\n0,d,,7\n1,b,,8\n2,a,,7\n',
    '"","x"\n"d",7\n"b",8\n"a",7\n',
    ',node,community\n0,d,7\n1,b,8\n2,a,7\n',
    'graph,node,community\ng,d,7\ng,b,8\ng,a,7\nother,a,1\nother,z,1\n',
    'node,club,community\nd,x,7\nb,x,8\na,y,7\n',
    '{"d": 7,\n "b": "8", "\\u0061": 7}\n',
  ]) {
    const { communities, said } = await given(text);
    assert.is(communities, '7,8,7', `${text}`);
    assert.is(said, '');
  }
  assert.is((await given('10,1\n3,0\n5,2', NUMBERED)).communities, '0,2,1');
});

test('reads a plain list in the order of the nodes and reports that order', async () => {
  const { communities, said } = await given('community\n7\n8\n7\n', NUMBERED);
  assert.is(communities, '7,8,7');
  assert.match(said, /order of the nodes of g: the first line is for "3", the last for "10"/);
  assert.match(await refused('7\n8\n'), /2 communities, but the graph g has 3 nodes/);
});

test('numbers texts in the order of the nodes, not of the rows', async () => {
  for (const text of ['d,"Mr. Hi"\nb,Officer\na,3\n', 'a,3\nb,Officer\nd,Mr. Hi\n']) {
    const { communities, said } = await given(text);
    assert.is(communities, '0,1,2');
    assert.match(said, /communities are numbered: "Mr. Hi" is 0, "Officer" is 1, "3" is 2/);
  }
});

test('points out communities that look alike', async () => {
  const { communities, said } = await given('d,red\nb,blue\na,Red.\n');
  assert.is(communities, '0,1,2');
  assert.match(said, '"red" and "Red." are read as two communities');
});

test('requires exactly one community for each node', async () => {
  assert.match(await refused('d,1\nb,1\na,1\nzed,1'), /c\.csv, line 4: graph g has no node "zed"/);
  assert.match(await refused('d,1\nb,1\n'), /c\.csv: node "a" of graph g is missing/);
  assert.match(await refused('d,1\nb,1\nd,1\n'), /line 3: node "d" is already on line 1/);
  assert.match(
    await refused('{"d": 1,\n"d": 2,\n"a": 1}'),
    /line 2: node "d" is already on line 1/,
  );
  assert.match(await refused('d,1\nb,\na,1\n'), /line 2: node "b" has no community/);
  assert.match(
    await refused('d,1\nb,1,2\na,1\n'),
    /line 2: this line has 3 cells, but line 1 has 2; .* separator \(.*comma/,
  );
  assert.match(await refused('d,1,2\nb,1,2\na,1,2\n'), /line 1: the first line must have column n/);
  assert.match(
    await refused('node,club,block\nd,1,2\n'),
    /may hold the communities: club, block\. Rename/,
  );
  assert.match(await refused('node,x,y\nd,1,2\n'), /no column has the name "community"/);
  assert.match(await refused('{"d": 1,\n"b": [1]}'), /line 2: the entry "b" is a list/);
  assert.match(await refused('{}'), /the table is empty/);
  assert.match(await refused('{"d": 1,\n"\\x": 1}'), /line 2: invalid JSON/);
  assert.match(await refused('0,'.repeat(200_000)), /line 1: this line has more than 1000 cells/);
  assert.match(await refused('# nothing\n\n'), /c\.csv: the file is empty/);
});

/** Returns the communities in the attributes of a file's nodes. */
const ofAttributes = (name: string, text: string) =>
  withFile(name, text, async (file) => {
    const found = withCommunityAttribute(await readGraphFile(file));
    return found && { communities: found.source.communities, said: found.notices.join('\n') };
  });

const graphml = (...nodes: string[]) =>
  `<graphml xmlns="http://graphml.graphdrawing.org/xmlns"><key id="v" for="node" attr.name="membership"/>
<key id="c" for="node" attr.name="community"/><graph edgedefault="undirected">${nodes
    .map((data, node) => `<node id="${node}">${data}</node>`)
    .join('\n')}</graph></graphml>`;

test('reads communities from node attributes of networkx, Gephi, igraph and d3', async () => {
  const gephi = `<gexf xmlns="http://gexf.net/1.3"><graph defaultedgetype="undirected">
<attributes class="node"><attribute id="modularity_class" title="Modularity Class" type="integer"/></attributes>
<nodes><node id="a"><attvalues><attvalue for="modularity_class" value="4"/></attvalues></node>
<node id="b"><attvalues><attvalue for="modularity_class" value="2"/></attvalues></node></nodes></graph></gexf>`;
  assert.is((await ofAttributes('g.gexf', gephi))?.communities, '4,2');
  const igraph = graphml('<data key="v">2</data>', '<data key="v">\n1</data>');
  assert.is((await ofAttributes('g.graphml', igraph))?.communities, '2,1');
  const texts = graphml('<data key="v">R&amp;D</data>', '<data key="v"><![CDATA[<x>]]></data>');
  assert.match((await ofAttributes('g.graphml', texts))?.said ?? '', /"R&D" is 0, "<x>" is 1/);
  const d3 = {
    nodes: [
      { id: 'Myriel', group: 1 },
      { id: 'Napoleon', group: 2 },
    ],
    links: [],
  };
  const found = await ofAttributes('g.json', JSON.stringify(d3));
  assert.is(found?.communities, '1,2');
  assert.match(found?.said ?? '', /g\.json: communities are read from the node attribute "group"$/);
  const gml = 'graph [ node [ id 3 block 1 ] node [ id 2 block 0 ] ]';
  assert.is((await ofAttributes('g.gml', gml))?.communities, '0,1');
  assert.is(await ofAttributes('g.txt', FRIENDS), null);
});

test('rejects ambiguous attributes, but prefers the name community', async () => {
  const node = '<data key="v">2</data>';
  const both = '<data key="v">2</data><data key="c">5</data>';
  assert.is((await ofAttributes('g.graphml', graphml(both, both)))?.communities, '5,5');
  assert.match(
    await messageOf(ofAttributes('g.graphml', graphml(node, ''))),
    /node "1" of graph g has no community: set its attribute "membership"/,
  );
  // Dynamic graphs have such attributes.
  assert.match(
    await messageOf(ofAttributes('g.graphml', graphml(node, node + node + node))),
    /node "1" of graph g has no community/,
  );
  const json = JSON.stringify({ nodes: [{ id: 1, club: 'a', block: 1 }], links: [] });
  assert.match(
    await messageOf(ofAttributes('g.json', json)),
    /may hold the communities: club, block/,
  );
});

test.run();
