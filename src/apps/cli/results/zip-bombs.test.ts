import { execFile } from 'node:child_process';
import { type EventEmitter, once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync, gzipSync } from 'node:zlib';
import { pack } from 'tar-stream';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { archiveOf } from '../../../analysis/results/archive/archive.fixture.ts';
import { ownObjects } from '../../../analysis/results/storage.fixture.ts';
import { filesBelow, inFolder } from '../command.fixture.ts';

const MIB = 2 ** 20;
/** The unpacked size of a zip bomb, in MiB. */
const SIZE = 600;
/** Maximum memory in MiB. A process that imports nothing needs 150 to 250 MiB. */
const MAX_MEMORY = 400;
const { folder: top, objects } = ownObjects('own', ['a'], 2);

/** Creates a small archive with valid objects and one that unpacks to SIZE MiB of zeros. */
async function bomb(name: string): Promise<Buffer> {
  const honest = Object.entries(objects).filter(([key]) => key !== name);
  const tar = pack();
  tar.entry({ name, size: SIZE * MIB });
  const [header] = (await once(tar as unknown as EventEmitter, 'data')) as [Buffer];
  const piece = gzipSync(Buffer.alloc(MIB));
  // Removes the zeros that end an archive, so that entries can follow.
  const before = gunzipSync(await archiveOf(honest)).subarray(0, -1024);
  return Buffer.concat([gzipSync(before), gzipSync(header), ...Array(SIZE).fill(piece)]);
}

/** Imports a file in a separate process with a small heap. Returns its messages and peak memory in MiB. */
function importedAlone(file: string, results: string) {
  const limit = '--max-old-space-size=100';
  const runtime = 'Deno' in globalThis ? ['run', '-A', `--v8-flags=${limit}`] : [limit];
  const program = fileURLToPath(new URL('peak.fixture.ts', import.meta.url));
  const args = [...runtime, program, 'results', 'import', file, '--results', results];
  return new Promise<{ code: unknown; stderr: string; memory: number }>((resolve) => {
    execFile(process.execPath, args, { timeout: 300_000 }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, stderr, memory: Number(stdout) }),
    );
  });
}

const BOMBS: Readonly<Record<string, [key: string, says: string]>> = {
  'as a manifest': ['manifest.json', 'the limit for this kind of object is'],
  'as a history': ['a/run-1/own_node_value_history.json', 'is not text'],
};

for (const [what, [key, says]] of Object.entries(BOMBS)) {
  test(`rejects ${SIZE} MiB of zeros ${what} without much memory or time`, () =>
    inFolder({}, async (folder) => {
      const file = join(folder, 'bomb.tar.gz');
      writeFileSync(file, await bomb(`${top}/${key}`));
      const { code, stderr, memory } = await importedAlone(file, join(folder, 'results'));
      assert.is(code, 2, stderr);
      assert.match(stderr, says);
      assert.ok(memory < MAX_MEMORY, `${memory} MiB`);
      assert.equal(filesBelow(join(folder, 'results')), {});
    }));
}

test.run();
