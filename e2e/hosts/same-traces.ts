// node e2e/hosts/same-traces.ts: checks that a seed always gives the same results. Executes karate in 1, 4 and 34 processes
// and a published graph of 1,000 nodes in 4, on Node, on Deno and on a mix of both, and compares every file with those
// from memory. Needs deno.

import { simulationSpec } from '../../src/simulator/model/settings.ts';
import type { SimulationPlan } from '../../src/simulator/plan/index.ts';
import { planOne } from '../../src/simulator/plan/plan.fixture.ts';
import { openStrategies } from '../../src/simulator/plugins/index.ts';
import { readResources } from '../../src/simulator/requests/index.ts';
import { DENO, NODE, runAndReadFiles } from '../../testing/result-files.ts';

const ALGORITHMS = ['default', 'community_probabilities_complex_memory', 'low_degree'];
const SEED = 7;
const REPETITIONS = 2;
const HOSTS: Readonly<Record<string, (index: number) => readonly string[]>> = {
  Node: () => NODE,
  Deno: () => DENO,
  'Node and Deno': (index) => (index % 2 === 0 ? NODE : DENO),
};
const CASES = [
  { file: 'examples/karate.yaml', processes: [1, 4, 34] },
  { file: 'examples/gnutella.yaml', processes: [4] },
];

let different = 0;
for (const { file, processes } of CASES) {
  const plans = await plansOf(file);
  const expected = await runAndReadFiles(plans, null);
  for (const count of processes) {
    for (const [name, commandOf] of Object.entries(HOSTS)) {
      const begin = performance.now();
      const files = await runAndReadFiles(plans, { count, commandOf });
      const paths = new Set([...Object.keys(files), ...Object.keys(expected)]);
      const wrong = [...paths].filter((path) => files[path] !== expected[path]);
      different += wrong.length;
      const seconds = ((performance.now() - begin) / 1000).toFixed(1);
      console.log(
        `${file}, ${count} processes on ${name}: ${paths.size} files, ${wrong.length} differ (${seconds} s)`,
      );
      for (const path of wrong) console.log(`  ${path}`);
    }
  }
}
process.exitCode = different === 0 ? 0 : 1;

async function plansOf(file: string): Promise<SimulationPlan[]> {
  const { graphs } = await readResources([file]);
  const strategies = openStrategies(['examples/strategies']);
  return Promise.all(
    ALGORITHMS.map((algorithm) => {
      const spec = simulationSpec.parse({
        graphSelector: { matchLabels: {} },
        repetitions: REPETITIONS,
        algorithm,
      });
      return planOne({ name: algorithm, spec, place: file }, graphs, strategies, SEED);
    }),
  );
}
