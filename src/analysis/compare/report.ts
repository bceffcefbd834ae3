import { describeFields } from '../../model/settings.ts';
import type { FinishedSimulation } from '../../simulation/index.ts';
import type { SimulationPlan } from '../../simulation/plan/index.ts';
import { findsMean } from '../../simulation/plan/model/counted.ts';
import { describeEnd } from '../../simulation/plan/model/until-of.ts';
import type { RunRow } from '../../simulation/storage/index.ts';
import { baselineRuns, runsOf } from './baseline.ts';
import { beginningOf } from './beginning.ts';
import { behaviorTexts } from './behavior-texts.ts';
import { conditionsKey } from './conditions.ts';
import { baselineOf } from './default-baseline.ts';
import { lateFaultsOf } from './faults/late-faults.ts';
import { overGraphs } from './over-graphs.ts';
import { speedUpOf } from './pairs.ts';
import { parametersText } from './parameters-text.ts';
import { conditionsOfPlan } from './read-conditions.ts';
import type { ReportRow } from './report-row.ts';
import { sizeEstimateOf } from './size-estimate.ts';
import { roundsOf, summarize } from './summarize.ts';

/**
 * Returns the rows of a report: for each simulation and execution, one row per graph, and one over all graphs if there
 * are several. `baseline` is the algorithm that the others are compared with.
 */
export function report(
  finished: readonly FinishedSimulation[],
  baseline = baselineOf(finished.map(({ plan }) => plan)),
): ReportRow[] {
  const counts = countComparisons(finished);
  return finished.flatMap((simulation) => {
    const { plan } = simulation;
    const comparisons = plan.graphs.map(
      (_, graph) => counts.get(conditionsKey(conditionsOfPlan(plan, graph)))!,
    );
    const compared = plan.graphs.map(({ sha256 }) =>
      baselineRuns(finished, baseline, plan, sha256),
    );
    return plan.executions.flatMap((_, execution) => {
      const graphs = compared.map((found, graph) => {
        const runs = runsOf(simulation, graph, execution);
        const isBaseline = found?.simulation === simulation && execution === 0;
        const row = rowOf(plan, graph, execution, runs, found?.runs ?? null, comparisons[graph]);
        return { row: { ...row, isBaseline }, runs };
      });
      const rows = graphs.map(({ row }) => row);
      return rows.length < 2 ? rows : [...rows, overGraphs(graphs, comparisons[0])];
    });
  });
}

/** Counts the comparisons per row by conditions, as `compare` does. */
function countComparisons(finished: readonly FinishedSimulation[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const { plan } of finished) {
    for (const index of plan.graphs.keys()) {
      const key = conditionsKey(conditionsOfPlan(plan, index));
      counts.set(key, (counts.get(key) ?? -1) + plan.executions.length);
    }
  }
  return counts;
}

function rowOf(
  plan: SimulationPlan,
  graph: number,
  execution: number,
  runs: readonly RunRow[],
  baseline: readonly RunRow[] | null,
  comparisons: number,
): Omit<ReportRow, 'isBaseline'> {
  const { source, start } = plan.graphs[graph];
  const pairs = Math.min(baseline?.length ?? 0, runs.length);
  return {
    ...summarize(runs),
    ...beginningOf(start, plan.spec.redraw),
    graph: source.name,
    nodes: source.graph.nodeCount,
    population: 'runs',
    simulation: plan.name,
    algorithm: plan.algorithm.name,
    parameters: parametersText(plan.executions[execution]),
    schedule: plan.schedule,
    behavior: behaviorTexts(plan.spec),
    clock: String(plan.spec.clock?.rate ?? 1),
    aggregate: plan.aggregate,
    faults: plan.spec.faults === undefined ? 'none' : describeFields(plan.spec.faults),
    lateFaults: lateFaultsOf(plan.spec.faults, runs),
    seed: plan.seed,
    end: describeEnd(plan.spec),
    maxRounds: plan.maxRounds,
    ...(start.kind === 'source' &&
      plan.aggregate === 'mean' &&
      findsMean(plan.spec.protocol) && {
        size: sizeEstimateOf(runs, start.count ?? 1, plan.spec.tolerance),
      }),
    // A run in which nodes lose interest can end before all nodes have the rumor.
    speedUp:
      baseline === null || [...baseline, ...runs].some(({ residue }) => residue !== undefined)
        ? null
        : speedUpOf(
            baseline.slice(0, pairs).map(roundsOf),
            runs.slice(0, pairs).map(roundsOf),
            comparisons,
          ),
    ranges: null,
  };
}
