/** Strategies that learn, on fetch handlers that keep nothing between requests but their saved state. */
import { cpSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { listenOn } from '../../../server/listening.ts';
import { timedTest } from '../../../server/within.fixture.ts';
import { createNodeService, readNodeOptions } from '../../server-library/service.ts';
import { gossip, inFolder } from '../command.fixture.ts';

/** A triangle and a square. The file has the ids out of order, and two of them are equal in their lowest 32 bits. */
const GRAPH = '70 3\n3 9\n9 70\n9 4294967299\n4294967299 12\n12 5\n5 9\n';

/** Serves a new instance of the node for each request. */
function createHandler(getOptions) {
  let state = null;
  const storage = { load: () => state, save: (text) => (state = text) };
  return createServer(async (request, response) => {
    const { url, method, headers } = request;
    const body = await buffer(request);
    const service = await createNodeService({ ...getOptions(), storage, log() {} });
    const answer = await service.fetch(new Request(`http://node${url}`, { method, headers, body }));
    response.writeHead(answer.status, [...answer.headers].flat());
    response.end(new Uint8Array(await answer.arrayBuffer()));
  });
}

/** Runs a simulation on the nodes that `gossip configure` describes, after `edit` has changed their variables. */
function runOnHandlers(line, edit = () => {}, files = {}) {
  return inFolder({ 'graph.txt': GRAPH, ...files }, async (folder) => {
    cpSync('examples/strategies/least_recently_met.ts', join(folder, 'least_recently_met.ts'));
    const flags = [join(folder, 'graph.txt'), '--strategies', folder, ...line.split(' ')];
    flags.push('--start', 'source', '--redraw', 'run', '--repetitions', '3', '--seed', '1');
    const configured = await gossip('configure', ...flags, '--format', 'json');
    assert.is(configured.code, 0, configured.stderr);
    const nodes = JSON.parse(configured.stdout).nodes.map(({ variables }) => variables);
    const urls = new Map();
    const servers = [];
    for (const { PEER_PORT: _, PEER_HOST: __, ...variables } of nodes) {
      const server = createHandler(() => {
        const names = variables.NEIGHBORS.split(',').map((entry) => entry.split('=')[0]);
        const NEIGHBORS = names.map((name) => `${name}=${urls.get(name)}`).join();
        return readNodeOptions({ ...variables, NEIGHBORS });
      });
      edit(variables);
      const port = await listenOn(server, { host: '127.0.0.1', port: 0 }, '');
      urls.set(variables.HOSTNAME, `http://127.0.0.1:${port}`);
      servers.push(server);
    }
    const run = (command, ...more) =>
      gossip(command, ...flags, '--format', 'csv', '--results', join(folder, command), ...more);
    const hosts = ['--hosts', [...urls.values()].join(), '--retries', '0'];
    try {
      const onNodes = await run('runner', ...hosts, '--deployment', 'node-services');
      return { onNodes, inMemory: await run('run') };
    } finally {
      for (const server of servers) server.close().closeAllConnections();
    }
  });
}

for (const algorithm of ['timetable', 'least_recently_met_complex_memory']) {
  timedTest(`${algorithm} has the runs of memory`, async () => {
    const { onNodes, inMemory } = await runOnHandlers(`--algorithm ${algorithm}`);
    assert.is(onNodes.code, 0, onNodes.stderr);
    assert.is(onNodes.stdout, inMemory.stdout);
  });
}

timedTest('a node is refused if only a later round of its timetable differs', async () => {
  const { onNodes } = await runOnHandlers('--algorithm timetable', (variables) => {
    if (variables.HOSTNAME !== '9') return;
    variables.PLANNED_ROUNDS = variables.PLANNED_ROUNDS.replace(/^\d+/, (bits) => bits ^ 4);
  });
  assert.match(onNodes.stderr, /the node "9" has the hash of measures.*gossip configure/);
  assert.is(onNodes.code, 2);
});

timedTest("an error in a strategy's hook fails the run, and is named", async () => {
  const broken = `export default {
    summary: 'fails', parameters: {}, measures: [], weigh: (view, _, out) => void out.fill(1),
    learning: { numbers: { told: 0, node: 0, neighbor: 0 }, hear() { throw new Error('deaf'); } },
  };`;
  const { onNodes } = await runOnHandlers('--algorithm broken', undefined, { 'broken.js': broken });
  assert.match(onNodes.stderr, /the strategy of \d+ failed: deaf/);
  assert.is(onNodes.code, 1);
});

test.run();
