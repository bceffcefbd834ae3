/**
 * Compares the time of storing runs with that of running them alone, and both with the loops in JavaScript:
 * node bench/simulator/stored.ts [--runs N] [--nodes N]. Measures the processor time of the thread that executes, since other load on the
 * machine does not change it.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { edgeList } from '../../src/apps/cli/command.fixture.ts';
import { median } from '../../src/base/statistics/index.ts';
import { createMeasurer, runSimulations, simulateRows } from '../../src/simulator/index.ts';
import { simulationSpec } from '../../src/simulator/model/settings.ts';
import { planOne } from '../../src/simulator/plan/plan.fixture.ts';
import { openStrategies } from '../../src/simulator/plugins/index.ts';
import { readResources } from '../../src/simulator/requests/index.ts';
import { createDirectoryStorage } from '../../src/storage/index.ts';
import { benchGraph } from './workload.ts';

const { values: flags } = parseArgs({
  options: {
    runs: { type: 'string', default: '10000' },
    nodes: { type: 'string', default: '1000' },
  },
});
const repetitions = Number(flags.runs);
const TIMES = 9;

const folder = mkdtempSync(join(tmpdir(), 'gossip-bench-'));
const { signal } = new AbortController();
const notice = () => {};
const measurer = createMeasurer({ jobs: 1, exact: true, sample: null, signal, notice });
try {
  const file = join(folder, 'graph.edgelist');
  writeFileSync(file, edgeList(benchGraph(Number(flags.nodes))));
  const { graphs } = await readResources([file]);
  const spec = simulationSpec.parse({
    graphSelector: { matchLabels: {} },
    repetitions,
    algorithm: 'default',
  });
  const named = { name: 'bench', spec, place: file };
  const plan = await planOne(named, graphs, openStrategies([]), 1);

  const simulate = () =>
    simulateRows([plan], { first: 1, end: repetitions + 1 }, { measurer, jobs: 1, notice });
  const store = async () => {
    const results = mkdtempSync(join(folder, 'results-'));
    await runSimulations([plan], {
      storage: createDirectoryStorage(results),
      measurer,
      jobs: 1,
      processes: null,
      history: 'none',
      sample: null,
      timestamp: '2026-01-01-00-00-00',
      signal,
      notice,
      onRun() {},
    });
  };
  const ways = { play: simulate, store, 'play in JavaScript': simulate };
  const seconds = new Map(Object.keys(ways).map((name) => [name, [] as number[]]));
  for (let time = 0; time <= TIMES; time++) {
    for (const [name, run] of Object.entries(ways)) {
      process.env.GOSSIP_KERNEL = name.endsWith('JavaScript') ? 'js' : '';
      const begin = process.threadCpuUsage();
      await run();
      const { user, system } = process.threadCpuUsage(begin);
      // The first time warms up.
      if (time > 0) seconds.get(name)!.push((user + system) / 1e6);
    }
  }
  const alone = median(seconds.get('play')!);
  console.log(`${repetitions} runs of ${flags.nodes} nodes, median of ${TIMES}`);
  for (const [name, all] of seconds) {
    const middle = median(all);
    console.log(`${middle.toFixed(2).padStart(7)} s ${(middle / alone).toFixed(2)}  ${name}`);
  }
} finally {
  rmSync(folder, { recursive: true });
}
