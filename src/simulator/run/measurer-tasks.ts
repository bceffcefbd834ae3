/** The work of a measurer that may block a thread for long. */
import type { CodeOrigin } from '../../base/plugins/registry.ts';
import type { Key } from '../../base/random/index.ts';
import type { Graph } from '../../graph/index.ts';
import { cachedMeasures, type Scores } from '../../graph/measures/index.ts';
import { planTimetable } from '../../graph/measures/timetable.ts';
import type { Parameters } from '../../strategies/strategy.ts';
import type { NodeData } from '../../strategies/view.ts';

/** A measure of all nodes, with the key of its random draws. */
export type NodeMeasureTask =
  | { readonly kind: 'eigenvector' }
  | { readonly kind: 'communities' | 'plannedRounds'; readonly key: Key };

/** What the measurer's thread gets. */
export type MeasurerTask = { readonly graph: Graph } & (
  | (NodeMeasureTask & { readonly anew?: boolean })
  | {
      readonly kind: 'weights';
      readonly strategy: CodeOrigin;
      readonly parameters: Parameters;
      readonly data: NodeData;
    }
);

/** Computes a measure in this thread. */
export function computeMeasure(
  task: Exclude<MeasurerTask, { kind: 'weights' }>,
): Scores | Uint32Array {
  const { graph, anew } = task;
  switch (task.kind) {
    case 'eigenvector':
      return cachedMeasures(graph, { anew }).eigenvector();
    case 'communities':
      return cachedMeasures(graph, { anew }).communities(task.key);
    case 'plannedRounds':
      return planTimetable(graph, task.key);
  }
}
