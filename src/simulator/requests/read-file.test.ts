import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { edgesOf } from '../../graph/formats/content.fixture.ts';
import type { Reading } from '../../graph/formats/index.ts';
import { readChunksFromBytes } from '../../graph/formats/read-chunks.ts';
import { messageOf } from '../../graph/formats/temporary-file.fixture.ts';
import type { GraphSource } from '../../graph/index.ts';
import { type FileContents, readInputFile } from './read-file.ts';

async function read(name: string, text: string, reading: Reading = {}): Promise<GraphSource> {
  const found: FileContents = { graphs: [], simulations: [], warnings: [] };
  await readInputFile(name, readChunksFromBytes(name, Buffer.from(text)), found, reading);
  return found.graphs[0];
}

const RESOURCE = { kind: 'Graph', metadata: { name: 'g' }, spec: { adjacencyList: ['0 1', '1'] } };

test('advises to write apiVersion only if that makes a resource', async () => {
  const pools = 'rounds: 3\nlate: [2]\npools:\n  p0: [0, 1]\n  p1: [1, 0, 2]\n  p2: [2, 1]\n';
  for (const text of [pools, 'kind: ring\nsize: 3\n', 'a: 1\n---\nb: 2\n']) {
    const message = await messageOf(read('pools.yaml', text));
    assert.match(message, 'this YAML is neither a graph nor a resource');
    assert.not.match(message, 'apiVersion');
  }
  const text = 'kind: Graph\nmetadata: {name: g}\nspec: {adjacencyList: ["0 1", "1"]}\n';
  assert.match(await messageOf(read('g.yaml', text)), 'write apiVersion: gossip.io/v1');
  assert.is(edgesOf(await read('g.yaml', `apiVersion: gossip.io/v1\n${text}`)), '0–1');
});

test('skips a header above the JSON of a .json file', async () => {
  const text = '{"site": "lab"}\n[{"source": 0, "target": 1}]\n';
  assert.is(edgesOf(await read('g.json', text, { skipLines: 1 })), '0–1');
});

test('reads a table in a .json file only if the format is given', async () => {
  const trace = '{"site": "lab"}\nsrc,dst,pdr\n0,1,0.9\n1,2,0.8\n';
  assert.match(await messageOf(read('trace.json', trace, { skipLines: 1 })), 'invalid JSON');
  const source = await read('trace.json', trace, { skipLines: 1, inputFormat: 'edgelist' });
  assert.is(edgesOf(source), '0–1 1–2');
});

test('reads JSON and YAML that begin in the skipped lines whole', async () => {
  const files = [
    ['g.json', JSON.stringify([{ source: 0, target: 1 }], null, 2)],
    ['g.json', JSON.stringify({ apiVersion: 'gossip.io/v1', ...RESOURCE }, null, 2)],
    ['g.yaml', 'edges:\n- {source: 0, target: 1}\n'],
  ];
  for (const [name, text] of files)
    assert.is(edgesOf(await read(name, text, { skipLines: 1 })), '0–1', text);
});

test.run();
