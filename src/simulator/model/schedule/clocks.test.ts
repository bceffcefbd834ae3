/** What is known of nodes with Poisson clocks: how long a rumor takes, and how fast averages approach the mean. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, sequence } from '../../../base/random/index.ts';
import { complete, randomRegular, ring, star } from '../../../graph/generators/index.ts';
import { degreeOf, type Graph } from '../../../graph/index.ts';
import {
  behaviorWith,
  hostOf,
  mean,
  RUMOR,
  runsOf,
  squares,
  standardError,
} from '../../engine/theory.fixture.ts';

const harmonic = (n: number) =>
  Array.from({ length: n }, (_, i) => 1 / (i + 1)).reduce((sum, part) => sum + part);

// With k informed nodes, one more becomes informed at the rate 2 k (n - k) / (n - 1), since either node of a pair may
// start the exchange; with push or pull only one of them may. The sum of the mean waits is the formula.
for (const [n, full] of [
  [100, 6000],
  [1000, 3000],
]) {
  const graph = complete(n);
  const time = ((n - 1) / n) * harmonic(n - 1);
  for (const [name, expected] of [
    ['push-pull', time],
    ['push', 2 * time],
    ['pull', 2 * time],
  ] as const) {
    const runs = runsOf(n === 100 ? 300 : 30, full);
    test(`K_${n}, asynchronous, ${name}: a rumor takes ${expected.toFixed(3)} units of time`, async () => {
      const behavior = name === 'push-pull' ? {} : { behavior: behaviorWith(name) };
      const host = await hostOf({ ...RUMOR, ...behavior, graph, schedule: 'asynchronous' });
      const times: number[] = [];
      for (let repetition = 1; repetition <= runs; repetition++) {
        let { converged } = await host.reset(repetition);
        let arrivals: readonly number[] = [];
        let round = 0;
        while (!converged) ({ converged, arrivals } = await host.runRound(++round));
        times.push(await host.timeOf!(round, arrivals.at(-1)!));
      }
      // A correct host fails with a probability of 6e-5. With all runs, these 4 standard errors are below 1 %.
      const allowed = 4 * standardError(times);
      assert.ok(runs < full || allowed < 0.01 * expected, `${allowed / expected}`);
      assert.ok(Math.abs(mean(times) - expected) < allowed, `${mean(times)} +- ${allowed}`);
    });
  }
}

/**
 * Returns n (1 - lambda2), where lambda2 is the second eigenvalue of the expected exchange, and its eigenvector. It is the
 * smallest positive eigenvalue of the Laplacian in which each edge has half the rate of its exchanges.
 */
function slowestOf(graph: Graph): { gap: number; vector: Float64Array } {
  const { nodeCount, offsets, neighbors } = graph;
  const rate = (a: number, b: number) => (1 / degreeOf(graph, a) + 1 / degreeOf(graph, b)) / 2;
  const sumOf = (node: number, of: (other: number) => number) =>
    neighbors
      .subarray(offsets[node], offsets[node + 1])
      .reduce((sum, other) => sum + rate(node, other) * of(other), 0);
  // At least the greatest eigenvalue, so that the power iteration finds the smallest one.
  const most =
    2 * Math.max(...Array.from({ length: nodeCount }, (_, node) => sumOf(node, () => 1)));
  let vector = Float64Array.from({ length: nodeCount }, (_, i) => Math.cos(i + 1));
  let gap = 0;
  for (let i = 0; i < 2000; i++) {
    const next = vector.map(
      (value, node) => value - sumOf(node, (other) => value - vector[other]) / most,
    );
    const center = mean(next);
    const norm = Math.sqrt(squares(next));
    gap = most * (1 - norm);
    vector = next.map((value) => (value - center) / norm);
  }
  return { gap, vector };
}

// Boyd, Ghosh, Prabhakar, Shah: "Randomized gossip algorithms", IEEE Trans. Inf. Theory 52 (2006): the expected squared
// distance from the mean is at most exp(-gap t) times that at the start. From the eigenvector, the expected values
// themselves shrink by exp(-gap t), so the distance is also at least exp(-2 gap t).
for (const [name, graph] of [
  ['a complete graph', complete(40)],
  ['a ring', ring(20)],
  ['a star', star(40)],
  ['a random 4-regular graph', randomRegular(100, 4, sequence(deriveKey([3])))],
] as const) {
  test(`averaging on ${name} is as fast as Boyd et al. prove`, async () => {
    const { gap, vector: values } = slowestOf(graph);
    const start = { kind: 'values', values } as const;
    const host = await hostOf({ graph, start, schedule: 'asynchronous' });
    const after = [1, 4, 8];
    const samples = after.map((): number[] => []);
    for (let repetition = 1; repetition <= runsOf(150, 10_000); repetition++) {
      await host.reset(repetition);
      for (let round = 1; round <= 8; round++) {
        await host.runRound(round);
        samples[after.indexOf(round)]?.push(squares(await host.values()) / squares(values));
      }
    }
    for (const [index, sample] of samples.entries()) {
      const shrunk = Math.exp(-gap * after[index]);
      const allowed = 4 * standardError(sample);
      const share = mean(sample);
      const found = `after ${after[index]}: ${share} +- ${allowed}, bound ${shrunk}`;
      assert.ok(share <= shrunk + allowed && share >= shrunk ** 2 - allowed, found);
    }
  });
}

test.run();
