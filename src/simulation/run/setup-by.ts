import { shareGraph } from '../../graph/index.ts';
import { createCodeOfPlan, loadBehavior } from '../../model/node/code.ts';
import { learningOf } from '../../model/strategies/learning-of.ts';
import { EQUAL, weigh } from '../../model/strategies/weights.ts';
import { mostRounds } from '../pictures/limits.ts';
import { at } from '../plan/at.ts';
import type { Manifest, SimulationPlan } from '../plan/index.ts';
import type { RecordingSetup } from './players/recording-player.ts';
import type { RunOptions } from './run-options.ts';

/** Runs work that may keep the thread busy for long, such as the code of a strategy. */
export type DoWork = <T>(work: () => T) => T | Promise<T>;

/**
 * Returns the setup for the runs of one execution on one graph (by their indices in the plan).
 *
 * @param share whether other threads will read the graph
 * @param doWork calls the code of the strategy
 */
export async function setupBy(
  plan: SimulationPlan,
  manifest: Pick<Manifest, 'history'>,
  graphIndex: number,
  executionIndex: number,
  options: Pick<RunOptions, 'measurer' | 'notice'>,
  share: boolean,
  doWork: DoWork,
): Promise<RecordingSetup> {
  const planned = plan.graphs[graphIndex];
  const { source, words, start, rates, attributes, faults } = planned;
  const { algorithm, aggregate, schedule, seed, spec, maxRounds } = plan;
  const parameters = plan.executions[executionIndex];
  const measures = await options.measurer.measure(planned, algorithm.strategy.measures, seed);
  const data = { ...measures, attributes };
  const learning = learningOf(source.graph, algorithm, parameters, data);
  const { slots, fallbacks } =
    learning !== null
      ? EQUAL
      : await at(algorithm.file, () =>
          doWork(() => weigh(source.graph, algorithm.strategy, parameters, data)),
        );
  if (fallbacks > 0) {
    options.notice(
      `${plan.name} on ${source.name}: all weights are 0 at ${fallbacks} of ${source.graph.nodeCount} nodes, which pick uniformly`,
    );
  }
  const origin = plan.behavior && { ...plan.behavior, ...(learning !== null && { learning }) };
  const behavior =
    origin === null ? {} : { behavior: await loadBehavior(origin, createCodeOfPlan(plan)) };
  const graph = share ? shareGraph(source.graph) : source.graph;
  return {
    host: {
      graph: { ...graph, labels: null },
      graphWords: words,
      seed,
      weights: slots,
      memory: algorithm.memory,
      priorPartnerFactor: Number(parameters.priorPartnerFactor ?? 1),
      aggregate,
      schedule,
      start,
      redraw: spec.redraw,
      tolerance: spec.tolerance,
      ...(rates !== null && { rates }),
      ...(faults !== null && { faults }),
      ...(plan.until !== null && { until: plan.until }),
      ...behavior,
    },
    run: {
      maxRounds,
      history: manifest.history,
      aggregate,
      pictureRounds: spec.visualize ? mostRounds(graph) : 0,
      numbers: graph.numbers,
    },
  };
}
