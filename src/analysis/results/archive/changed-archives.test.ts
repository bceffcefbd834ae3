import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError } from '../../../base/errors/errors.ts';
import { runsCsv, runsCsvKey } from '../../../simulator/results/index.ts';
import { findSimulations } from '../simulations.ts';
import { all, memoryStorage, ownObjects } from '../storage.fixture.ts';
import { archiveOf } from './archive.fixture.ts';
import { unpackSimulation } from './unpack.ts';

/** Number of archives; `.ci/run long-fuzz` uses more. */
const ARCHIVES = Number(process.env.GOSSIP_FUZZ ?? 100);
const MAX = 1e7;

const { folder: top, objects, rows } = ownObjects('own', ['a', 'b'], 2);
const HONEST: (readonly [string, Buffer])[] = Object.entries({
  ...objects,
  [runsCsvKey(top)]: runsCsv(rows),
  [`${top}/a/run-1/own_node_value_history.json`]: '[]',
}).map(([key, text]) => [key, Buffer.from(text)]);

/** A change of one object or of the archive's bytes. Numbers are reduced modulo the number of objects or bytes. */
const change = fc.record({
  what: fc.constantFrom('leave out', 'double', 'swap', 'name', 'content', 'content', 'bytes'),
  object: fc.nat(99),
  other: fc.nat(99),
  at: fc.nat(1e6),
  removed: fc.nat(20),
  added: fc.uint8Array({ maxLength: 9 }),
});
type Change = typeof change extends fc.Arbitrary<infer T> ? T : never;

function spliced(bytes: Uint8Array, { at, removed, added }: Change): Buffer {
  const begin = at % (bytes.length + 1);
  return Buffer.concat([bytes.subarray(0, begin), added, bytes.subarray(begin + removed)]);
}

async function changedArchive(changes: readonly Change[]): Promise<Buffer> {
  const entries = [...HONEST];
  for (const one of changes) {
    const index = one.object % entries.length;
    const other = one.other % entries.length;
    const [key, content] = entries[index];
    if (one.what === 'leave out' && entries.length > 1) entries.splice(index, 1);
    if (one.what === 'double') entries.push(entries[index]);
    if (one.what === 'swap') entries[index] = [key, entries[other][1]];
    if (one.what === 'name') entries[index] = [`${spliced(Buffer.from(key), one)}`, content];
    if (one.what === 'content') entries[index] = [key, spliced(content, one)];
  }
  const archive = gunzipSync(await archiveOf(entries));
  const ofBytes = changes.filter(({ what }) => what === 'bytes');
  return gzipSync(ofBytes.reduce<Buffer>(spliced, archive));
}

test('a changed archive is imported completely, or rejected with a message', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-changed-'));
  const file = join(folder, 'archive.tar.gz');
  const outcomes = { imported: 0, refused: 0 };
  const property = fc.asyncProperty(fc.array(change, { maxLength: 4 }), async (changes) => {
    writeFileSync(file, await changedArchive(changes));
    const { storage, held } = memoryStorage();
    try {
      const { written } = await unpackSimulation(file, storage, MAX);
      outcomes.imported++;
      assert.is(held.size, written);
      const wanted = { folder: null, simulations: null, algorithms: null };
      assert.is((await all(findSimulations(storage, wanted, assert.unreachable))).length, 1);
    } catch (error) {
      if (!(error instanceof GossipError)) throw error;
      outcomes.refused++;
      assert.equal([error.code, held.size], ['input', 0], error.message);
    }
  });
  try {
    await fc.assert(property, { seed: 14, numRuns: ARCHIVES });
  } finally {
    rmSync(folder, { recursive: true });
  }
  assert.ok(
    Math.min(outcomes.imported, outcomes.refused) > ARCHIVES / 10,
    JSON.stringify(outcomes),
  );
});

test.run();
