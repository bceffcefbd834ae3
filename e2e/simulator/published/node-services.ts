// node e2e/simulator/published/node-services.ts GRAPH: checks that a graph of 1,000 nodes gives the files of memory as node services.
import assert from 'node:assert/strict';
import { filesBelow, startGossip, timeless } from '../../../src/apps/cli/command.fixture.ts';
import { check, exitCode } from '../../../testing/report.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';

const FLAGS = '--algorithm default,betweenness_weighted_complex_memory --repetitions 3 --seed 1';

async function run(deployment) {
  const results = temporaryFolder();
  const flags = [...FLAGS.split(' '), '--deployment', deployment, '--results', results];
  const { code, stderr } = await startGossip('run', process.argv[2], ...flags).ended;
  assert.equal(code, 0, stderr);
  return { stderr, files: timeless(filesBelow(results)) };
}

await check('1,000 node services store the files of memory', async () => {
  const { stderr, files } = await run('node-services');
  assert.match(stderr, /^Ran 6 runs on 1,000 node services/m);
  assert.doesNotMatch(stderr, /retrying/);
  assert.deepEqual(files, (await run('memory')).files);
  return [];
});
process.exitCode = exitCode();
