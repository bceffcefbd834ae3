import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { stringify } from 'yaml';
import { readGraph } from '../../../apps/library/index.ts';
import { labelOf } from '../../graph.ts';
import { ascendingEdges } from '../../listed-edges.ts';
import type { Reading } from '../reading.ts';

/** Returns the edges of a value, which must be the same in JSON and in YAML. */
async function listEdges(value: unknown, reading?: Reading): Promise<string> {
  const { graph } = await readGraph(JSON.stringify(value), 'g.json', reading);
  assert.equal((await readGraph(stringify(value), 'g.yaml', reading)).graph, graph);
  const { sources, targets } = ascendingEdges(graph);
  const name = (node: number) => labelOf(graph, node);
  return Array.from(sources, (source, edge) => name(source) + name(targets[edge])).join(' ');
}

test('reads a path in each shape', async () => {
  for (const text of [
    '{"p": ["q"], "q": ["r"]}',
    '{"p": {"q": 1, "r": 0}, "q": {"p": 1, "r": 2}, "r": {"p": null}}',
    '{"p": {"q": {}}, "q": {"r": {"weight": 2}}}',
    '{"time": 5, "yggnodes": {"p": {"peers": ["q"], "up": 5}, "q": {"peers": ["r"]}, "r": {"peers": null}}}',
    '[{"name": "Ann", "publicKey": "p", "peers": ["q"]}, {"name": "Bob", "publicKey": "q", "peers": ["r"]}]',
    '{"topology": {"p": null, "q": {"outboundPeers": [{"nodeId": "p"}], "inboundPeers": [{"nodeId": "r"}]}}}',
    '{"data": [{"src": "p", "dst": "q"}, {"src": "q", "dst": "r"}]}',
    '{"source": ["p", "q"], "target": ["q", "r"]}',
    '{"graph": {"nodes": [{"id": "p"}, {"id": "q"}, {"id": "r"}], "links": [{"source": 0, "target": 1}, {"source": 1, "target": 2}]}}',
    '{"columns": ["src", "dst"], "index": [0, 1], "data": [["p", "q"], ["q", "r"]]}',
    '{"graph": [], "nodes": [{"id": "p"}, {"id": "q"}, {"id": "r"}], "adjacency": [[{"id": "q"}], [{"id": "p"}, {"id": "r"}], [{"id": "q"}]]}',
    '{"edges": [["p", "q"], ["q", "r"]]}',
  ])
    assert.is(await listEdges(JSON.parse(text)), 'pq qr', text);
});

test('lists under numbers are the rows of a matrix only if they cannot be neighbors', async () => {
  assert.is(await listEdges({ 0: [1, 2], 1: [2, 3] }), '01 02 12 13');
  assert.is(await listEdges({ 0: [1, 1, 0], 1: [0, 1, 1], 2: [0, 0, 1] }), '01 12');
});

test('numbers are ids, or else positions', async () => {
  assert.is(await listEdges([{ id: 2, peers: [1] }, { id: 1 }, { id: 3, peers: [2] }]), '12 23');
  assert.is(
    await listEdges([{ index: 1, peers: [2] }, { index: 0, peers: [1] }, { index: 2 }]),
    '01 12',
  );
  assert.is(await listEdges([{ peers: [1] }, { peers: [2] }, {}]), '01 12');
  assert.match(await listEdges([{ peers: [2] }, { peers: [1] }]).catch(String), 'neither a graph');
});

test('warns of peers that are not listed, and can keep only mutual ones', async () => {
  const nodes = { p: { peers: ['q'] }, q: { peers: ['p', 'r'] } };
  const { warnings } = await readGraph(JSON.stringify(nodes));
  assert.match(warnings.join(), /added 1 node .*"r"/);
  assert.is(await listEdges(nodes, { direction: 'mutual' }), 'pq');
});

test('a connection that both of its ends list is not mutual', async () => {
  const nodes = {
    p: { outboundPeers: ['q'] },
    q: { inboundPeers: ['p', 'r'], outboundPeers: ['r'] },
    r: { inboundPeers: ['q'], outboundPeers: ['q'] },
  };
  assert.is(await listEdges(nodes, { direction: 'mutual' }), 'qr');
});

test('names in YAML keep their spelling', async () => {
  const { graph } = await readGraph(
    '- {source: 007, target: 7}\n- {source: 7, target: 1.10}',
    'g.yaml',
  );
  assert.equal(
    [0, 1, 2].map((node) => labelOf(graph, node)),
    ['007', '7', '1.10'],
  );
});

test('asks before it reads another field as the peers', async () => {
  const nodes = [{ publicKey: 'p', quorumSet: { validators: ['q'] } }, { publicKey: 'q' }];
  const [, advice] = /columns: (\[.*\])/.exec(await listEdges(nodes).catch(String))!;
  assert.is(await listEdges(nodes, { columns: JSON.parse(advice.replaceAll("'", '"')) }), 'pq');
});

test('names another field of peers, with the option that reads it', async () => {
  const nodes = [{ name: 'p', peers: ['q'], dht: ['r'] }, { name: 'q' }, { name: 'r' }];
  const refusal = await readGraph(JSON.stringify(nodes)).catch(String);
  const [, advice] = /"dht" may also list peers.*?columns: (\[.*?])/.exec(refusal)!;
  assert.is(await listEdges(nodes, { columns: JSON.parse(advice.replaceAll("'", '"')) }), 'pq pr');
  const chosen = await readGraph(JSON.stringify(nodes), 'g.json', { columns: ['name', 'peers'] });
  assert.equal(chosen.warnings, []);
});

test('a YAML anchor is used if its alias is', async () => {
  const text = 'common_peers: &peers [q, r]\nnodes:\n  p: {peers: *peers}\n  q:\n  r:\n';
  assert.equal((await readGraph(text, 'g.yaml')).warnings, []);
});

test('YAML gives the same graph with a byte order mark, and with other line ends', async () => {
  const text = 'p: [q]\nq: [Zoë]\n';
  const { graph } = await readGraph(text, 'g.yaml');
  for (const content of [
    text.replaceAll('\n', '\r'),
    text.replaceAll('\n', '\r\n'),
    `\ufeff${text}`,
  ])
    assert.equal((await readGraph(content, 'g.yaml')).graph, graph);
});

test('a table of nodes is not a graph', async () => {
  const nodes = { p: { lat: 1, lon: 2 }, q: { lat: 3, lon: 4 } };
  assert.match(await listEdges(nodes).catch(String), 'neither a graph');
});

test.run();
