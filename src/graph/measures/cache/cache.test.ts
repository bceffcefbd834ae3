import { createHash } from 'node:crypto';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, transform } from 'esbuild';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey } from '../../../base/random/index.ts';
import { erdosRenyi } from '../../generators/families/erdos-renyi.ts';
import { ALGORITHMS } from './algorithms.ts';
import { cachedMeasures } from './cache.ts';

const graph = erdosRenyi(60, 0.1, deriveKey([1]));
const all = { small: 0, notable: 0 };

/** Computes everything that can be cached for a graph. */
async function measure(of: ReturnType<typeof cachedMeasures>) {
  const sample = { count: 20, key: deriveKey([2]) };
  return [
    await of.betweenness({}),
    await of.betweenness({ sample }),
    await of.betweenness({ sample: { ...sample, count: 21 } }),
    of.distances({ ...sample, count: 60 }),
    of.distances(sample),
    of.communities(deriveKey([3])),
    of.communities(deriveKey([4])),
    of.eigenvector(),
  ];
}

/** Runs a test with a cache folder. */
async function inCache(use: (folder: string) => Promise<void>): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-cache-'));
  const before = process.env.GOSSIP_CACHE;
  process.env.GOSSIP_CACHE = folder;
  try {
    await use(folder);
  } finally {
    if (before === undefined) delete process.env.GOSSIP_CACHE;
    else process.env.GOSSIP_CACHE = before;
    rmSync(folder, { recursive: true });
  }
}

test('returns cached results that equal computed ones to the bit, for any labels', () =>
  inCache(async (folder) => {
    const computed = await measure(cachedMeasures(graph, { ...all, anew: true }));
    assert.is(readdirSync(folder).length, 0);
    assert.not(cachedMeasures(graph, all).knowsBetweenness());
    assert.equal(await measure(cachedMeasures(graph, all)), computed);
    assert.is(readdirSync(folder).length, computed.length);
    assert.ok(cachedMeasures(graph, all).knowsBetweenness());
    const labels = Array.from({ length: 60 }, (_, node) => `node ${node}`);
    const renamed = cachedMeasures({ ...graph, labels }, { ...all, notable: Infinity });
    assert.ok(renamed.knowsBetweenness());
    assert.equal(await measure(renamed), computed);
    const other = cachedMeasures(erdosRenyi(60, 0.1, deriveKey([9])), all);
    assert.not(other.knowsBetweenness());
  }));

test('does not cache small graphs and quick results', () =>
  inCache(async (folder) => {
    await measure(cachedMeasures(graph));
    await measure(cachedMeasures(graph, { ...all, notable: Infinity }));
    assert.is(readdirSync(folder).length, 0);
  }));

test('does not use the cached results of other algorithm versions', async () => {
  // The code that cache.ts calls, including libraries, without types, comments and names.
  const { outputFiles } = await build({
    absWorkingDir: fileURLToPath(new URL('../../../..', import.meta.url)),
    entryPoints: ['src/graph/measures/cache/cache.ts'],
    external: ['./algorithms.ts', '*/runtime/index.ts', '*/errors/index.ts'],
    platform: 'node',
    format: 'esm',
    bundle: true,
    minifyWhitespace: true,
    write: false,
  });
  // In a second step, because short names are chosen by the letters of the whole input, types and unused code included.
  const { code } = await transform(outputFiles[0].text, { format: 'esm', minify: true });
  const hash = createHash('sha256').update(code).digest('hex').slice(0, 16);
  assert.is(ALGORITHMS, hash, `algorithms have changed: write '${hash}' in algorithms.ts`);
});

test.run();
