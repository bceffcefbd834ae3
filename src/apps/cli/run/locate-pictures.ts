import { formatCount } from '../../../base/text/index.ts';
import type { Graph } from '../../../graph/index.ts';
import type { FinishedSimulation } from '../../../simulator/index.ts';
import { isDrawn, maxPicturedRounds } from '../../../simulator/pictures/limits.ts';
import { executionAt } from '../../../simulator/plan/part.ts';
import { runPlaceAt } from '../../../simulator/record/recorded-execution.ts';
import { gexfKey, gifKey, type RunPlace } from '../../../simulator/results/index.ts';
import type { Storage } from '../../../storage/index.ts';

/** A run of a simulation with `visualize`. */
export interface VisualizedRun {
  readonly place: RunPlace;
  readonly graph: Graph;
  readonly rounds: number;
}

/** Returns the runs of the simulations that have `visualize`. */
export function listVisualizedRuns(simulations: readonly FinishedSimulation[]): VisualizedRun[] {
  return simulations
    .filter(({ plan }) => plan.spec.visualize)
    .flatMap(({ plan, rows }) =>
      rows.flatMap((row, index) => ({
        place: runPlaceAt(plan, index),
        graph: plan.graphs[executionAt(plan, index).graph].source.graph,
        rounds: row.num_rounds!,
      })),
    );
}

/** Prints where the pictures of the first run are, and how many other runs have some. Prints nothing if none has. */
export function printPictures(storage: Storage, runs: readonly VisualizedRun[]): void {
  const pictured = runs.filter(({ graph, rounds }) => rounds <= maxPicturedRounds(graph));
  const drawn = pictured.filter(({ graph }) => isDrawn(graph));
  const [first, ...others] = drawn.length > 0 ? drawn : pictured;
  if (first === undefined) return;
  const files =
    drawn.length > 0
      ? `${gifKey(first.place)} and .png`
      : `${gexfKey(first.place, 0)} and the later rounds`;
  const rest = others.length > 0 ? `, likewise for ${formatCount(others.length, 'more run')}` : '';
  console.error(`Pictures: ${storage.describe()}/${files}${rest}`);
}
