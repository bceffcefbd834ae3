import { withErrorPlace } from '../../base/errors/index.ts';
import { shareGraph } from '../../graph/index.ts';
import { BUILTIN_STRATEGIES } from '../../strategies/builtin-strategies.gen.ts';
import { createLearningOrigin } from '../../strategies/learning-origin.ts';
import { EQUAL, type Weights } from '../../strategies/weights.ts';
import { hasUnderflow, type Manifest } from '../manifests/manifest.ts';
import { createCodeFromPlan, loadSetup } from '../model/setup.ts';
import { maxPicturedRounds } from '../pictures/limits.ts';
import type { SimulationPlan } from '../plan/index.ts';
import { plannedSetup } from '../plan/plan.ts';
import type { RecordingSetup } from './executors/recording-executor.ts';
import type { RunOptions } from './run-options.ts';

/** What a setup needs besides its plan. */
export interface SetupOptions extends Pick<RunOptions, 'measurer' | 'notice'> {
  /**
   * Keeps the latest weights of a built-in strategy, for its versions with memory. Plans that are given the same object
   * must have the same graph and seed.
   */
  readonly latest?: { key?: string; weights?: Promise<Weights> };
}

/**
 * Returns the setup for the runs of one execution on one graph (by their indices in the plan).
 *
 * @param share whether other threads will read the graph
 */
export async function createRunSetup(
  plan: SimulationPlan,
  manifest: Manifest | Pick<Manifest, 'history'>,
  graphIndex: number,
  executionIndex: number,
  options: SetupOptions,
  share = false,
): Promise<RecordingSetup> {
  const planned = plan.graphs[graphIndex];
  const { source, attributes, edgeAttributes } = planned;
  const { algorithm, aggregate, seed, spec, maxRounds } = plan;
  const parameters = plan.executions[executionIndex];
  const measures = await options.measurer.measure(planned, algorithm.strategy.measures, seed);
  const data = { ...measures, attributes, edgeAttributes };
  const learning = createLearningOrigin(source.graph, algorithm, parameters, data);

  function weighOnce(): Promise<Weights> {
    const { base, strategy } = algorithm;
    const { latest } = options;
    const compute = () => options.measurer.weigh(source.graph, algorithm, parameters, data);
    // A custom strategy may read `priorPartnerFactor`.
    if (latest === undefined || strategy !== BUILTIN_STRATEGIES[base]) return compute();
    const key = JSON.stringify([base, { ...parameters, priorPartnerFactor: undefined }]);
    if (latest.key !== key) latest.weights = compute();
    latest.key = key;
    return latest.weights!;
  }

  const { slots, fallbacks } =
    learning !== null ? EQUAL : await withErrorPlace(algorithm.file, weighOnce);
  if (fallbacks > 0) {
    options.notice(
      `${plan.name} on ${source.name}: all neighbor weights are 0 at ${fallbacks} of ${source.graph.nodeCount} nodes, so these nodes pick their partners uniformly`,
    );
  }
  const graph = share ? shareGraph(source.graph) : source.graph;
  // A command can continue a stored simulation that has the same id, and must do so as that one began.
  const underflows = 'format' in manifest ? hasUnderflow(manifest) : plan.underflows;
  const setup = plannedSetup({ ...plan, underflows }, planned, executionIndex);
  const host = {
    ...setup,
    graph: { ...graph, labels: null },
    weights: slots,
    // `priorPartnerFactor` configures the algorithm's memory. Without memory, a parameter of this name is just a custom
    // parameter of the strategy, and is not passed to the engine.
    ...(algorithm.memory !== 'none' && {
      priorPartnerFactor: Number(parameters.priorPartnerFactor),
    }),
    ...(learning !== null && { behavior: { ...setup.behavior!, learning } }),
  };
  return {
    host: await loadSetup(host, createCodeFromPlan(plan)),
    run: {
      maxRounds,
      history: manifest.history,
      aggregate,
      pictureRounds: spec.visualize ? maxPicturedRounds(graph) : 0,
      numbers: graph.numbers,
    },
    origin: { plan, graph: planned, measures, execution: executionIndex + 1 },
  };
}
