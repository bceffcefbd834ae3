// node e2e/hosts/same-behavior.ts [COUNT | epidemics]: executes random combinations of protocol, fan-out, interest, schedule, clock,
// aggregate, faults and strategy in memory, in a second, simple implementation, and on 4 processes, two on Node and two on Deno.
// All rounds must be the same. By default, executes just enough combinations to cover all pairs of values, on karate. With
// COUNT, also runs them on a graph of 200 nodes. Each epidemic then runs with each kind of fault; `epidemics` runs only
// these, on both graphs. Needs deno.
import { isDeepStrictEqual } from 'node:util';
import { generate } from '../../src/graph/generators/index.ts';
import { createProcessExecutor } from '../../src/hosts/executor/process-executor.ts';
import { startProcesses } from '../../src/hosts/executor/processes.ts';
import {
  createExecutor,
  createMeasurer,
  createRunSetup,
  type RecordedRun,
  recordRounds,
} from '../../src/simulator/index.ts';
import { readResources } from '../../src/simulator/requests/index.ts';
import { CODE, combinations, planOf } from '../../testing/combinations.ts';
import { createNaiveExecutor } from '../../testing/naive-executor.ts';
import { DENO, NODE } from '../../testing/result-files.ts';

const PROCESSES = 4;
/** Nodes exchange within a host, between the hosts of a process, and between processes. */
const NODES_PER_HOST = 5;
/** Number of the slowest combinations to print. */
const SLOWEST = 3;

const EPIDEMICS = [
  { protocol: 'sir', beta: 0.4, gamma: 0.3, source: 'max-degree' },
  { protocol: 'si', beta: 0.2, aggregate: 'maximum', sources: 2 },
  { protocol: 'cascade', beta: 0.6, sources: 3 },
].flatMap((model) =>
  [
    undefined,
    { loss: 0.2 },
    { crash: { share: 0.3, at: 2 } },
    { crash: { share: 0.3, at: 2, recover: 2, amnesia: true } },
    { pause: { share: 0.4, from: 2, until: 5 } },
    { loss: 0.1, churn: { session: { mean: 4 }, pause: { mean: 1 } } },
    { partition: { share: 0.4, from: 2, until: 4, oneWay: true } },
  ].map((faults) => ({ ...model, faults })),
);

const [choice = '0'] = process.argv.slice(2);
const notice = (text: string) => console.log(`  ${text}`);
const { signal } = new AbortController();
const measurer = createMeasurer({ jobs: 1, exact: true, sample: null, signal, notice });

const karate = (await readResources(['examples/karate.yaml'])).graphs[0];
const graphs = choice === '0' ? [karate] : [karate, largerGraph()];
const { chosen, covering } =
  choice === 'epidemics'
    ? { chosen: [], covering: 0 }
    : await combinations([karate], Number(choice));
if (chosen.length > 0)
  console.log(`${chosen.length} combinations; the first ${covering} cover all pairs of values`);

const memory = recordRounds(createExecutor());
const naive = recordRounds(createNaiveExecutor());
const hostArguments = ['--strategies', CODE.strategies, '--protocols', CODE.protocols];
// All combinations are simulated on the same processes, which are configured again for each of them.
const processes = recordRounds(
  createProcessExecutor({
    nodesPerHost: NODES_PER_HOST,
    processes: PROCESSES,
    retries: 0,
    runsAtOnce: 1,
    notice,
    start: (count, signal) =>
      startProcesses(count, {
        hostArguments,
        signal,
        commandOf: (index) => (index % 2 === 0 ? NODE : DENO),
      }),
  }),
);

let different = 0;
const times: { seconds: number; what: string }[] = [];
try {
  for (const [index, fields] of [...chosen, ...EPIDEMICS].entries()) {
    const plan = await planOf(`combination-${index}`, fields, graphs);
    for (const [graph, { source }] of plan.graphs.entries()) {
      const options = { measurer, notice };
      const setup = await createRunSetup(plan, { history: 'rounds' }, graph, 0, options);
      const what = `${source.name}: ${JSON.stringify(fields)}`;
      const expected = await memory.execute(setup, 1);
      const begin = performance.now();
      const { timing: _, ...onProcesses } = await processes.execute(setup, 1);
      times.push({ seconds: (performance.now() - begin) / 1000, what });
      const differs = [
        ...(isDeepStrictEqual(onProcesses, expected) ? [] : ['on processes']),
        // The simple implementation only has the built-in protocols.
        ...(plan.protocol.sha256 !== null ||
        isSameBesidesSums(await naive.execute(setup, 1), expected)
          ? []
          : ['in the simple implementation']),
      ];
      if (differs.length === 0) continue;
      different++;
      console.log(`differs ${differs.join(' and ')}: ${what}`);
    }
  }
} finally {
  await processes.close();
}
const total = times.reduce((sum, { seconds }) => sum + seconds, 0);
console.log(
  `${times.length} runs, ${different} differ; on processes they took ${total.toFixed(1)} s`,
);
for (const { seconds, what } of times.sort((a, b) => b.seconds - a.seconds).slice(0, SLOWEST)) {
  console.log(`  ${seconds.toFixed(1)} s: ${what}`);
}
process.exitCode = different === 0 ? 0 : 1;

function isSameBesidesSums(a: RecordedRun, b: RecordedRun): boolean {
  const [one, other] = [a, b].map((run) => ({ ...run, sums: null }));
  return isDeepStrictEqual(one, other);
}

function largerGraph(): typeof karate {
  const parameters = { nodeCount: 200, newEdges: 2, triangleProbability: 0.3 };
  const { graph } = generate({ family: 'holme-kim', parameters, seed: 1, connect: 'none' });
  return { ...karate, graph, name: 'holme-kim-200', valueList: null };
}
