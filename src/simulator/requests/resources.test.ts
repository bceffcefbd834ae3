import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError } from '../../base/errors/errors.ts';
import { needs } from '../../base/needs.fixture.ts';
import { parseResources, readResources } from './resources.ts';

const EXAMPLES = ['karate', 'gnutella', 'sweep'].map((name) =>
  fileURLToPath(new URL(`../../../examples/${name}.yaml`, import.meta.url)),
);
const MAX = 2 ** 20;
const named = (name: string, content: string | Uint8Array) => ({
  name,
  content: typeof content === 'string' ? new TextEncoder().encode(content) : content,
});

async function errorOf(promise: Promise<unknown>): Promise<GossipError> {
  const error = await promise.catch((error: unknown) => error);
  if (!(error instanceof GossipError)) throw error;
  return error;
}

test('reads files in memory like files on disk', async () => {
  const files = EXAMPLES.map((path) => named(path, readFileSync(path)));
  assert.equal(await parseResources(files, MAX), await readResources(EXAMPLES));
  const list = '0 1 5\n1 2 5\n2 2 5\n';
  const [plain, packed] = await Promise.all([
    parseResources([named('a/g.txt', list)], MAX),
    parseResources([named('a/g.txt.gz', gzipSync(list))], MAX),
  ]);
  assert.is(plain.graphs[0].name, 'g');
  assert.equal(packed.graphs[0].graph, plain.graphs[0].graph);
  assert.equal(plain.graphs[0].read!.details.slice(0, 1), ['dropped 1 self-loop']);
  const yaml = gzipSync(readFileSync(EXAMPLES[2]));
  const { simulations } = await parseResources([named('s.yaml.gz', yaml)], MAX);
  assert.is(simulations[0].name, 'sweep');
});

const TEXT_FILES = {
  'g.csv': 'source,target\nZoë,Al\n',
  'g.json': '{"nodes": [{"id": "Zoë"}, {"id": "Al"}], "links": []}',
  'g.yaml': 'Zoë: [Al]\nAl: [Zoë]\n',
  'g.gml': 'graph [ node [ id 1 label "Zoë" ] node [ id 2 label "Al" ] ]',
  'g.dot': 'graph { "Zoë" -- Al }',
  'g.net': '*Vertices 2\n1 "Zoë"\n2 "Al"\n*Edges\n1 2\n',
  'g.gexf': '<gexf><graph><nodes><node id="Zoë"/><node id="Al"/></nodes></graph></gexf>',
  'g.graphml':
    '<?xml version="1.0" encoding="ISO-8859-1"?><graphml><graph><node id="Zoë"/><node id="Al"/></graph></graphml>',
};

test('reads every format as UTF-8, with or without a byte order mark', async () => {
  for (const [name, text] of Object.entries(TEXT_FILES)) {
    for (const content of [text, `\ufeff${text}`]) {
      const { graphs } = await parseResources([named(name, content)], MAX);
      assert.equal(graphs[0].graph.labels, ['Zoë', 'Al'], name);
    }
  }
});

test('rejects other encodings in every format, and says how to save UTF-8', async () => {
  for (const [name, text] of Object.entries(TEXT_FILES)) {
    for (const content of [
      Buffer.from(text, 'latin1'),
      Buffer.from(`\ufeff${text}`, 'utf16le'),
      Buffer.from(text.replaceAll('ë', 'e'), 'utf16le'),
      Buffer.from(text.replaceAll('ë', 'e'), 'utf16le').swap16(),
      Buffer.from(`${text}${'\n'.repeat(1 << 19)}ë`, 'latin1'),
    ]) {
      const message = await parseResources([named(name, content)], MAX).then(() => '', String);
      assert.match(message, /g\.\w+: the file is not UTF-8 text: in Excel, .* PowerShell/, name);
    }
  }
});

test('reads resources and node-link graphs from .json files', async () => {
  const graph = {
    apiVersion: 'gossip.io/v1',
    kind: 'Graph',
    metadata: { name: 'named' },
    spec: { adjacencyList: ['0 1,', '1 0,'] },
  };
  const nodeLink = { nodes: [{ id: 0 }, { id: 1 }], links: [{ source: 0, target: 1 }] };
  const files = [graph, nodeLink].map((json, index) =>
    named(`${index}.json`, JSON.stringify(json)),
  );
  const { graphs } = await parseResources(files, MAX);
  assert.equal(
    graphs.map(({ name }) => name),
    ['named', '1'],
  );
  assert.equal(graphs[0].graph, graphs[1].graph);
  const packed = named('1.json.gz', gzipSync(JSON.stringify(nodeLink)));
  assert.equal((await parseResources([packed], MAX)).graphs[0].graph, graphs[0].graph);
});

test('opens no file for the names of files in memory', async () => {
  const { graphs } = await parseResources(
    [named(EXAMPLES[0].replace('.yaml', '.txt'), '0 1')],
    MAX,
  );
  assert.is(graphs[0].graph.nodeCount, 2);
});

test('limits the total size after decompression', async () => {
  const zeros = gzipSync(Buffer.alloc(300_000, ' '));
  for (const name of ['a.txt.gz', 'a.yaml.gz', 'a.gexf.gz', 'a.adjlist.gz']) {
    const error = await errorOf(parseResources([named(name, zeros)], 200_000));
    assert.match(
      error.message,
      /^a\..*: the total size of the files after decompression exceeds the limit of 0 MiB/,
    );
  }
  const halves = ['a.txt', 'b.txt'].map((name) => named(name, `0 1\n${' '.repeat(600_000)}`));
  assert.match(
    (await errorOf(parseResources(halves, MAX))).message,
    /^b\.txt: .* exceeds the limit of 1 MiB/,
  );
  const { graphs } = await parseResources(halves.slice(1), MAX);
  assert.is(graphs.length, 1);
});

test('reports all invalid files, and all invalid fields of a file', async () => {
  const simulation = (spec: string) =>
    `apiVersion: gossip.io/v1\nkind: Simulation\nmetadata: {name: a}\nspec: {graphSelector: {matchLabels: {name: g}}, ${spec}}\n`;
  const error = await errorOf(
    parseResources(
      [
        named('a.yaml', simulation('repetitions: 0, tolerance: 3, foo: 1, factor: [1, -2]')),
        named('b.txt', '0\n'),
        named('c.txt', '0 1\n'),
      ],
      MAX,
    ),
  );
  assert.match(error.message, /^a\.yaml, line 4: spec\.foo: unknown field/);
  assert.equal(
    [error, ...error.others].map(({ field }) => field),
    ['spec.foo', 'spec.repetitions', 'spec.factor[1]', 'spec.tolerance', null],
  );
  assert.match(error.others.at(-1)!.message, /^b\.txt, line 1: this line has only one cell/);
});

needs(test, 'POSIX')('skips folders in a folder, and links to folders', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-'));
  try {
    writeFileSync(join(folder, 'a.txt'), '0 1\n');
    mkdirSync(join(folder, 'b.txt'));
    symlinkSync('.', join(folder, 'c.txt'));
    symlinkSync('a.txt', join(folder, 'd.txt'));
    const { graphs } = await readResources([folder]);
    assert.equal(
      graphs.map(({ name }) => name),
      ['a', 'd'],
    );

    symlinkSync('f.yaml', join(folder, 'e.yaml'));
    symlinkSync('e.yaml', join(folder, 'f.yaml'));
    for (const [path, problem] of [
      [folder, /[ef]\.yaml: .* link that .* to itself$/],
      [join(folder, 'f.yaml'), /f\.yaml: .* a loop of symbolic links$/],
    ] as const) {
      const { message } = await errorOf(readResources([path]));
      assert.match(message, problem);
    }
    for (const name of ['e.yaml', 'f.yaml']) unlinkSync(join(folder, name));
    symlinkSync('nowhere', join(folder, 'g.txt'));
    assert.match(
      (await errorOf(readResources([folder]))).message,
      /g\.txt: the file does not exist/,
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test.run();
