import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { childrenOf } from '../../../hosts/executor/processes.fixture.ts';
import { timedTest } from '../../../server/within.fixture.ts';
import {
  filesBelow,
  gossip,
  gossipWith,
  graphYaml,
  inFolder,
  simulationYaml,
  timeless,
} from '../command.fixture.ts';

const FILES = {
  'path.txt': 'a b\nb c\n',
  'split.txt': 'a b\nc d\n',
  'values.csv': 'node,value\na,1\nb,2.5\nc,3\n',
  'nodes.yaml': `${graphYaml('pair', ['0 1', '1'])}---\n${simulationYaml('nodes', 'deployment: node-services', 'keep: 1s', 'seed: 1', 'algorithm: noisy')}`,
  'code/noisy.js': `if (process.argv[2] === 'node') process.stdout.write('a line\\nand no line');
    export default { summary: 'prints', parameters: {}, measures: [], weigh: (_, __, out) => void out.fill(1) };`,
  'kite.txt': 'a b\na c\nb c\nc d\nd e\n',
  // Each instance of the module logs its process.
  'mine/logged.js': `import { appendFileSync } from 'node:fs';
    if (process.argv[2] === 'node') appendFileSync(new URL('../pids', import.meta.url), process.pid + '\\n');
    export default { summary: 'logs', parameters: {}, measures: [], weigh: (_, __, out) => out.forEach((_, k) => (out[k] = 1 + k)) };`,
  'mine/counting.ts': `import { state } from './State.ts';
    export default { summary: 'remembers the first degree it saw', parameters: {}, measures: [],
      weigh({ degree }, _p, out) { state.first ||= degree; for (let k = 0; k < degree; k++) out[k] = 1 + k * state.first; } };`,
  'mine/State.ts': 'export const state = { first: 0 };',
  'other.yaml': simulationYaml('other', 'deployment: node-services'),
  'hosts.yaml': simulationYaml('on-hosts', 'deployment: hosts'),
  'pair.yaml': graphYaml('pair', ['0 1', '1']),
  'plain.yaml': simulationYaml('plain'),
};
const NODES = '--deployment node-services';
const toArguments = (line, folder) =>
  line.split(' ').map((word) => (word in FILES ? join(folder, word) : word));

for (const [line, message] of [
  [
    `path.txt ${NODES} --loss 0.1`,
    'do not support faults: leave that out, or simulate it with --deployment memory',
  ],
  [`path.txt ${NODES} --aggregate mean`, 'do not support --aggregate mean'],
  [`path.txt ${NODES} --schedule ascending,shuffled`, 'do not support --schedule shuffled'],
  [`path.txt ${NODES} --protocol swim`, 'do not support --protocol swim'],
  [`path.txt ${NODES} --period 1s`, 'do not support timed simulations'],
  [`path.txt ${NODES} --until fixed=3`, 'do not support --until'],
  [`path.txt ${NODES} --algorithm community_label_propagation`, 'adds data to messages'],
  [`path.txt ${NODES} --values values.csv`, '"b" of path starts with 2.5'],
  [`split.txt ${NODES} --connect none`, 'set --connect largest'],
  [`--nodes 1001 ${NODES}`, 'is set to 1001, but at most 1,000 node services can run'],
  [`--nodes 20000 ${NODES}`, 'is set to 20000, but at most 1,000 node services can run'],
  [`path.txt ${NODES} --on kubernetes --fan-out 2`, 'do not support --fan-out 2'],
  [`path.txt ${NODES} --processes 2`, 'use --nodes-per-host instead'],
  [`path.txt ${NODES} --on memory`, 'cannot be combined with --on memory'],
  [`path.txt ${NODES} --keep 10`, 'a duration from 1s to 24h'],
  ['path.txt --keep 1s', '--keep requires --deployment node-services'],
  ['pair.yaml other.yaml plain.yaml', 'only some of the Simulations'],
]) {
  test(`refuses ${line} before it writes anything`, () =>
    inFolder(FILES, async (folder) => {
      const { code, stderr } = await gossip(
        'run',
        ...toArguments(line, folder),
        '--results',
        join(folder, 'out'),
      );
      assert.match(stderr, message);
      assert.is(code, 2);
      assert.equal(filesBelow(join(folder, 'out')), {});
    }));
}

timedTest('the fields of a Simulation start and keep processes, unless a flag overrides them', () =>
  inFolder(FILES, async (folder) => {
    const shell = {
      RANDOM_INITIALIZATION: 'True',
      PARAMETERS: 'x',
      STRATEGY_DIR: join(folder, 'code'),
    };
    const run = (results, ...flags) =>
      gossipWith(
        shell,
        'run',
        join(folder, 'nodes.yaml'),
        '--results',
        join(folder, results),
        ...flags,
      );
    // Earlier test files in this process may have children of their own.
    const before = childrenOf(process.pid);
    const onNodes = await run('a');
    assert.match(onNodes.stderr, 'the 2 node services of nodes on pair stay up for 1s');
    assert.is(onNodes.code, 0);
    assert.equal(
      childrenOf(process.pid).filter((pid) => !before.includes(pid)),
      [],
    );
    for (const flag of ['--on', '--deployment']) {
      const { stdout, stderr } = await run(flag, flag, 'memory');
      assert.not.match(stderr, 'node services');
      assert.is(stdout, onNodes.stdout);
      assert.equal(
        timeless(filesBelow(join(folder, flag))),
        timeless(filesBelow(join(folder, 'a'))),
      );
    }
  }),
);

const runIn = (folder, results, line) =>
  gossip(
    'run',
    ...toArguments(`${line} --seed 1 --repetitions 3`, folder),
    '--strategies',
    join(folder, 'mine'),
    '--results',
    join(folder, results),
  );

timedTest('two processes serve all graphs and algorithms, and redraw as memory does', () =>
  inFolder(FILES, async (folder) => {
    const line = 'kite.txt path.txt --algorithm logged,logged_complex_memory --redraw run';
    const onNodes = await runIn(folder, 'nodes', `${line} ${NODES} --nodes-per-host 3`);
    assert.match(onNodes.stderr, 'Ran 12 runs on up to 5 node services in 2 processes.');
    assert.not.match(onNodes.stderr, 'retrying');
    assert.is(onNodes.stdout, (await runIn(folder, 'memory', line)).stdout);
    assert.equal(
      timeless(filesBelow(join(folder, 'nodes'))),
      timeless(filesBelow(join(folder, 'memory'))),
    );
    const pids = readFileSync(join(folder, 'pids'), 'utf8').trim().split('\n');
    assert.equal([pids.length, new Set(pids).size], [2 * (5 + 3), 2]);
  }),
);

timedTest('the nodes of a process share no state of a strategy or its imports', () =>
  inFolder(FILES, async (folder) => {
    // The last node starts first, and has the degree of the first. Shared state would give memory's weights.
    const line = `path.txt --algorithm counting ${NODES} --nodes-per-host 3`;
    const { code, stderr } = await runIn(folder, 'out', line);
    assert.match(stderr, 'the node "b" has the weights [1,3], but path-counting needs [1,2]');
    assert.is(code, 2);
  }),
);

for (const history of ['changes', 'none']) {
  timedTest(`stored runs are repeated on the nodes, and never replaced (history ${history})`, () =>
    inFolder(FILES, async (folder) => {
      const line = 'kite.txt --algorithm default,default_memory';
      const again = (more = '') =>
        runIn(folder, 'out', `${line} ${NODES} --nodes-per-host 5${more}`);
      const { stdout } = await runIn(folder, 'out', `${line} --history ${history}`);
      const repeated = await again();
      assert.equal([repeated.code, repeated.stdout], [0, stdout]);
      assert.match(
        repeated.stderr,
        'repeated the last run of each of 2 simulations and got the stored result',
      );
      assert.match(repeated.stderr, 'Repeated 2 of 6 runs on 5 node services in 1 process.');

      const files = filesBelow(join(folder, 'out'));
      const key = Object.keys(files)
        .sort()
        .findLast((key) => /memory.*"useful"/s.test(key + files[key]));
      const changed = files[key].replace(/("useful": ?)\d+(?!.*"useful")/s, '$199');
      writeFileSync(join(folder, 'out', key), changed);
      const differing = await again();
      assert.match(
        differing.stderr,
        /last run of kite-default-memory, and it differs.*useful: stored 99/,
      );
      assert.equal([differing.code, differing.stdout], [1, '']);
      assert.equal(filesBelow(join(folder, 'out')), { ...files, [key]: changed });

      const resumed = await again(' --resume');
      assert.match(resumed.stderr, 'already finished, so no node service was started');
      assert.not.match(resumed.stderr, 'node services in');
      const onHosts = await runIn(folder, 'out', `${line} --on processes`);
      assert.match(onHosts.stderr, 'already finished, so no host was started');
    }),
  );
}

timedTest('a stored simulation reaches the nodes beside one that is missing', () =>
  inFolder(FILES, async (folder) => {
    await runIn(folder, 'out', 'path.txt kite.txt --algorithm logged');
    const line = `path.txt kite.txt --algorithm logged,default ${NODES} --nodes-per-host 5`;
    const { stderr } = await runIn(folder, 'out', line);
    assert.match(stderr, /repeated the last run of \S+-logged, on its last graph only, and got/);
    assert.match(stderr, 'Ran 7 of 12 runs on up to 5 node services in 1 process.');
  }),
);

test('a command that simulates in memory says that it starts none of the servers of a Simulation', () =>
  inFolder(FILES, async (folder) => {
    for (const [line, noun] of [
      ['compare pair.yaml other.yaml', 'node service'],
      ['run pair.yaml hosts.yaml', 'host'],
    ]) {
      const { code, stderr } = await gossip(
        ...toArguments(line, folder),
        '--results',
        join(folder, 'out'),
      );
      assert.match(stderr, `simulates in memory and starts no ${noun}: for that, use gossip run`);
      assert.is(code, 0);
    }
  }));

test('gossip plan counts the processes and ports of the nodes', async () => {
  const plan = async (line) => (await gossip('plan', ...`${line} ${NODES}`.split(' '))).stdout;
  const [{ processes, loops }] = JSON.parse(await plan('--nodes 5 --format json')).simulations;
  assert.equal([processes, loops], [5, ['calls']]);
  assert.match(
    await plan('--nodes 50 --nodes-per-host 20'),
    /processes +3 +20 node services per process.*\naddresses +100 /,
  );
});

test.run();
