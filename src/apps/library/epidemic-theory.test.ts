/** SIR, SI and the independent cascade against exact values. */
import { readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { meanInterval, shareInterval } from '../../base/statistics/index.ts';
import { type SimulateOptions, simulate } from './index.ts';

/** The probability that a correct model fails any comparison of this file, with a new seed. */
const FALSE_ALARM = 0.01;
const RUNS_FACTOR = process.env.GOSSIP_RUNS === 'full' ? 20 : 1;
const LEAVES = 1500;
const HOPS = 6;
const GRAPHS = {
  paw: 'a b\nb c\nc a\nc d',
  kite: readFileSync('examples/networks/kite.txt', 'utf8'),
  star: Array.from({ length: LEAVES }, (_, leaf) => `0 ${leaf + 1}`).join('\n'),
  path: Array.from({ length: HOPS }, (_, node) => `${node} ${node + 1}`).join('\n'),
};

interface Case {
  readonly graph: keyof typeof GRAPHS;
  readonly options: SimulateOptions;
  readonly means: Readonly<Record<string, number>>;
  /** The probabilities of the final sizes 1, 2, and so on. */
  readonly sizes?: readonly number[];
}

/** These values come from an enumeration of all states. */
const ENUMERATED: Case[] = [
  {
    graph: 'paw',
    options: { protocol: 'sir', source: 'a', beta: 0.5, gamma: 0.5 },
    means: { final_size: 3.116402116, peak: 2.04116908, num_rounds: 4.295685332 },
    sizes: [0.1428571429, 0.0907029478, 0.2736205593, 0.49281935],
  },
  {
    graph: 'paw',
    options: { protocol: 'cascade', source: 'a', beta: 0.5 },
    means: { final_size: 2.5625, peak: 1.3125, num_rounds: 2.25 },
    sizes: [0.25, 0.1875, 0.3125, 0.25],
  },
  {
    graph: 'paw',
    options: { protocol: 'si', source: 'a', beta: 0.5 },
    means: { final_size: 4, peak: 4, num_rounds: 3.841269841 },
    sizes: [0, 0, 0, 1],
  },
  {
    graph: 'kite',
    options: { protocol: 'sir', source: 'Diane', beta: 0.2, gamma: 0.4 },
    means: { final_size: 5.443862123, peak: 3.092153365, num_rounds: 6.93315842 },
    sizes: [
      0.1244285128, 0.0718964919, 0.0662850591, 0.0814794357, 0.0945646202, 0.1268561186,
      0.1833487518, 0.1567465111, 0.0644504456, 0.0299440531,
    ],
  },
  {
    graph: 'kite',
    options: { protocol: 'cascade', source: 'Diane', beta: 0.3 },
    means: { final_size: 4.513778282, peak: 2.079124291, num_rounds: 3.058620488 },
    sizes: [
      0.117649, 0.1082135502, 0.1226474589, 0.1451482643, 0.1443859801, 0.1456411785, 0.1258763535,
      0.0651246034, 0.0198776362, 0.0054359749,
    ],
  },
  {
    graph: 'kite',
    options: { protocol: 'si', source: 'Diane', beta: 0.25 },
    means: { final_size: 10, peak: 10, num_rounds: 12.75631105 },
    sizes: [0, 0, 0, 0, 0, 0, 0, 0, 0, 1],
  },
];

/** Returns cases with closed forms, in which loss only multiplies beta by 1 - loss. */
function deriveCases(beta: number, gamma: number, loss: number): Case[] {
  const common = { source: 0, beta, ...(loss > 0 && { faults: { loss } }) };
  const perRound = beta * (1 - loss);
  const beforeStop = perRound / (1 - (1 - perRound) * (1 - gamma));
  const sizes = Array.from(
    { length: HOPS + 1 },
    (_, hops) => beforeStop ** hops * (hops < HOPS ? 1 - beforeStop : 1),
  );
  return [
    {
      graph: 'star',
      options: { protocol: 'cascade', ...common },
      means: { final_size: 1 + LEAVES * perRound, peak: LEAVES * perRound, num_rounds: 2 },
    },
    {
      graph: 'star',
      options: { protocol: 'sir', ...common, gamma },
      means: { final_size: 1 + LEAVES * beforeStop },
    },
    {
      graph: 'star',
      options: { protocol: 'si', ...common, until: { fixed: 3 } },
      means: { final_size: 1 + LEAVES * (1 - (1 - perRound) ** 3) },
    },
    {
      graph: 'path',
      options: { protocol: 'si', ...common },
      means: { num_rounds: HOPS / perRound },
    },
    {
      graph: 'path',
      options: { protocol: 'sir', ...common, gamma },
      means: { final_size: (1 - beforeStop ** (HOPS + 1)) / (1 - beforeStop) },
      sizes,
    },
  ];
}

const CASES = [...ENUMERATED, ...deriveCases(0.6, 0.4, 0), ...deriveCases(0.6, 0.4, 0.3)];
const COMPARISONS = CASES.flatMap(({ means, sizes = [] }) => [
  ...Object.values(means),
  ...sizes,
]).length;
/** Bonferroni's correction. */
const LEVEL = 1 - FALSE_ALARM / COMPARISONS;

for (const { graph, options, means, sizes = [] } of CASES) {
  test(`${graph}, ${JSON.stringify(options)}: the runs have the exact values`, async () => {
    const repetitions = RUNS_FACTOR * { paw: 2000, kite: 2000, path: 500, star: 100 }[graph];
    const { rows } = await simulate(GRAPHS[graph], { ...options, repetitions, seed: 1 });
    for (const [outcome, exact] of Object.entries(means)) {
      const values = rows.map((row) => row[outcome]);
      const { low, high } = meanInterval(values, LEVEL)!;
      assert.ok(low <= exact && exact <= high, `${outcome}: ${low} to ${high}, not ${exact}`);
    }
    for (const [index, exact] of sizes.entries()) {
      const hits = rows.filter((row) => row.final_size === index + 1).length;
      const { low, high } = shareInterval(hits, repetitions, LEVEL);
      assert.ok(
        low <= exact && exact <= high,
        `size ${index + 1}: ${low} to ${high}, not ${exact}`,
      );
    }
  });
}

test.run();
