/** What `gossip cluster` refuses before it starts a process. e2e/apps/cli/cluster.test.ts has the rest. */
import { dirname, join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, KARATE } from '../command.fixture.ts';

const PATHS = { karate: KARATE, maelstrom: join(dirname(KARATE), 'maelstrom.yaml') };

for (const [line, expected] of [
  ['karate --down 0.1', '--down applies only to timing news: add --news 20'],
  ['karate --format json', '--format applies only to timing news'],
  ['karate --algorithm default,untold', 'name one, or add --news 20'],
  ['karate --algorithm weighted_factor --factor 2,3', 'give one value for each parameter'],
  ['karate --period manual', 'It must be a duration from 10ms to 1h'],
  ['karate --news 0', 'It must be an integer from 1 to 1000'],
  ['karate --news 1 --down 1.5', 'It must be a share from 0 to 0.9'],
  ['karate --news 1 --down 33', '--down 33 of 34 nodes leaves fewer than 2'],
  ['karate --news 1 --down 0.01', 'rounds to 0 nodes'],
  ['--nodes 2 --news 1 --down 0.5', 'leaves fewer than 2'],
  [
    '--nodes 1001',
    'at most 1,000 node services can run: lower it, or simulate it with gossip run\n',
  ],
  ['--nodes 20000', '--nodes is set to 20000, but at most 1,000 node services can run: lower it\n'],
  ['karate --loss 0.1', "unknown option '--loss'"],
  ['maelstrom', 'has a Simulation'],
]) {
  test(`refuses ${line}`, async () => {
    const args = line.split(' ').map((word) => PATHS[word] ?? word);
    const { code, stderr } = await gossip('cluster', ...args);
    assert.match(stderr, expected);
    assert.is(code, 2);
  });
}

test.run();
