// node e2e/clients/mixed-nodes.ts PYTHON STUB_FOLDER: checks that graphs of current, released and original nodes give the
// same results under the current and the released runner, and that a node with a period can have them as neighbors.
// grpc.sh provides the arguments.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import { filesBelow, gossip, timeless } from '../../src/apps/cli/command.fixture.ts';
import { Gossip, NewsService, NodeService } from '../../src/apps/library/client.ts';
import { complete } from '../../src/graph/generators/index.ts';
import { graphFromEdges } from '../../src/graph/index.ts';
import { startNodeGraph } from '../../testing/node-graph.ts';
import { check, exitCode } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';

/** A release with unary calls and unframed messages. */
const RELEASE = '753e9477';
const RUNS = 20;
const DEADLINE = 120_000;
/** A ring of six with two chords, on which nodes of the same kind and of different kinds are neighbors. */
const GRAPH = graphFromEdges(
  6,
  Uint32Array.of(0, 1, 2, 3, 4, 5, 0, 0),
  Uint32Array.of(1, 2, 3, 4, 5, 0, 3, 2),
);

const [python, PYTHONPATH] = process.argv.slice(2);
const checkout = temporaryFolder();
const input = execFileSync('git', ['archive', RELEASE, 'bin', 'src', 'package.json'], {
  maxBuffer: Infinity,
});
execFileSync('tar', ['-x', '-C', checkout], { input });
symlinkSync(resolve('node_modules'), join(checkout, 'node_modules'));

const current = [process.execPath, 'bin/gossip.js'];
const released = [process.execPath, join(checkout, 'bin/gossip.js')];
const original = [python, '-B', 'e2e/clients/original_node.py'];

async function simulate(runner, programs) {
  const { run, kill } = await startNodeGraph(GRAPH, programs, {
    PYTHONPATH,
    REPETITIONS: `${RUNS}`,
  });
  const folder = temporaryFolder();
  const csv = await run(runner, folder).finally(kill);
  const files = timeless(filesBelow(folder));
  assert.equal(Object.keys(files).filter((path) => path.endsWith('_history.json')).length, RUNS);
  return { csv, files };
}

for (const [what, programs] of [
  ['current nodes', [current]],
  ['current and released nodes', [current, released]],
  ['current, released and original nodes', [current, released, original]],
]) {
  await check(`${what} give the results of the release, under both runners`, async () => {
    const expected = await simulate(released, programs.with(0, released));
    for (const runner of [current, released])
      assert.deepEqual(await simulate(runner, programs), expected);
    return [];
  });
}

async function checkRefusal(setting, message) {
  const { nodes, kill } = await startNodeGraph(complete(2), [current, released], {});
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'pair.txt'), '0 1\n');
  const hosts = nodes.map(({ port }) => `127.0.0.1:${port}`);
  const flags = `--deployment node-services ${setting} --hosts ${hosts} --results`.split(' ');
  const { code, stderr } = await gossip(
    'runner',
    join(folder, 'pair.txt'),
    ...flags,
    folder,
  ).finally(kill);
  assert.match(stderr, message);
  assert.deepEqual([code, Object.keys(filesBelow(folder))], [2, ['pair.txt']]);
  return [];
}

for (const [setting, message] of [
  ['--redraw run', /the node "job-g0-n1" at \S+ is too old.*--redraw graph/],
  ['--algorithm overdue', /the node "job-g0-n1" at \S+ is too old to run overdue.*update Gossip/],
]) {
  await check(`a released node is refused for ${setting} before anything is stored`, () =>
    checkRefusal(setting, message),
  );
}

async function waitForValue(client, value) {
  for (
    const end = Date.now() + DEADLINE;
    (await client.currentValue({})).value !== value;
    await sleep(50)
  )
    assert(Date.now() < end, `the value ${value} does not arrive`);
}

/** The first node starts with 100, and its neighbor with 99. */
async function checkNeighborOfClock(program) {
  const withPeriod = ['env', 'GOSSIP_PERIOD=50ms', ...current];
  const { nodes, kill } = await startNodeGraph(complete(2), [withPeriod, program], {
    PYTHONPATH,
    REPETITIONS: '1',
  });
  const [first, neighbor] = nodes.map(({ port }) =>
    createGrpcTransport({ baseUrl: `http://127.0.0.1:${port}` }),
  );
  try {
    await waitForValue(createClient(Gossip, first), 99);
    await createClient(NewsService, first).offerValue({ value: 5 });
    await waitForValue(createClient(Gossip, neighbor), 5);
    await createClient(Gossip, neighbor).gossip({});
    const metrics = await (await fetch(`http://127.0.0.1:${nodes[0].port}/metrics`)).text();
    assert.match(metrics, /^gossip_exchanges_total\{outcome="answered".*\} 1$/m);
    const { node } = await createClient(NodeService, first).inspectNode({});
    return node.problem === '' ? [] : [node.problem];
  } finally {
    kill();
  }
}

for (const [what, program] of [
  ['a released node', released],
  ['an original node', original],
]) {
  await check(`${what} and a node with a period call each other`, () =>
    checkNeighborOfClock(program),
  );
}
process.exitCode = exitCode();
