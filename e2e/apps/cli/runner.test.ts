import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  filesBelow,
  gossip,
  gossipWith,
  inFolder,
  KARATE,
  type Said,
} from '../../../src/apps/cli/command.fixture.ts';
import { withPublishedNodes } from '../../../src/apps/cli/runner-command/published-nodes.fixture.ts';
import { VERSION } from '../../../src/base/runtime/version.ts';
import { parseGraphResource } from '../../../src/graph/formats/index.ts';
import { graphFromEdges } from '../../../src/graph/index.ts';
import { type ServedHost, serveHost } from '../../../src/hosts/server/serve-host.ts';
import { timedTest } from '../../../src/server/within.fixture.ts';
import { readResources } from '../../../src/simulator/requests/index.ts';
import { RUN_COLUMNS } from '../../../src/simulator/results/index.ts';

async function withHosts(
  tokens: readonly string[],
  use: (addresses: string[], hosts: ServedHost[]) => Promise<void>,
  version: string = VERSION.gossip,
): Promise<void> {
  const hosts: ServedHost[] = [];
  const quiet = { port: 0, peerPort: 0, host: '127.0.0.1', allowOrigins: [], log() {} };
  try {
    for (const token of tokens) hosts.push(await serveHost({ ...quiet, token, version }));
    await use(
      hosts.map(({ port }) => `127.0.0.1:${port}`),
      hosts,
    );
  } finally {
    await Promise.all(hosts.map((host) => host.stop(1000)));
  }
}

const RUN = [KARATE, '--seed', '3', '--repetitions', '4', '--format', 'csv'];
const resultsOf = (folder: string) =>
  Object.fromEntries(
    Object.entries(filesBelow(folder)).filter(
      ([path]) => !/timings|manifest|summary|average/.test(path),
    ),
  );

timedTest('hosts at given addresses give the same results as in memory, and stop on request', () =>
  inFolder({}, async (folder) => {
    await withHosts(['secret', 'secret', 'secret'], async (addresses, hosts) => {
      const token = { GOSSIP_TOKEN: 'secret' };
      const hostFlags = ['--hosts', addresses.join(',')];
      for (const algorithm of ['default', 'default_complex_memory']) {
        const here = join(folder, `here-${algorithm}`);
        const there = join(folder, algorithm);
        const args = [...RUN, '--algorithm', algorithm, '--results'];
        const memory = await gossip('run', ...args, here);
        const remote = await gossipWith(token, 'runner', ...args, there, ...hostFlags);
        assert.is(remote.code, 0, remote.stderr);
        assert.is(remote.stdout, memory.stdout);
        assert.equal(resultsOf(there), resultsOf(here));
      }
      const stop = ['--stop', '--results', join(folder, 'stop')];
      const last = await gossipWith(token, 'runner', ...RUN, ...hostFlags, ...stop);
      assert.is(last.code, 0, last.stderr);
      await Promise.all(hosts.map((host) => host.stopped));
    });
  }),
);

timedTest('names hosts that cannot be used', () =>
  inFolder({}, async (folder) => {
    const simulate = (...hosts: string[]) =>
      gossip('runner', ...RUN, '--results', folder, '--hosts', hosts.join(','));
    const cases: [number, RegExp, () => Promise<Said>][] = [
      [2, /"nowhere" is not an address: use host:port/, () => simulate('nowhere')],
      [2, /nowhere\.invalid:7 does not resolve/, () => simulate('nowhere.invalid:7')],
      [2, /127\.0\.0\.1:7 is given twice/, () => simulate('127.0.0.1:7', '127.0.0.1:7')],
      [
        1,
        /the host at 127\.0\.0\.1:7 did not answer Describe: .*ECONNREFUSED/,
        () => simulate('127.0.0.1:7'),
      ],
    ];
    for (const [code, said, run] of cases) {
      const { code: actual, stderr, stdout } = await run();
      assert.equal([actual, stdout], [code, ''], stderr);
      assert.match(stderr, said);
    }
    await withHosts(['secret'], async ([address]) => {
      const { code, stderr } = await simulate(address);
      assert.is(code, 1);
      assert.match(
        stderr,
        new RegExp(`^gossip: the host at ${address} .*token: send it in the header gossip-token`),
      );
    });
    const other = '9.9.9';
    await withHosts(
      [''],
      async ([address]) => {
        const { code, stderr } = await simulate(address);
        assert.is(code, 1);
        assert.match(stderr, `the host at ${address} runs gossip 9.9.9, but this runner is`);
      },
      other,
    );
    assert.equal(filesBelow(folder), {});
  }),
);

timedTest('nodes with the published protocol and a SEED give the same results as in memory', () =>
  inFolder({}, async (folder) => {
    const [{ graph, adjacencyText }] = (await readResources([KARATE])).graphs;
    const here = join(folder, 'here');
    const there = join(folder, 'there');
    const memory = await gossip('run', ...RUN, '--redraw', 'graph', '--results', here);
    assert.is(memory.code, 0, memory.stderr);
    const shared = { ALGORITHM: 'default', REPETITIONS: '4', SEED: '3' };
    await withPublishedNodes(graph, 'karate-g0', shared, async (nodes) => {
      const runner = await gossipWith(
        {
          ...shared,
          SIMULATION: 'karate-default',
          SIMULATION_ID: 'x',
          SERIES_SIMULATION: 'False',
          GRAPH_NAME: 'karate',
          ADJ_LIST: `${adjacencyText},`,
          NODES: nodes,
        },
        'runner',
        '--results',
        there,
        '--format',
        'csv',
      );
      assert.is(runner.code, 0, runner.stderr);
      assert.is(runner.stdout, undescribed(memory.stdout));
    });
    // Without a manifest, nothing describes the simulation, but its graph is in the summaries.
    const plain = (files: Record<string, string>) =>
      Object.fromEntries(
        Object.entries(files)
          .map(([path, text]) => [path.replace(/^karate-default-\w+\//, ''), text])
          .filter(([path]) => !path.endsWith('/graph.json'))
          .map(([path, text]) => [path, path === 'runs.csv' ? undescribed(text) : text]),
      );
    assert.equal(plain(resultsOf(there)), plain(resultsOf(here)));
  }),
);

/** Returns the rows of a runs.csv without further columns. */
function undescribed(csv: string): string {
  const rows = csv.split('\n').map((line) => line.split(','));
  return rows.map((row) => row.slice(0, RUN_COLUMNS.length).join(',')).join('\n');
}

const ADJ_LIST = '0 2 6 7 8,1 2 3 4 5 7,2 3 6,3 4 5,4 9,5,6 8,7,8 9,9,';
const COMMUNITIES =
  '{"0": 1, "2": 1, "6": 1, "7": 0, "8": 1, "1": 0, "3": 0, "4": 2, "5": 0, "9": 2}';
/** Objects that the published system writes for this simulation, besides its pictures. */
const PUBLISHED = [
  'exec-1/run-1/sim-wf_node_value_history.json',
  'exec-1/run-1/sim-wf_summary.json',
  'exec-1/run-2/sim-wf_node_value_history.json',
  'exec-1/run-2/sim-wf_summary.json',
  'exec-1/sim-wf_averaged_result.json',
  'exec-2/run-1/sim-wf_node_value_history.json',
  'exec-2/run-1/sim-wf_summary.json',
  'exec-2/run-2/sim-wf_node_value_history.json',
  'exec-2/run-2/sim-wf_summary.json',
  'exec-2/sim-wf_averaged_result.json',
];
const SUMMARY = `{
  "timestamp": "",
  "num_rounds": 0,
  "algorithm": "weighted_factor",
  "adj_list": "0 2 6 7 8,1 2 3 4 5 7,2 3 6,3 4 5,4 9,5,6 8,7,8 9,9",
  "factor": "1.5",
  "graph_metadata": {
    "numberOfNodes": 10,
    "m": 2,
    "p": 0.3,
    "graphType": "holme-kim",
    "nodeCommunities": {
      "0": 1,
      "2": 1,
      "6": 1,
      "7": 0,
      "8": 1,
      "1": 0,
      "3": 0,
      "4": 2,
      "5": 0,
      "9": 2
    }
  }
}`;

timedTest('plays a simulation from the environment, and writes the published objects', () =>
  inFolder({}, async (folder) => {
    const { graph } = parseGraphResource(
      {
        apiVersion: 'gossip.io/v1',
        kind: 'Graph',
        metadata: { name: 'holme-n10' },
        spec: { adjacencyList: ADJ_LIST.split(',').slice(0, -1) },
      },
      'the test',
      () => undefined,
    );
    const shared = { ALGORITHM: 'weighted_factor', REPETITIONS: '2', FACTOR: '1.5,3.0' };
    const alone = { ...shared, COMMUNITY_NEIGHBORS: '', FAVOR: 'outside' };
    await withPublishedNodes(graph, 'sim-wf-g0', alone, async (NODES, said, left) => {
      const runner = await gossipWith(
        {
          ...shared,
          NODES,
          SIMULATION: 'sim-wf',
          SIMULATION_ID: '1-2',
          SERIES_SIMULATION: 'True',
          GRAPH_NAME: 'holme-n10',
          ADJ_LIST,
          NODE_COMMUNITIES: COMMUNITIES,
          SIMULATION_PROPERTIES: '{}',
          GRAPH_PROPERTIES: '{"numberOfNodes": 10, "m": 2, "p": 0.3, "graphType": "holme-kim"}',
          // An explicit location has priority.
          MINIO_ENDPOINT: 'minio:9000',
        },
        'runner',
        '--results',
        folder,
      );
      assert.is(runner.code, 0, runner.stderr);
      assert.match(
        runner.stdout,
        /^holme-n10 weighted_factor factor=1.5: [\d.]+ rounds? until all nodes agree \(mean of 2 runs from one start\)\nholme-n10 weighted_factor factor=3: /,
      );
      await left;
      // Nodes are never reset more often than there are runs.
      assert.not.ok(said.some((line) => line.startsWith('Reset was called after')));
    });
    const files = filesBelow(folder);
    const rows = ['exec-1/run-1', 'exec-1/run-2', 'exec-2/run-1', 'exec-2/run-2'];
    assert.equal(Object.keys(files), [
      ...rows.map((run) => `sim-wf-1-2/_gossip/holme-n10/${run}/sim-wf_run.json`),
      ...PUBLISHED.map((key) => `sim-wf-1-2/holme-n10/${key}`),
      'sim-wf-1-2/runs.csv',
    ]);
    const text = (key: string) =>
      files[`sim-wf-1-2/holme-n10/${key}`]
        .replace(/\d{4}(-\d\d){5}/, '')
        .replace(/"num_rounds": [1-9]\d*,/, '"num_rounds": 0,');
    assert.is(text('exec-1/run-1/sim-wf_summary.json'), SUMMARY);
    assert.is(text('exec-2/run-2/sim-wf_summary.json'), SUMMARY.replace('"1.5"', '"3.0"'));
    assert.match(text('exec-1/sim-wf_averaged_result.json'), /"num_rounds": \d+\.\d+,/);
    const history = JSON.parse(text('exec-1/run-1/sim-wf_node_value_history.json'));
    assert.equal(Object.keys(history[0].nodes), [...'0123456789']);
    const [header, ...lines] = files['sim-wf-1-2/runs.csv'].trim().split('\n');
    const column = header.split(',').indexOf('seed');
    assert.equal(
      lines.map((line) => line.split(',')[column]),
      ['', '', '', ''],
    );
    const [rounds, count] = ['num_rounds', 'converged'].map((name) =>
      header.split(',').indexOf(name),
    );
    for (const line of lines) assert.is(line.split(',')[count], 'true');
    assert.is(history.length, Number(lines[0].split(',')[rounds]) + 1);
  }),
);

timedTest('writes the published pictures of a run, and ours', () =>
  inFolder({}, async (folder) => {
    const graph = graphFromEdges(2, Uint32Array.of(0), Uint32Array.of(1));
    const shared = { ALGORITHM: 'default', REPETITIONS: '1', SEED: '3' };
    await withPublishedNodes(graph, 'pair-g0', shared, async (NODES) => {
      const variables = {
        ...shared,
        NODES,
        SIMULATION: 'pair',
        SIMULATION_ID: '1',
        SERIES_SIMULATION: 'False',
        GRAPH_NAME: 'pair',
        ADJ_LIST: '0 1,1,',
        VISUALIZE: 'True',
      };
      const { code, stderr } = await gossipWith(variables, 'runner', '--results', folder);
      assert.is(code, 0, stderr);
      assert.match(stderr, `Pictures: ${folder}/pair-1/_gossip/pair/pair_rounds.gif and .png\n`);
    });
    const pictures = Object.keys(filesBelow(folder)).filter((key) => /\.(gexf|gif|png)$/.test(key));
    assert.equal(pictures, [
      'pair-1/_gossip/pair/pair_rounds.gif',
      'pair-1/_gossip/pair/pair_rounds.png',
      'pair-1/pair/rounds/pair-round-0.gexf',
      'pair-1/pair/rounds/pair-round-1.gexf',
    ]);
  }),
);

test('rejects flags that need --hosts, and an invalid environment', async () => {
  const environment = { SIMULATION: 'a', NODES: 'b' };
  const cases: [Record<string, string>, string[], RegExp][] = [
    [{}, [], /^gossip: there are no hosts to run on: use --hosts/],
    [environment, [], /^gossip: SIMULATION_ID is missing: .*\n +GRAPH_NAME is missing/],
    [
      environment,
      [KARATE],
      /karate.yaml requires --hosts: without --hosts, the simulation is defined entirely by environment/,
    ],
    [environment, ['--algorithm', 'default'], /--algorithm requires --hosts/],
    [environment, ['--nodes-per-host', '2'], /--nodes-per-host requires --hosts/],
    [
      environment,
      ['--hosts', '127.0.0.1:1', '--port', '5'],
      /--port cannot be combined with --hosts/,
    ],
  ];
  for (const [variables, flags, said] of cases) {
    const { code, stdout, stderr } = await gossipWith(variables, 'runner', ...flags);
    assert.equal([code, stdout], [2, ''], stderr);
    assert.match(stderr, said);
  }
});

test.run();
