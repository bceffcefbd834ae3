import { readFile } from 'node:fs/promises';
import { readGraph, simulate } from 'gossip';

const karate = await readGraph(await readFile('examples/karate.yaml'), 'karate.yaml');
const { rows } = await simulate(karate, {
  algorithm: ['default', 'default_complex_memory', 'betweenness_weighted'],
  seed: 1,
});
for (const [name, runs] of Map.groupBy(rows, ({ algorithm }) => algorithm)) {
  const rounds = runs.reduce((sum, { num_rounds }) => sum + num_rounds, 0) / runs.length;
  console.log(`${rounds.toFixed(2)} rounds: ${name}`);
}
