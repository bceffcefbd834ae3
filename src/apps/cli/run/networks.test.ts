import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { simulate, testNetworks } from './networks.conformance.ts';

const FOLDER = fileURLToPath(new URL('../../../../testing/data/networks', import.meta.url));

testNetworks(test, FOLDER);

test('warns of what may be wrong, and of nothing in ordinary files', async () => {
  const warnings = async (name: string) =>
    (await simulate(join(FOLDER, name))).stderr.match(/^gossip: .*/gm)?.join() ?? '';
  assert.match(await warnings('case.csv'), /"Cid" and "CID" differ only in case/);
  for (const name of ['gephi_dir.csv', 'snap_dir.txt', 'yed_directed.graphml'])
    assert.match((await simulate(join(FOLDER, name))).stderr, /arcs read as edges, \d without/);
  for (const name of ['book.xlsx', 'caida.txt', 'cy.cyjs', 'net.dot', 'tij.txt', 'value.graphml'])
    assert.is(await warnings(name), '', name);
  assert.match(await warnings('title_rows.csv'), /^gossip: [^,]* does not use the weights [^,]*$/);
});

test('finds a source by its name or its number', async () => {
  const sources = [
    ['igraph.graphml', 'ann', 'n0'],
    ['yed_directed.graphml', 'ann', 'n1'],
    ['describegraph.json', 'ann', `02${'0'.repeat(63)}1`],
    ['np_edges.txt', '1', '1.000000000000000000e+00'],
  ];
  for (const [name, source, id] of sources) {
    const { code, stderr } = await simulate(join(FOLDER, name), '--source', source);
    assert.is(code, 0, stderr);
    assert.match(stderr, `${source} is the node ${id.slice(0, 60)}`);
  }
});

test.run();
