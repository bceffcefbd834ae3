/** Measures an exchange of strategies that learn, beside one of the original's fastest way to avoid earlier partners. */
import { join } from 'node:path';
import { median } from '../../src/base/statistics/index.ts';
import { HERE, speedOf, startExecutor, writeGraph } from './rounds.ts';
import { DEGREE } from './workload.ts';

const BASELINE = 'default_complex_memory';
const ALGORITHMS = [
  'overdue_reach',
  'timetable',
  'untold',
  'least_loaded --strategies examples/strategies',
];
const SIZES = [1000, 100_000];
const PAIRS = 21;

/** Prints a line for each algorithm and size. */
export async function measureLearning(folder: string): Promise<void> {
  console.log(
    `Nanoseconds of processor time per exchange at degree ${DEGREE}, as medians of ${PAIRS} alternating pairs.`,
  );
  for (const nodes of SIZES) {
    const start = (algorithm: string) => {
      const row = { name: algorithm, flags: `--algorithm ${algorithm}` };
      const files = [join(folder, 'rounds.bin'), writeGraph(nodes, row, folder)];
      return startExecutor(HERE, row, nodes, files);
    };
    await using baseline = await start(BASELINE);
    for (const algorithm of ALGORITHMS) {
      await using learner = await start(algorithm);
      const pairs: [number, number][] = [];
      while (pairs.length < PAIRS)
        pairs.push([speedOf(await learner.simulate()), speedOf(await baseline.simulate())]);
      const [own, other] = [0, 1].map((side) => median(pairs.map((pair) => 1000 / pair[side])));
      const ratio = median(pairs.map(([slow, fast]) => fast / slow));
      console.log(
        `${nodes} nodes, ${algorithm.split(' ')[0]}: ${own.toFixed(0)}, ${ratio.toFixed(2)} times the ${other.toFixed(0)} of ${BASELINE}`,
      );
    }
  }
}
