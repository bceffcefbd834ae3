import { GossipError, inputError } from '../../../src/base/errors/errors.ts';
import { deriveKey, Purpose, seedWords, sequence } from '../../../src/base/random/index.ts';
import type { GraphSource } from '../../../src/graph/index.ts';
import { communities } from '../../../src/graph/measures/index.ts';
import type { Host } from '../../../src/simulator/engine/host.ts';
import { createExecutor, createMeasurer, type RunSetup } from '../../../src/simulator/index.ts';
import { simulationSpec } from '../../../src/simulator/model/settings.ts';
import type { SimulationPlan } from '../../../src/simulator/plan/index.ts';
import { planOne } from '../../../src/simulator/plan/plan.fixture.ts';
import { openStrategies } from '../../../src/simulator/plugins/index.ts';
import { executeRun } from '../../../src/simulator/run/executors/execute-run.ts';
import type { Measure } from '../../../src/strategies/index.ts';
import type { Group } from './runs.ts';
import { createUnresetHost } from './unreset-host.ts';
import { createWeigher } from './weigher.ts';

/** The runs to repeat on one graph, as plain data that can be sent to a worker. */
export interface Task {
  readonly source: GraphSource;
  /** All groups. Those without runs on this graph are skipped. */
  readonly groups: readonly Group[];
  readonly repetitions: number;
  readonly seed: number;
  /** A deliberately wrong engine; null: the correct one. */
  readonly wrong: Wrong | null;
}

/**
 * Deliberately wrong engines: nodes in a new order each round, the factor applied to the other side of the community
 * border, memory kept from an earlier run, and effects only at the end of the round.
 */
export const WRONG = ['shuffled', 'favor', 'memory', 'delayed'] as const;
export type Wrong = (typeof WRONG)[number];

const ON_PARTITION: readonly Measure[] = ['community', 'sameCommunity', 'communityProbability'];

/** Number of repetitions whose weights are in memory at a time. */
const TOGETHER = 32;
/** Names of an earlier run, for its random draws. */
const EARLIER = 2 ** 30;

/**
 * Executes the groups on the graph like the published system, and returns the rounds of each group's repetitions, by the
 * index of the group. Each repetition has its own Louvain partition, which is the same for all groups. The partners are
 * drawn independently for each group, so that chance does not affect all groups in the same way.
 */
export async function replayGraph(task: Task): Promise<Map<number, number[]>> {
  const plans = new Map<number, SimulationPlan>();
  for (const [index, group] of task.groups.entries()) {
    if (group.rounds.has(task.source.name)) plans.set(index, await planGroup(group, task));
  }
  const rounds = new Map([...plans.keys()].map((index): [number, number[]] => [index, []]));
  const [first] = plans.values();
  if (first === undefined) return rounds;
  const [planned] = first.graphs;
  const asked = new Set(
    [...plans.values()].flatMap(({ algorithm }) => algorithm.strategy.measures),
  );
  const lasting = [...asked].filter((measure) => !ON_PARTITION.includes(measure));
  const measurer = createMeasurer({ jobs: 1, exact: true, sample: null, notice: () => {} });
  const measures = await measurer.measure(planned, lasting, task.seed);
  const host = task.wrong === 'memory' ? createUnresetHost() : null;
  const executor = createExecutor();
  const key = [Purpose.community, ...seedWords(task.seed), ...planned.words];
  for (let from = 0; from < task.repetitions; from += TOGETHER) {
    const partitions = Array.from({ length: Math.min(TOGETHER, task.repetitions - from) }, (_, i) =>
      communities(task.source.graph, sequence(deriveKey([...key, from + i + 1]))),
    );
    const weighAll = createWeigher(task.source.graph, measures, partitions);
    for (const [index, plan] of plans) {
      const firstRun = index * task.repetitions + 1;
      const keep = async (run: number, outcome: { rounds: number; converged: boolean }) => {
        if (!outcome.converged) {
          throw new GossipError(
            'failed',
            `${plan.name}: a run did not converge within ${plan.maxRounds} rounds`,
          );
        }
        rounds.get(index)![run - firstRun] = outcome.rounds;
      };
      for (const { weights, indices } of weighAll(plan)) {
        const setup = createSetup(plan, weights);
        const runs = indices.map((partition) => firstRun + from + partition);
        if (host === null) await executor.executeAll!(setup, runs, keep);
        else for (const run of runs) await keep(run, await runSecond(host, setup, run));
      }
    }
  }
  return rounds;
}

function planGroup(group: Group, { source, seed, wrong }: Task): Promise<SimulationPlan> {
  const list = (value: number | null) => (value === null ? undefined : [value]);
  const parsed = simulationSpec.safeParse({
    graphSelector: { matchLabels: { name: source.name } },
    algorithm: group.algorithm,
    factor: list(group.factor),
    priorPartnerFactor: list(group.priorPartnerFactor),
    weightingParamA: list(group.weightingParamA),
    favor: wrong === 'favor' ? 'inside' : 'outside',
    randomInitialization: false,
    redraw: 'graph',
    measureDecimals: 4,
    schedule: wrong === 'shuffled' ? 'shuffled' : wrong === 'delayed' ? 'synchronous' : 'ascending',
  });
  if (!parsed.success) {
    const { path, message } = parsed.error.issues[0];
    throw inputError(`${group.series}, ${group.algorithm}: ${path[0].toString()}: ${message}`);
  }
  return planOne(
    { name: group.series, spec: parsed.data, place: group.series },
    [source],
    openStrategies(),
    seed,
  );
}

function createSetup(plan: SimulationPlan, weights: Float64Array | null): RunSetup {
  const { algorithm, aggregate, schedule, seed, spec, maxRounds } = plan;
  const [{ source, words, start }] = plan.graphs;
  const [parameters] = plan.executions;
  const host = {
    graph: source.graph,
    graphWords: words,
    seed,
    weights,
    memory: algorithm.memory,
    priorPartnerFactor: Number(parameters.priorPartnerFactor ?? 1),
    aggregate,
    schedule,
    start,
    redraw: spec.redraw,
    tolerance: spec.tolerance,
  };
  return { host, run: { maxRounds, aggregate } };
}

/** Executes a run after an earlier one, whose memory the host keeps. */
async function runSecond(host: Host, setup: RunSetup, run: number) {
  await host.configure(setup.host);
  await executeRun(host, setup.run, EARLIER + run);
  return executeRun(host, setup.run, run);
}
