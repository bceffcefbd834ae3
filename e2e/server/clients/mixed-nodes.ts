// node e2e/server/clients/mixed-nodes.ts PYTHON STUB_FOLDER: checks that a graph of Gossip's nodes and the original's converges
// with repeatable results, and that a node with a period refuses an original neighbor.
// grpc.sh provides the arguments.
import assert from 'node:assert/strict';
import { createClient } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import { filesBelow, timeless } from '../../../src/apps/cli/command.fixture.ts';
import { Gossip } from '../../../src/apps/library/client.ts';
import { complete } from '../../../src/graph/generators/index.ts';
import { graphFromEdges } from '../../../src/graph/index.ts';
import { startNodeGraph } from '../../../testing/node-graph.ts';
import { check, exitCode } from '../../../testing/report.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';

const RUNS = 20;
/** A ring of six with two chords, on which nodes of the same kind and of different kinds are neighbors. */
const GRAPH = graphFromEdges(
  6,
  Uint32Array.of(0, 1, 2, 3, 4, 5, 0, 0),
  Uint32Array.of(1, 2, 3, 4, 5, 0, 3, 2),
);

const [python, PYTHONPATH] = process.argv.slice(2);
const current = [process.execPath, 'bin/gossip.js'];
const original = [python, '-B', 'e2e/server/clients/original_node.py'];

async function simulate() {
  const { run, kill } = await startNodeGraph(GRAPH, [current, current, original], {
    PYTHONPATH,
    REPETITIONS: `${RUNS}`,
  });
  const folder = temporaryFolder();
  const csv = await run(current, folder).finally(kill);
  const files = timeless(filesBelow(folder));
  assert.equal(Object.keys(files).filter((path) => path.endsWith('_history.json')).length, RUNS);
  return { csv, files };
}

await check(
  'a graph with original nodes reaches its minimum, with the same results twice',
  async () => {
    const results = await simulate();
    const runs = Object.entries(results.files).filter(([path]) => path.endsWith('_run.json'));
    assert.deepEqual(
      runs.map(([, text]) => JSON.parse(text).value),
      Array(RUNS).fill(95),
    );
    assert.deepEqual(await simulate(), results);
    return [];
  },
);

/** The first node starts with 100, and its neighbor with 99. */
async function checkNeighborOfClock() {
  const variables = ['GOSSIP_PERIOD=1h', 'PEER_TOKEN=0123456789abcdef', 'STATE_FILE=none'];
  const withPeriod = ['env', ...variables, ...current];
  const { nodes, kill } = await startNodeGraph(complete(2), [withPeriod, original], {
    PYTHONPATH,
    REPETITIONS: '1',
  });
  const [first, neighbor] = nodes.map(({ port }) =>
    createGrpcTransport({ baseUrl: `http://127.0.0.1:${port}` }),
  );
  try {
    await assert.rejects(createClient(Gossip, neighbor).gossip({}));
    assert.equal((await createClient(Gossip, first).currentValue({})).value, 100);
    return [];
  } finally {
    kill();
  }
}

await check('a node with a period takes nothing from an original node', checkNeighborOfClock);
process.exitCode = exitCode();
