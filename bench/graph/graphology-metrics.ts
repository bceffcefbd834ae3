/** Prints how our measures differ from those of graphology-metrics, in values and in time. */

import { median } from '../../src/base/statistics/index.ts';
import { generate } from '../../src/graph/generators/index.ts';
import type { Graph } from '../../src/graph/index.ts';
import { createComputations } from '../../src/graph/measures/computations.ts';
import {
  COUNTERPARTS,
  largestDifference,
} from '../../src/graph/measures/graphology-metrics.fixture.ts';
import { toGraphology } from '../../src/graph/measures/to-graphology.fixture.ts';

const TURNS = 5;
/** Quick measures are repeated for this long in each turn. */
const MIN_TURN_MS = 100;

// Cached measures would take no time.
process.env.GOSSIP_CACHE = '';

const small = Array.from({ length: 50 }, (_, index) => draw(100, index + 1));
const large = draw(1000, 1);

console.log(
  `Values on ${small.length} graphs of 100 nodes. CPU time on one of 1,000, medians of ${TURNS} turns.`,
);
console.log(
  "Ratios: the library's time over ours, with and without copying the graph into graphology.\n",
);
console.log('measure\tidentical\tlargest difference\tours (ms)\twith copy\twithout');
for (const name of Object.keys(COUNTERPARTS)) {
  const cells = [...(await compareValues(name)), ...(await compareTimes(name))];
  console.log([name, ...cells.map((cell) => Number(cell.toPrecision(2)))].join('\t'));
}

function draw(nodeCount: number, seed: number): Graph {
  const parameters = { nodeCount, newEdges: 4, triangleProbability: 0.3 };
  return generate({ family: 'holme-kim', parameters, seed, connect: 'none' }).graph;
}

/** Returns the number of graphs with identical values, and the largest relative difference. */
async function compareValues(name: string): Promise<number[]> {
  const { ours, theirs } = COUNTERPARTS[name];
  const differences: number[] = [];
  for (const graph of small) {
    const of = createComputations(graph, { seed: 1 });
    const expected = theirs(toGraphology(graph), of.communities());
    differences.push(largestDifference(await ours(of), expected));
  }
  return [differences.filter((difference) => difference === 0).length, Math.max(...differences)];
}

/** Returns our time, and the ratios with and without the copy. */
async function compareTimes(name: string): Promise<number[]> {
  const { ours, theirs } = COUNTERPARTS[name];
  const communities = createComputations(large, { seed: 1 }).communities();
  const copy = toGraphology(large);
  const turns: { own: number; library: number; copying: number }[] = [];
  for (let turn = 0; turn < TURNS; turn++) {
    turns.push({
      own: await time(() => ours(createComputations(large, { seed: 1, communities }))),
      library: await time(() => theirs(copy, communities)),
      copying: await time(() => toGraphology(large)),
    });
  }
  return [
    median(turns.map(({ own }) => own)),
    median(turns.map(({ own, library, copying }) => (library + copying) / own)),
    median(turns.map(({ own, library }) => library / own)),
  ];
}

/** Returns the CPU time of one call, in milliseconds. */
async function time(task: () => unknown): Promise<number> {
  const usage = process.cpuUsage();
  const end = performance.now() + MIN_TURN_MS;
  let calls = 0;
  for (; performance.now() < end; calls++) await task();
  const { user, system } = process.cpuUsage(usage);
  return (user + system) / 1000 / calls;
}
