import { runInNewContext } from 'node:vm';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError } from '../../base/errors/errors.ts';
import { slow } from '../../base/slow.fixture.ts';
import { readGraphFile } from './graph-file.fixture.ts';
import { hostileFile } from './hostile-files.fixture.ts';
import { checkSimilarLabels } from './label.ts';
import { readChunksFromBytes } from './read-chunks.ts';

/** Reads a text and returns the message if it is refused. */
async function refusal(ending: string, text: string): Promise<string> {
  const file = `a${ending}`;
  try {
    await readGraphFile(file, readChunksFromBytes(file, Buffer.from(text)));
    return '';
  } catch (error) {
    assert.instance(error, GossipError, (error as Error).stack);
    assert.is((error as GossipError).code, 'input');
    return (error as Error).message;
  }
}

test('reads any file as a graph or rejects it with a message', () =>
  fc.assert(
    fc.asyncProperty(hostileFile, async ({ ending, text }) => {
      // Each invisible character is shown with six characters.
      assert.ok((await refusal(ending, text)).length < 3000);
    }),
    { seed: 1, numRuns: Number(process.env.GOSSIP_FUZZ ?? 300) },
  ));

test('rejects deeply nested values', async () => {
  const nested = `${'['.repeat(100_000)}${']'.repeat(100_000)}`;
  const graph = (more: string) => `{"nodes": [{"id": 1}], "links": [], ${more}}`;
  assert.match(
    await refusal('.json', graph(`"directed": ${nested}`)),
    /directed: it must be true or false/,
  );
  const rounded = graph(`"id": 12345678901234567890, "a": ${nested}`);
  assert.match(await refusal('.json', rounded), /a\.json: invalid JSON: .* nested too deeply/);
});

test('reads a table with hardly any edges', async () => {
  assert.is(await refusal('.csv', `a,b\n${'""\n'.repeat(1_000_000)}`), '');
});

slow(test)('compares long labels that look like numbers in linear time', async () => {
  const lines = Array.from({ length: 20_000 }, (_, i) => `a${i} ${'0'.repeat(990)}x${i}\n`);
  assert.is(await refusal('.txt', lines.join('')), '');
  // With a label of this length, quadratic work takes hours. Only `vm` can end code that never yields.
  const compare = () => checkSimilarLabels('a.txt', [`${'0'.repeat(4_000_000)}x`]);
  assert.equal(runInNewContext('compare()', { compare }, { timeout: 120_000 }), []);
});

test.run();
