import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { childrenOf } from '../../../cluster/processes/processes.fixture.ts';
import { timedTest } from '../../../cluster/transport/within.fixture.ts';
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
  'code/noisy.js': `if (process.env.NODE_INDEX) process.stdout.write('a line\\nand no line');
    export default { summary: 'prints', parameters: {}, measures: [], weigh: (_, __, out) => void out.fill(1) };`,
  'other.yaml': simulationYaml('other', 'deployment: node-services'),
  'pair.yaml': graphYaml('pair', ['0 1', '1']),
  'plain.yaml': simulationYaml('plain'),
};
const NODES = '--deployment node-services';
const toArguments = (line, folder) =>
  line.split(' ').map((word) => (word in FILES ? join(folder, word) : word));

for (const [line, message] of [
  [`path.txt ${NODES} --loss 0.1`, 'do not support faults: simulate it with --deployment memory'],
  [`path.txt ${NODES} --aggregate mean`, 'do not support --aggregate mean'],
  [`path.txt ${NODES} --schedule ascending,shuffled`, 'do not support --schedule shuffled'],
  [`path.txt ${NODES} --redraw run`, 'do not support --redraw run'],
  [`path.txt ${NODES} --protocol swim`, 'do not support --protocol swim'],
  [`path.txt ${NODES} --period 1s`, 'do not support timed simulations'],
  [`path.txt ${NODES} --until fixed=3`, 'do not support --until'],
  [`path.txt ${NODES} --algorithm community_label_propagation`, 'learns from exchanges'],
  [`path.txt ${NODES} --values values.csv`, '"b" of path starts with 2.5'],
  [`split.txt ${NODES} --connect none`, 'set --connect largest'],
  [`--nodes 101 ${NODES}`, /has 101 nodes, but at most \d+ node services can run on this machine/],
  [`path.txt ${NODES} --on kubernetes --fan-out 2`, 'do not support --fan-out 2'],
  [`path.txt ${NODES} --nodes-per-host 2`, '--nodes-per-host does not apply to node services'],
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

test('gossip plan counts a process for each node', async () => {
  const { stdout } = await gossip('plan', '--nodes', '5', ...NODES.split(' '), '--format', 'json');
  const [{ processes, loops }] = JSON.parse(stdout).simulations;
  assert.equal([processes, loops], [5, ['calls']]);
});

test.run();
