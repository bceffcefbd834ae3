import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Code } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../../base/needs.fixture.ts';
import { moduleFromText } from '../../../simulator/programs/programs.fixture.ts';
import { createDirectoryStorage } from '../../../storage/index.ts';
import { reader, refused } from '../../web-ui/server/stored/reading.fixture.ts';
import { filesBelow, gossip, inFolder } from '../command.fixture.ts';
import { openCustomCode } from '../flags/named-code.ts';

// The results were written by earlier versions, and committed (testing/make-results.ts).
const TESTING = fileURLToPath(new URL('../../../../testing/data/results', import.meta.url));
const [MODULE, EXECUTABLE] = ['module', 'executable'].map((kind) =>
  join(TESTING, 'programs', kind),
);
const INPUTS = join(TESTING, 'inputs/programs');

async function output(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await gossip(...args);
  assert.is(code, 0, stdout + stderr);
  return stdout + stderr;
}

/** Passes the module's file to `use`, and its results with the copy of the module, which is not committed. */
function withModule(
  use: (file: string, results: string, simulation: string) => Promise<void>,
  stored = MODULE,
) {
  return inFolder({}, async (folder) => {
    const name = stored.endsWith('-topology') ? 'sleepy' : 'ring';
    const file = join(folder, `${name}.wasm`);
    const results = join(folder, 'results');
    const [simulation] = readdirSync(stored);
    writeFileSync(file, await moduleFromText(readFileSync(join(INPUTS, `${name}.wat`), 'utf8')));
    cpSync(stored, results, { recursive: true });
    cpSync(file, join(results, simulation, `_gossip/_protocols/${name}.wasm`));
    return use(file, results, simulation);
  });
}

for (const name of [
  'module',
  'exact-reads',
  'sparse-reads',
  'final-reads',
  'forgotten',
  'early-topology',
  'common-topology',
])
  needs(test, 'Node 24')(
    `lists, verifies, repeats and resumes the results in programs/${name}`,
    () =>
      withModule(
        async (file, results, simulation) => {
          const expected = filesBelow(results);
          const code = ['--programs', file, '--jobs', '1'];
          assert.match(await output('results', results), ' 2 of 2 ');
          assert.match(await output('verify', results, ...code), '2 of 2 equal');

          const again = join(results, '../again');
          const manifest = join(results, simulation, 'manifest.json');
          await output('run', '--from', manifest, ...code, '--results', again);
          assert.equal(filesBelow(again), expected);

          for (const key of ['runs.csv', '_gossip/4-nodes/runs-2-2.jsonl'])
            rmSync(join(results, simulation, key));
          const resumed = output('run', '--from', manifest, ...code, '--results', results);
          assert.match(await resumed, '1 of 2 runs');
          assert.equal(filesBelow(results), expected);
        },
        join(TESTING, 'programs', name),
      ),
  );

needs(test, 'POSIX')(
  'lists and verifies the results of an executable, whose suspicions are unknown',
  async () => {
    const rows = JSON.parse((await gossip('results', EXECUTABLE, '--format', 'json')).stdout);
    assert.equal(
      rows.map((row) => [row.delivered, row.duplicates ?? null, row.false_suspicions ?? null]),
      Array(2).fill([1, null, null]),
    );
    assert.match((await gossip('verify', EXECUTABLE)).stderr, 'runs only with your permission');
    const program = ['--programs', join(INPUTS, 'chain')];
    assert.match(await output('verify', EXECUTABLE, ...program), '2 of 2 equal');
  },
);

needs(test, 'Node 24')(
  'the web UI shows the outcomes of programs, and replays only a module that was named',
  () =>
    withModule(async (file, results, simulation) => {
      cpSync(EXECUTABLE, results, { recursive: true });
      const storage = createDirectoryStorage(results);
      const client = reader(storage);
      for (const [folder, problem] of [
        [simulation, 'this server does not have (load it with --protocols'],
        [readdirSync(EXECUTABLE)[0], 'chain is an executable, which this server never loads'],
      ]) {
        const [{ graph, runs, outcomes }] = (await client.getTimedSimulation({ folder })).summaries;
        assert.equal([runs, outcomes.delivered], [2, 1]);
        const call = client.getRecording({ place: { folder, graph } });
        assert.match(await refused(call, Code.FailedPrecondition), problem);
      }
      const named = reader(storage, {
        strategies: openCustomCode({ protocols: join(file, '..') }),
      });
      const place = { folder: simulation, graph: '4-nodes' };
      const { hops, messages } = (await named.getRecording({ place })).recording;
      assert.equal([hops.length, messages.kindNames], [4, ['message']]);
    }),
);

needs(test, 'Node 24')('the web UI replays a run with sparse reads', () =>
  withModule(
    async (file, results, folder) => {
      const strategies = openCustomCode({ protocols: join(file, '..') });
      const client = reader(createDirectoryStorage(results), { strategies });
      const { recording } = await client.getRecording({ place: { folder, graph: '4-nodes' } });
      const times = recording.hops.map(({ time }) => time);
      assert.equal([times.length, times], [4, times.toSorted((a, b) => a - b)]);
    },
    join(TESTING, 'programs/sparse-reads'),
  ),
);

test.run();
