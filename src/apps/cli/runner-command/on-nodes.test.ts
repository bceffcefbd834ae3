import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { serveNode } from '../../../node/index.ts';
import { withRing } from '../../../runner/nodes.fixture.ts';
import { freePort } from '../../../server/free-port.fixture.ts';
import { listenOn } from '../../../server/listening.ts';
import { timedTest } from '../../../server/within.fixture.ts';
import { createDirectoryStorage } from '../../../storage/index.ts';
import {
  createMemoryTransport,
  createNodeService,
  readNodeOptions,
} from '../../server-library/service.ts';
import { reader } from '../../web-ui/server/stored/reading.fixture.ts';
import { gossip, gossipWith } from '../command.fixture.ts';

const folder = mkdtempSync(join(tmpdir(), 'gossip-'));
test.after(() => rmSync(folder, { recursive: true }));

const GRAPH = join(folder, 'kite.txt');
writeFileSync(GRAPH, 'e d\ne c\nd c\nc b\nb a\n');
/** In the order in which the file first names the nodes. */
const NEIGHBORS = { e: 'd,c', d: 'e,c', c: 'e,d,b', b: 'c,a', a: 'b' };

/** Serves a fetch handler over HTTP/1.1, as an edge runtime does. */
async function serveHandler(options) {
  const service = await createNodeService(options);
  const server = createServer(async (request, response) => {
    const { url, method, headers } = request;
    const body = await buffer(request);
    const answer = await service.fetch(new Request(`http://node${url}`, { method, headers, body }));
    response.writeHead(answer.status, [...answer.headers].flat());
    response.end(new Uint8Array(await answer.arrayBuffer()));
  });
  const port = await listenOn(server, { host: '127.0.0.1', port: 0 }, '');
  return { port, stop: () => service.close().then(() => server.close()) };
}

/** Starts the nodes of the graph. Node c has no gRPC. `more` has variables for all nodes, and by name for one. */
async function withNodes(more, use, transport = createMemoryTransport()) {
  const nodes = [];
  try {
    for (const [name, neighbors] of Object.entries(NEIGHBORS).sort()) {
      const variables = { HOSTNAME: name, NEIGHBORS: neighbors, ...more, ...more[name] };
      const options = { ...readNodeOptions(variables), port: 0, transport, log() {} };
      nodes.push(await (name === 'c' ? serveHandler(options) : serveNode(options, '127.0.0.1')));
    }
    await use(
      nodes.map(({ port }) => `127.0.0.1:${port}`),
      nodes,
    );
  } finally {
    await Promise.all(nodes.map((node) => node.stop()));
  }
}

const results = () => mkdtempSync(join(folder, 'results-'));
const runner = (addresses, ...flags) =>
  gossip('runner', GRAPH, '--hosts', addresses.join(), '--results', results(), ...flags);

/** Returns the outcomes of the runs in CSV output. */
function outcomesOf({ code, stdout, stderr }) {
  assert.is(code, 0, stderr);
  const [head, ...rows] = stdout
    .trim()
    .split('\n')
    .map((line) => line.split(','));
  const names = [
    'prior_partner_factor',
    'run',
    'seed',
    'num_rounds',
    'value',
    'useful',
    'max_load',
  ];
  return rows.map((row) =>
    names.map((name) => row[head.indexOf(name)] ?? assert.unreachable(name)),
  );
}

timedTest('used nodes run a sweep again, with the same runs as in memory', () =>
  withNodes({ ALGORITHM: 'default_memory', PRIOR_PARTNER_FACTOR: '0.1,0.9' }, async (addresses) => {
    const flags = ['--repetitions', '4', '--seed', '3', '--format', 'csv'];
    const sweep = ['--algorithm', 'default_memory', '--prior-partner-factor', '0.1,0.9'];
    const expected = outcomesOf(
      await gossip('run', GRAPH, '--results', results(), ...sweep, ...flags, '--redraw', 'graph'),
    );
    assert.is(expected.length, 8);
    await runner(addresses, '--repetitions', '1');
    assert.equal(outcomesOf(await runner(addresses, ...flags)), expected);
  }),
);

timedTest('stores the runs with the names of the nodes, and stops them only with --stop', () =>
  withNodes({}, async (addresses, [{ controller, stopped }]) => {
    const at = results();
    const flags = [
      '--hosts',
      addresses.join(),
      '--results',
      at,
      '--seed',
      '1',
      '--repetitions',
      '5',
    ];
    const { stdout } = await gossip('runner', GRAPH, ...flags);
    assert.match(
      stdout,
      /^kite default: [\d.]+ rounds? until all nodes agree \(.*mean of 5 runs from one start; seed 1\)\n$/,
    );
    assert.is(controller.stopping.aborted, false);
    await gossip('runner', GRAPH, ...flags, '--stop');
    await stopped;
    const [first, ...others] = readdirSync(at);
    assert.is(others.length, 1, 'the second simulation does not replace the first');
    assert.match(
      readFileSync(join(at, first, '_gossip/kite/nodes.csv'), 'utf8'),
      /^number,label\n0,e\n1,d\n/,
    );
    assert.match((await gossip('results', at)).stdout, /^kite +\w{8} +default +kite/m);
  }),
);

timedTest('the web UI shows the same names and curve as for a simulation in memory', () =>
  withNodes({}, async (addresses) => {
    const at = results();
    const flags = [GRAPH, '--results', at, '--seed', '1', '--repetitions', '2'];
    await gossip('run', ...flags, '--name', 'memory', '--redraw', 'graph');
    await gossip('runner', ...flags, '--name', 'nodes', '--hosts', addresses.join());
    async function show(folder) {
      const client = reader(createDirectoryStorage(at));
      const { graph } = await client.getGraph({ folder, graph: 'kite', withoutLayout: true });
      return { graph, curve: (await client.getSimulation({ folder })).curve };
    }
    const [inMemory, onNodes] = readdirSync(at).sort();
    const shown = await show(onNodes);
    assert.equal([shown.graph.names.join(''), shown.curve.at(-1)], ['edcba', 1]);
    assert.equal(shown, await show(inMemory));

    writeFileSync(join(at, onNodes, '_gossip/kite/nodes.csv'), 'number,label\n0,e\n');
    assert.is((await show(onNodes)).graph.names.join(''), '01234', 'incomplete names are not used');
  }),
);

const SAME = (addresses) => addresses;
for (const [what, more, select, flags, message] of [
  [
    'other neighbors',
    { a: { NEIGHBORS: 'b,c' } },
    SAME,
    [],
    /node "a" has the neighbors "b,c", but in the graph it has "b"/,
  ],
  [
    'another algorithm',
    { a: { ALGORITHM: 'default_memory' } },
    SAME,
    [],
    /"e" uses default, but "a" uses default_memory/,
  ],
  [
    'an unknown name',
    { a: { HOSTNAME: 'z' } },
    SAME,
    [],
    /is named "z", which is not in the graph/,
  ],
  [
    'a node twice',
    {},
    (all) => [...all, all[0].replace('127.0.0.1', 'localhost')],
    [],
    /are both the graph's node "a"/,
  ],
  [
    'a missing node',
    {},
    (all) => all.slice(1),
    [],
    /--hosts lacks 1 node of the graph, such as "a"/,
  ],
  ['a flag for hosts', {}, SAME, ['--loss', '0.1'], /--loss does not apply to node services/],
  ['several seeds', {}, SAME, ['--seed', '1,2'], /--seed must be one number/],
  [
    'a required token',
    { REQUIRE_TOKEN: 'True', GOSSIP_TOKEN: 'x' },
    SAME,
    [],
    /requires a token: set GOSSIP_TOKEN/,
  ],
]) {
  timedTest(`refuses ${what}`, () =>
    withNodes(more, async (addresses) => {
      const { code, stderr } = await runner(select(addresses), ...flags);
      assert.match(stderr, message);
      assert.is(code, 2);
    }),
  );
}

timedTest('stores nothing if a node takes its own turns', () =>
  withNodes({ c: { GOSSIP_PERIOD: '1h', PEER_TOKEN: '0123456789abcdef' } }, async (addresses) => {
    const at = results();
    const listed = Object.keys(NEIGHBORS).map((_, node) => `kite-g0-n${node}=${addresses[node]}`);
    const variables = {
      SIMULATION: 'kite',
      SIMULATION_ID: 'id',
      GRAPH_NAME: 'kite',
      ALGORITHM: 'default',
      REPETITIONS: '1',
      ADJ_LIST: '0 1,1 2,2 3,2 4,3 4,4',
      NODES: listed.join(),
    };
    const onHosts = ['runner', GRAPH, '--hosts', addresses.join(), '--results', at];
    for (const { code, stderr } of [
      await gossip(...onHosts),
      await gossip(...onHosts, '--deployment', 'node-services'),
      await gossipWith(variables, 'runner', '--results', at),
    ]) {
      assert.match(stderr, /"c" at \S+ takes its own turns, .* without GOSSIP_PERIOD/, stderr);
      assert.is(code, 2);
    }
    assert.equal(readdirSync(at), []);
  }),
);

timedTest('repeats a run that an offer has changed', () => {
  const transport = createMemoryTransport();
  let beforeExchange = () => {};
  const exchange = (...call) => {
    beforeExchange();
    return transport.exchange(...call);
  };
  const use = async (addresses, [{ controller }]) => {
    const flags = ['--repetitions', '2', '--seed', '3', '--format', 'csv'];
    const expected = outcomesOf(await runner(addresses, ...flags));
    beforeExchange = () => {
      controller.offer(-1);
      beforeExchange = () => controller.offer(1000);
    };
    const disturbed = await runner(addresses, ...flags);
    assert.is(disturbed.stderr.match(/another runner or client .*retrying/g).length, 1);
    assert.equal(outcomesOf(disturbed), expected);
  };
  return withNodes({}, use, { ...transport, exchange });
});

timedTest('names an address at which no node answers', () =>
  withNodes({}, async (addresses) => {
    const nobody = `127.0.0.1:${await freePort()}`;
    assert.match(
      (await runner([...addresses, nobody])).stderr,
      `no node service answers at ${nobody}`,
    );
  }),
);

timedTest('says how to drive nodes of the original implementation', () =>
  withRing([1, 2], async ({ names }) => {
    const { stderr } = await runner(names.map((name) => name.split('=')[1]));
    assert.match(
      stderr,
      /is not one of Gossip's: .* set the runner's variables instead of --hosts/,
    );
  }),
);

for (const [reached, message] of [
  ['nobody', /round \d\d?: b got no answer from a: /],
  ['c', /round \d\d?: b called a, but "c" answered: check the address of a in NEIGHBORS/],
]) {
  timedTest(`fails soon if the address of a neighbor leads to ${reached}`, () => {
    const { listen, exchange } = createMemoryTransport();
    const miswired = {
      listen,
      exchange: (name, message) => exchange(name === 'a' ? reached : name, message),
    };
    const use = async (addresses) => {
      const { code, stderr } = await runner(addresses, '--seed', '1');
      assert.match(stderr, message);
      assert.is(code, 1);
    };
    return withNodes({}, use, miswired);
  });
}

timedTest('with the token, the runner drives the nodes and inspect shows them', () =>
  withNodes(
    { REQUIRE_TOKEN: 'True', GOSSIP_TOKEN: 'x', ALGORITHM: 'default_memory', NODE_VALUE: '9' },
    async (addresses) => {
      const withToken = (...args) => gossipWith({ GOSSIP_TOKEN: 'x' }, ...args);
      const [a, b, c] = addresses;
      const wrong = await gossipWith({ GOSSIP_TOKEN: 'y' }, 'inspect', b);
      assert.match(wrong.stderr, 'has another token: set GOSSIP_TOKEN');
      assert.match(
        (await gossip('inspect', c)).stderr,
        `the node at ${c} requires a token: set GOSSIP_TOKEN`,
      );
      assert.is(
        (await withToken('inspect', b)).stdout,
        `Node b at ${b}: default_memory priorPartnerFactor=0.5
repetition 1; value 9 after 0 exchanges
history: 9

neighbor  weight  probability
────────  ──────  ───────────
c              1       50.0 %
a              1       50.0 %
`,
      );
      const ran = await withToken(
        'runner',
        GRAPH,
        '--hosts',
        addresses.join(),
        '--results',
        results(),
        '--repetitions',
        '2',
      );
      assert.is(ran.code, 0, ran.stderr);
      const { repetition, neighbors } = JSON.parse(
        (await withToken('inspect', a, '--format', 'json')).stdout,
      );
      assert.equal([repetition, neighbors], [2, [{ name: 'b', weight: 0.5 }]]);
      assert.match((await withToken('inspect', c)).stdout, /^history: 9, 9/m);
      assert.match((await withToken('inspect', c, '--why', 'c')).stderr, /--why needs a host/);
    },
  ),
);

timedTest(
  'the runner of the environment resets used nodes, and sends the token that they ask for',
  () => {
    const named = (list) => list.replace(/[a-e]/g, (name) => `s-n${'abcde'.indexOf(name)}`);
    const names = Object.entries(NEIGHBORS).map(([name, list]) => [
      name,
      { HOSTNAME: named(name), NEIGHBORS: named(list) },
    ]);
    const shared = { REQUIRE_TOKEN: 'True', GOSSIP_TOKEN: 'x', SEED: '1' };
    return withNodes({ ...Object.fromEntries(names), ...shared }, async (addresses) => {
      const numbered = join(folder, 'numbered.txt');
      writeFileSync(numbered, '0 1\n1 2\n2 3\n2 4\n3 4\n');
      const used = await gossipWith(
        shared,
        'runner',
        numbered,
        '--hosts',
        addresses.join(),
        '--results',
        results(),
        '--repetitions',
        '1',
      );
      assert.match(used.stdout, /seed 1\)/, 'the seed of the nodes');
      const variables = {
        ...shared,
        SIMULATION: 's',
        SIMULATION_ID: '1',
        GRAPH_NAME: 'kite',
        ALGORITHM: 'default',
        REPETITIONS: '2',
        ADJ_LIST: '0 1,1 2,2 3 4,3 4,4,',
        NODES: addresses.map((address, number) => `s-n${number}=${address}`).join(),
      };
      assert.is(
        outcomesOf(await gossipWith(variables, 'runner', '--results', results(), '--format', 'csv'))
          .length,
        2,
      );
    });
  },
);

timedTest('inspect --watch prints each new state of a node, until it stops', () =>
  withNodes({ NODE_VALUE: '9' }, async ([a], [node]) => {
    const inspectNode = node.controller.problem;
    let calls = 0;
    // The node reads its problem once for each inspection.
    node.controller.problem = () => {
      if (++calls === 1) node.controller.answer({ name: 'b', value: 4 });
      if (calls === 3) void node.stop();
      return inspectNode();
    };
    const { code, stdout, stderr } = await gossip('inspect', a, '--watch');
    assert.is(
      stdout,
      'repetition 1; value 9 after 0 exchanges\nrepetition 1; value 4 after 1 exchange\n',
    );
    assert.match(stderr, /has stopped answering/);
    assert.is(code, 0);
  }),
);

test('refuses a near miss of the algorithm or the token', async () => {
  for (const [name, ...flags] of [
    ['ALGORITM'],
    ['GOSSIP_TOKN'],
    ['GOSSIP_TOKN', '--hosts=127.0.0.1:1'],
  ]) {
    const { code, stderr } = await gossipWith({ [name]: 'default' }, 'runner', ...flags);
    assert.match(stderr, `${name} looks like`);
    assert.is(code, 2);
  }
});

test('warns about other misspelled variables, and refuses unclear booleans', async () => {
  for (const text of ["'false'", '0', 'False\r']) {
    const variables = { MINIO_ENDPONT: 'minio', VISUALIZE: text, SERIES_SIMULATION: text };
    const { stderr } = await gossipWith({ SIMULATION: 'a', ...variables }, 'runner');
    assert.match(stderr, /MINIO_ENDPONT is ignored: .* MINIO_ENDPOINT/);
    assert.match(stderr, /VISUALIZE is .* must be True or False/);
    assert.match(stderr, /SERIES_SIMULATION is .* must be True or False/);
  }
});

test.run();
