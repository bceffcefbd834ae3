import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder, KARATE } from '../command.fixture.ts';

async function errorOf(...args) {
  const { code, stderr } = await gossip('run', KARATE, ...args);
  assert.is(code, 2, stderr);
  return stderr.trimEnd().split('\n').at(-1);
}

for (const [flags, message] of [
  [
    '--protocol swim --fan-out 2',
    '--fan-out has no meaning for the broadcast protocol swim: remove it',
  ],
  [
    '--crash 50@3',
    '--crash: 50 nodes are selected, but the graph karate has only 34: choose fewer nodes',
  ],
  [
    '--crash 0.001@3',
    '--crash: a share of 0.001 of the 34 nodes of karate rounds to 0 nodes: use a share of 0.03 for one node',
  ],
  ['--pause 3@9-5', '--pause: the end, 5, must be after the start, 9'],
  [
    '--partition 1:inbound@5-9',
    '--partition: this kind of partition has no meaning in a round-based simulation: make the simulation timed by adding --latency 50ms, or remove --partition',
  ],
  ['--source 3', '--source is set to 3, but --start is "random": add --start source'],
  [
    '--protocol flood --items 100 --duration 1s --item-interval 3s',
    'the last of 100 items is published at 297s, but the run ends at 1s: raise --duration, or lower --items or --item-interval',
  ],
]) {
  test(`the error in ${flags} names flags`, async () => {
    assert.is(await errorOf(...flags.split(' ')), `gossip: ${message}`);
  });
}

test("the user's text stays as it is, even if it is the name of a field", async () => {
  assert.match(await errorOf('--protocol', 'fanOut'), 'unknown protocol "fanOut"');
  assert.match(await errorOf('--start', 'source', '--source', 'fanOut'), '--source fanOut is not');
  assert.match(await errorOf('--parameter', 'fanOut=2'), /[^-]fanOut/);
});

test('a field of a file keeps its name, unless a flag overrides it', () => {
  const simulation = (field) =>
    `{apiVersion: gossip.io/v1, kind: Simulation, metadata: {name: s}, spec: {graphSelector: {matchLabels: {name: karate}}, protocol: swim${field}}}`;
  return inFolder(
    { 'a.yaml': simulation(', fanOut: 2'), 'b.yaml': simulation('') },
    async (folder) => {
      assert.match(await errorOf(join(folder, 'a.yaml')), /a\.yaml.*: spec.fanOut has no meaning/);
      assert.match(
        await errorOf(join(folder, 'b.yaml'), '--fan-out', '2'),
        /^gossip: .+b\.yaml, line 1: --fan-out has no/,
      );
    },
  );
});

test.run();
