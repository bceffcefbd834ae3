/** `gossip cluster --news`. */
import { RUNNING_FOR } from '../../../analysis/best/running-cluster.ts';
import {
  GossipError,
  inputError,
  type Message,
  msg,
  withErrorPlace,
} from '../../../base/errors/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import { parsePeriod } from '../../../node/clock/period.ts';
import { createLocalNodes, type LocalNodes } from '../../../runner/local-nodes.ts';
import {
  type MeasuredStart,
  measureStart,
  type TimedPiece,
  type Timing,
} from '../../../runner/news/measure.ts';
import { countRuns, predictStart } from '../../../runner/news/predict.ts';
import { drawScenarios, hasNews, type Scenario } from '../../../runner/news/scenario.ts';
import { createMeasurer, createRunSetup } from '../../../simulator/index.ts';
import type { SimulationPlan } from '../../../simulator/plan/index.ts';
import type { MeasuredPlanGraph } from '../../../simulator/run/executors/executor.ts';
import { packLocalNodes } from '../run/on-node-services.ts';
import { createProgress } from '../terminal/progress.ts';
import type { Timings } from './answer.ts';
import { type ClusterFlags, PERIODS } from './flags.ts';
import { renderForCluster } from './messages.ts';

/** A longer wait is announced, so that users can choose a shorter period at once. In seconds. */
const MAX_SILENT_SECONDS = 10;

/**
 * Times news with each plan on real nodes, and then predicts the same, and shows the progress.
 *
 * @throws GossipError `input` if the nodes cannot run here, `failed` if one fails, or an error if the signal aborts
 */
export async function timeNews(
  plans: readonly SimulationPlan[],
  flags: ClusterFlags & { readonly news: number },
  signal: AbortSignal,
): Promise<Timings> {
  const { news, down = 0, period = PERIODS.timing, runningFor = RUNNING_FOR } = flags;
  const packing = packLocalNodes(plans, flags);
  const [{ seed, graphs }] = plans;
  const { source } = graphs[0];
  const { nodeCount } = source.graph;
  const drawn = drawScenarios(source.graph, news, countDown(down, nodeCount), seed);
  const periodMs = parsePeriod(period)!;
  const conditions = { source, seed, periodMs, processes: packing.processes, scenarios: drawn };
  const scenarios = drawn.filter(hasNews);
  if (scenarios.length === 0) return { ...conditions, algorithms: [] };
  const pieceCount = scenarios.flatMap(({ sources }) => sources).length;
  const progress = await createProgress(pieceCount * plans.length, 'pieces of news');
  const notice = (text: Message): void => progress.say(`gossip: ${renderForCluster(text)}`);
  const measurer = createMeasurer({ jobs: 1, exact: true, sample: null, signal, notice });
  const provider = createLocalNodes(
    packing,
    { notice, onStarting: progress.pause },
    { GOSSIP_PERIOD: period },
  );
  try {
    const prepared = [];
    for (const plan of plans) {
      const [graph] = plan.graphs;
      const measures = await measurer.measure(graph, plan.algorithm.strategy.measures, seed);
      const options = { measurer, notice };
      const setup = await createRunSetup(plan, { history: 'none' }, 0, 0, options);
      const predict = (scenario: Scenario, pieces: readonly TimedPiece[], runs: number) =>
        withErrorPlace(plan.algorithm.name, () =>
          predictStart(setup.host, scenario, pieces, runs, signal),
        );
      // A strategy that fails should do so before any node starts.
      const trial = { ...scenarios[0], sources: scenarios[0].sources.slice(0, 1) };
      await predict(trial, [{ age: Math.min(runningFor, RUNNING_FOR), periods: 0 }], 1);
      prepared.push({ plan, graph, measures, predict });
    }
    const startCount = plans.length * scenarios.length;
    const seconds = Math.floor((startCount * runningFor * periodMs) / 1000);
    if (seconds > MAX_SILENT_SECONDS)
      notice(
        `timing news takes at least ${seconds} s, for ${formatCount(startCount, 'start')} with ${formatCount(runningFor, 'period')} of ${period} before the first piece: to finish sooner, lower --period`,
      );
    const timing = { periodMs, runningFor, signal, onPiece: () => progress.step() };
    let started = 0;
    const onStart = ({ algorithm }: SimulationPlan): void => {
      progress.pause(null);
      progress.sayWithoutBar(
        `gossip: start ${++started} of ${startCount}: timing ${algorithm.name}`,
      );
    };
    const measured = await measureAll(provider, prepared, scenarios, timing, onStart);
    // Predictions would take the processor from the nodes.
    await provider.close();
    const algorithms = [];
    for (const [index, { plan, predict }] of prepared.entries()) {
      progress.sayWithoutBar(`gossip: predicting ${plan.algorithm.name}`);
      const runs = countRuns(source.graph, measured[index]);
      const starts = [];
      for (const [at, start] of measured[index].entries()) {
        progress.pause(`predicting ${plan.algorithm.name}: start ${at + 1} of ${scenarios.length}`);
        const predicted = await predict(scenarios[at], start.pieces, runs);
        starts.push({ ...start, predicted });
      }
      algorithms.push({ algorithm: plan.algorithm.name, parameters: plan.executions[0], starts });
    }
    return { ...conditions, algorithms };
  } finally {
    progress.stop();
    await provider.close();
  }
}

/** Returns the number of nodes that --down stops. Throws GossipError `input` if that is none, or leaves under two. */
function countDown(down: number, nodeCount: number): number {
  const count = down >= 1 ? down : Math.round(down * nodeCount);
  const given = `--down ${down} of ${formatCount(nodeCount, 'node')}`;
  if (nodeCount - count < 2)
    throw inputError(`${given} leaves fewer than 2: lower it, or remove the flag`);
  if (down > 0 && count === 0)
    throw inputError(`${given} rounds to 0 nodes: use --down 1, or remove the flag`);
  return count;
}

/** Returns the starts of each algorithm. Algorithms take turns, so that a change in the machine's load affects all. */
async function measureAll(
  provider: LocalNodes,
  origins: readonly MeasuredPlanGraph[],
  scenarios: readonly Scenario[],
  timing: Timing,
  onStart: (plan: SimulationPlan) => void,
): Promise<MeasuredStart[][]> {
  const death = new AbortController();
  const signal = AbortSignal.any([timing.signal, death.signal]);
  const measured: MeasuredStart[][] = origins.map(() => []);
  let isWatching = false;
  try {
    for (const scenario of scenarios) {
      const { seed, down } = scenario;
      for (const [index, origin] of origins.entries()) {
        const plan = { ...origin.plan, seed };
        const nodes = await provider.connect({ ...origin, plan }, signal, down);
        // All starts use the same processes.
        if (!isWatching) provider.supervise((text) => death.abort(text));
        isWatching = true;
        onStart(plan);
        const all = [...Array(origin.graph.source.graph.nodeCount).keys()];
        const up = all.filter((node) => !down.includes(node));
        const clients = new Map(up.map((node, at) => [node, nodes[at].client]));
        measured[index].push(await measureStart(clients, scenario, { ...timing, signal }));
      }
    }
    return measured;
  } catch (error) {
    const explained = signal.aborted ? error : await provider.explain(error);
    if (!death.signal.aborted) throw explained;
    throw new GossipError('failed', msg`cannot time news, because ${death.signal.reason}`);
  }
}
