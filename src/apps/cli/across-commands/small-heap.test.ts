import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { HEAP_VARIABLE } from '../../../base/runtime/memory.ts';
import { slow } from '../../../base/slow.fixture.ts';
import { commandLine, inFolder } from '../command.fixture.ts';

const STUDY = 'nodes: 100000\nprotocol: gossipsub\nseed: 1\n';

function runWithHeap(mebibytes: number | string, command: string, cwd: string) {
  const env = { ...process.env, [HEAP_VARIABLE]: `--max-old-space-size=${mebibytes}` };
  const { status, stdout, stderr } = spawnSync(...commandLine(...command.split(' ')), { cwd, env });
  return { status, output: `${stdout}${stderr}`.replaceAll(/\s+/g, ' ') };
}

slow(test)('refuses a run that cannot fit the heap, before anything is stored', () =>
  inFolder({ 'study.yaml': STUDY }, async (folder) => {
    const flags = '--nodes 100000 --seed 1 --protocol gossipsub';
    for (const command of [
      `run ${flags}`,
      `plan ${flags}`,
      `compare ${flags},flood`,
      'study study.yaml',
    ]) {
      const { status, output } = runWithHeap(64, command, folder);
      assert.match(output, /needs at least .* of JavaScript heap/, output);
      assert.is(status, 2, output);
      assert.equal(readdirSync(folder), ['study.yaml']);
    }
  }),
);

// On Deno, the known limit includes the space for new objects, which is most of such a small heap.
const testOnNode = 'Deno' in globalThis ? test.skip : slow(test);

testOnNode('both fixes of the refusal work', () =>
  inFolder({}, async (folder) => {
    const command = 'run --protocol plumtree --items 2 --repetitions 1 --seed 1 --nodes';
    const { output } = runWithHeap(48, `${command} 60000`, folder);
    const [, heap, nodes] = /needs at least.*size=(\d+), or use --nodes (\d+)/.exec(output);
    assert.is(runWithHeap(heap, `${command} 60000`, folder).status, 0);
    assert.is(runWithHeap(48, `${command} ${nodes}`, folder).status, 0);
  }),
);

testOnNode('a run that only might fit is tried, and fails with a message', () =>
  inFolder({}, async (folder) => {
    const command =
      'run --nodes 10000 --protocol plumtree --item-interval 10ms --repetitions 1 --seed 1';
    assert.match(
      runWithHeap(64, command, folder).output,
      /may need up to.*a thread ran out of memory/,
    );
  }),
);

test.run();
