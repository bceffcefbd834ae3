import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  findProblems,
  formatCommands,
  GRAPHS,
  parseSandbox,
  toExperiment,
} from './sandbox-choices.ts';

test('the commands generate the graph and compare the strategies on it', () => {
  const graph = { family: 'ring', parameters: { nodeCount: 20 }, seed: 3 };
  const options = { start: 'source', seed: 3, repetitions: 30 } as const;
  const sides = ['default', 'default_memory'].map((algorithm) => ({
    label: algorithm,
    options: { ...options, algorithm },
  }));
  assert.equal(formatCommands({ graph, sides }).split('\n'), [
    'gossip generate ring --node-count 20 --seed 3 --output ring-20-seed-3.yaml',
    'gossip run ring-20-seed-3.yaml --algorithm default,default_memory --start source --repetitions 30 --seed 3',
  ]);
});

test('each invalid choice of a link is reported', () => {
  const invalid = (query: string) =>
    Object.keys(findProblems(parseSandbox(new URLSearchParams(query))));
  assert.equal(invalid(''), []);
  assert.equal(invalid('network=grid&nodes=2000&against=nothing&seed=0'), []);
  assert.equal(invalid('network=constructor&strategy=nothing&nodes=5000&seed=-1'), [
    'network',
    'strategy',
    'nodes',
    'seed',
  ]);
});

test('different graphs have different files, so that their commands run in one folder', () => {
  const commandOf = new Map<string, string>();
  for (const network of Object.keys(GRAPHS)) {
    for (const query of ['nodes=20', 'nodes=21', 'nodes=2000', 'nodes=20&seed=2']) {
      const texts = parseSandbox(new URLSearchParams(`network=${network}&${query}`));
      const [command, file] = formatCommands(toExperiment(texts))
        .split('\n')[0]
        .split(' --output ');
      assert.is(commandOf.get(file) ?? command, command);
      commandOf.set(file, command);
    }
  }
});

test.run();
