import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, inFolder } from '../apps/cli/command.fixture.ts';
import { render, spellOption } from '../base/errors/index.ts';
import { closeAll } from '../node/client.ts';
import { findNodeServices } from '../node/find.ts';
import { serveTestNode } from '../node/served-node.fixture.ts';
import { freePort } from '../server/free-port.fixture.ts';
import { timedTest } from '../server/within.fixture.ts';
import { createDirectoryStorage } from '../storage/index.ts';
import { createMemoryTransport } from '../transport/memory.ts';
import { waitForConnected } from './connect.ts';
import { createNodeDriver } from './driver.ts';
import { readRunnerEnvironment } from './environment.ts';
import { runOnNodes } from './run.ts';

const PATH = {
  a: { NEIGHBORS: 'b', COMMUNITY_NEIGHBORS: 'b', NODE_VALUE: '8' },
  b: { NEIGHBORS: 'a,c', COMMUNITY_NEIGHBORS: 'a', NODE_VALUE: '7' },
  c: { NEIGHBORS: 'b', COMMUNITY_NEIGHBORS: '', NODE_VALUE: '6' },
};
const SWEEP = { ALGORITHM: 'weighted_factor', FACTOR: '0.001,1000' };
const SETUP = {
  aggregate: 'minimum',
  maxRounds: 100,
  repetitions: 2,
  draws: { seed: 1n, graphHash: '0'.repeat(64) },
};
const RUNS = [1, 2].flatMap((execution) => [1, 2].map((repetition) => ({ execution, repetition })));

function onPath(what, body) {
  timedTest(what, async () => {
    const transport = createMemoryTransport();
    const { signal } = new AbortController();
    const served = {};
    const nodes = [];
    const notices = [];
    async function restart(name, changes) {
      await served[name]?.stop();
      const port = served[name]?.port ?? (await freePort());
      const variables = { HOSTNAME: name, ...SWEEP, ...PATH[name], ...changes };
      served[name] = await serveTestNode(variables, { port, transport, log() {} });
    }
    const createDriver = (driven = nodes) =>
      createNodeDriver({
        connect: () => waitForConnected(driven, signal),
        retries: 1,
        notice: (text) => notices.push(render(text, spellOption)),
        signal,
      });
    try {
      for (const name of Object.keys(PATH)) {
        await restart(name);
        nodes.push(...(await findNodeServices([`127.0.0.1:${served[name].port}`], { token: '' })));
      }
      await body({ nodes, served, notices, restart, createDriver });
    } finally {
      closeAll(nodes);
      await Promise.all(Object.values(served).map((node) => node.stop()));
    }
  });
}

/** Returns the result of each run, with the values of its rounds. `disturb` is called after the first run. */
async function runAll(drive, disturb) {
  const results = [];
  for (const position of RUNS) {
    const rounds = [];
    const result = await drive(SETUP, position, (round, values) =>
      rounds.splice(round, Infinity, values.join()),
    );
    if (results.push({ result, rounds }) === 1) await disturb?.();
  }
  return results;
}

for (const [what, disturb, notice] of [
  ['a restart', ({ restart }) => restart('b'), /"b" has restarted; retrying/],
  ["a client's Reset", ({ nodes }) => nodes[1].client.reset({}), /"b" was reset by another/],
]) {
  onPath(`after ${what}, the runs are the same as without it`, async (path) => {
    const expected = await runAll(path.createDriver());
    assert.equal(path.notices, []);
    assert.equal(await runAll(path.createDriver(), () => disturb(path)), expected);
    assert.is(path.notices.length, 1);
    assert.match(path.notices[0], notice);
    assert.equal([...path.served.b.controller.node.weights()], [1000, 1]);
  });
}

onPath('the stream and unary calls give the same runs', async ({ createDriver, nodes }) => {
  const unary = nodes.map((node) => ({ ...node, client: { ...node.client, openStream() {} } }));
  const expected = await runAll(createDriver(unary));
  assert.is(nodes[0].client.nextPartner(), '');
  assert.equal(await runAll(createDriver()), expected);
  assert.is(nodes[0].client.nextPartner(), 'b');
});

for (const [changes, message] of [
  [{ FACTOR: '0.001,2' }, 'other parameters'],
  [{ NODE_VALUE: '1' }, 'another start value'],
  [{ COMMUNITY_NEIGHBORS: 'c' }, 'other measures'],
]) {
  onPath(`a restart with ${message} ends the simulation`, async ({ createDriver, restart }) => {
    const error = await runAll(createDriver(), () => restart('b', changes)).catch(String);
    assert.match(error, `the node "b" has restarted with ${message}`);
  });
}

onPath('a history that a state cuts short is read in full', async ({ createDriver, nodes }) => {
  const expected = await runAll(createDriver());
  const { inspectNode } = nodes[1].client;
  nodes[1].client.inspectNode = async () => {
    const { node } = await inspectNode({});
    return { node: { ...node, history: node.history.slice(1) } };
  };
  assert.equal(await runAll(createDriver()), expected);
});

onPath('a run fails if the histories contradict its values', async ({ createDriver, nodes }) => {
  for (const { client } of nodes) {
    const { gossip } = client;
    client.gossip = async () => {
      await gossip({});
      return { exchange: { partner: 'b', partnerValue: 0, value: 0 } };
    };
  }
  assert.match(
    await runAll(createDriver()).catch(String),
    'the node "a" does not match the values',
  );
});

onPath('the first runner yields to a second, and says so', async ({ createDriver, notices }) => {
  const error = await runAll(createDriver(), () => createDriver()(SETUP, RUNS[0])).catch(String);
  assert.match(error, 'another runner has taken over the node "a"');
  assert.equal(notices, []);
});

onPath('a runner that sends no id is not taken for a restart', async ({ createDriver, nodes }) => {
  const error = await runAll(createDriver(), () => nodes[2].client.configureNode({})).catch(String);
  assert.match(error, 'another runner has taken over the node "c"');
});

onPath('ConfigureNode limits the id and the skipped runs', async ({ nodes: [{ client }] }) => {
  assert.match(
    await client.configureNode({ runnerId: 'x'.repeat(101) }).catch(String),
    'at most 100',
  );
  assert.match(
    await client.configureNode({ skippedRuns: 2 ** 32 - 1 }).catch(String),
    'at most 2147483648',
  );
});

/** Runs the path as the runner without a plan does. Returns the error, and the number of stored runs. */
function runByHand(nodes, FACTOR, variables = {}) {
  const { simulation } = readRunnerEnvironment({
    ...SWEEP,
    FACTOR,
    SIMULATION: 's',
    SIMULATION_ID: '1',
    GRAPH_NAME: 'path',
    REPETITIONS: '2',
    ADJ_LIST: '0 1,1 2,2,',
    NODES: 's-n0,s-n1,s-n2',
    ...variables,
  });
  return inFolder({}, async (folder) => {
    const options = {
      storage: createDirectoryStorage(folder),
      maxRounds: null,
      timestamp: '',
      signal: new AbortController().signal,
      retries: 1,
      notice() {},
      onRun() {},
    };
    const error = await runOnNodes(
      simulation,
      nodes.map((node, number) => ({ ...node, number })),
      options,
    ).catch(String);
    return [
      error,
      Object.keys(filesBelow(folder)).filter((path) => path.endsWith('_run.json')).length,
    ];
  });
}

onPath('runs are not stored under parameters that the nodes do not use', async ({ nodes }) => {
  const [error, stored] = await runByHand(nodes, '0.001,1000,5');
  assert.match(error, 'would use factor=1000 in runs that are stored as factor=5');
  assert.is(stored, 0);
});

onPath('a runner refuses nodes with other settings, and stores nothing', async ({ nodes }) => {
  for (const [variables, expected] of [
    [
      { ALGORITHM: 'default_complex_memory' },
      'would use weighted_factor in runs that are stored as default_complex_memory',
    ],
    [{ FACTOR: undefined }, /factor=0\.001 in runs that are stored as no factor: .* same FACTOR/],
    [{ WEIGHTING_PARAM_A: '0.5' }, /would use no weightingParamA .*: unset WEIGHTING_PARAM_A/],
  ]) {
    const [error, stored] = await runByHand(nodes, SWEEP.FACTOR, variables);
    assert.match(error, expected);
    assert.is(stored, 0);
  }
});

for (const [what, last, expected] of [
  ['accepts nodes with the default of a parameter that it lacks', {}, 2],
  ['refuses nodes that differ in a parameter that it has no variable for', { FAVOR: 'outside' }, 0],
]) {
  onPath(`a runner ${what}`, async ({ served, restart }) => {
    for (const name of ['a', 'b']) await restart(name, { FACTOR: undefined });
    await restart('c', { FACTOR: undefined, ...last });
    const addresses = Object.values(served).map(({ port }) => `127.0.0.1:${port}`);
    const nodes = await findNodeServices(addresses, { token: '' });
    const [error, stored] = await runByHand(nodes, undefined).finally(() => closeAll(nodes));
    assert.is(stored, expected, String(error));
  });
}

onPath('with a node of the original, a failed run is not repeated', async ({ nodes, served }) => {
  const { reset } = nodes[1].client;
  nodes[1].client.reset = () => {
    served.b.controller.node.reset();
    return reset({});
  };
  const [error, stored] = await runByHand(
    nodes.with(0, { ...nodes[0], state: null }),
    SWEEP.FACTOR,
  );
  assert.match(error, '"b" was reset');
  assert.is(stored, 1);
});

test.run();
