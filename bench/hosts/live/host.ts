/** The work of load.ts as a live run: one host process, with this process as its runner. */
import { fileURLToPath } from 'node:url';
import { createProcessExecutor } from '../../../src/hosts/executor/process-executor.ts';
import { startProcesses } from '../../../src/hosts/executor/processes.ts';
import { processorTime } from '../../../src/runner/processes/activity.ts';
import { simulationSpec } from '../../../src/simulator/model/settings.ts';
import { createCodeFromPlan, loadSetup } from '../../../src/simulator/model/setup.ts';
import { planResources } from '../../../src/simulator/plan/index.ts';
import { plannedSetup } from '../../../src/simulator/plan/plan.ts';
import { openProtocols, openStrategies } from '../../../src/simulator/plugins/index.ts';
import { BYTES, batchOf, DURATION, NODES, type Probe, WAIT, WARM_UP } from './load.ts';

const PROTOCOLS = fileURLToPath(new URL('protocols', import.meta.url));
/** The unit of processorTime, in milliseconds. */
const TICK = 10;

/** Executes one run on a new process. Throws GossipError `failed` if its queue overflows. Needs Linux for the loads. */
export async function probeHost(rate: number): Promise<Probe> {
  const spec = simulationSpec.parse({
    live: true,
    seed: 1,
    nodes: NODES,
    protocol: 'chatter',
    items: 1,
    itemSize: `${BYTES}B`,
    warmUp: `${WARM_UP}ms`,
    duration: `${DURATION}ms`,
    parameters: { wait: `${WAIT}ms`, batch: batchOf(rate) },
  });
  const { planned, problems } = await planResources({
    resources: { graphs: [], simulations: [{ name: 'bench', spec, place: 'bench' }] },
    strategies: openStrategies([], openProtocols([PROTOCOLS])),
  });
  if (problems.length > 0) throw problems[0].error;
  const [{ plan }] = planned;
  const host = await loadSetup(plannedSetup(plan, plan.graphs[0]), createCodeFromPlan(plan));
  const pids = [process.pid];
  const executor = createProcessExecutor({
    nodesPerHost: NODES,
    processes: 1,
    runsAtOnce: 1,
    retries: 0,
    notice() {},
    async start(count, signal) {
      const hostArguments = ['--protocols', PROTOCOLS];
      const started = await startProcesses(count, { signal, hostArguments });
      pids.push(...started.pids);
      return started;
    },
  });
  const samples: { time: number; ticks: number[] }[] = [];
  try {
    const run = { maxRounds: 0, history: 'none', aggregate: 'minimum', numbers: null } as const;
    const { counters, timekeeping } = await executor.executeLive!({ host, run }, 1, (share) => {
      if (share * (WARM_UP + DURATION) < WARM_UP) return;
      samples.push({ time: performance.now(), ticks: pids.map(processorTime) });
    });
    const first = samples[0];
    const last = samples.at(-1)!;
    const [runnerLoad, load] = pids.map(
      (_, at) => (TICK * (last?.ticks[at] - first?.ticks[at])) / (last?.time - first?.time),
    );
    const { sent, received } = counters;
    return { sent, received, p99: timekeeping.latenessP99, load, runnerLoad };
  } finally {
    await executor.close();
  }
}
