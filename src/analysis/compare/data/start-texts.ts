import { excerpt } from '../../../base/text/index.ts';
import type { Start } from '../../../simulator/model/index.ts';
import type { SimulationSpec } from '../../../simulator/model/settings.ts';
import { hasOutages } from '../../../simulator/plan/model/running-cluster.ts';

/** Descriptions of how the runs of a simulation start on one graph. */
export interface StartTexts {
  /** For example "random" or "source", or "random each run" if each run draws new values. */
  readonly start: string;
  /**
   * The population that confidence intervals generalize to, such as "further runs on the same graph with the same start
   * values".
   */
  readonly furtherRuns: string;
}

const RUNS = 'further runs on the same graph';

/** Describes how runs start. `redraw: run` has an effect only if the start values or sources are drawn at random. */
export function describeStart(
  start: Start,
  { redraw, source: named, runningFor, faults }: Partial<SimulationSpec>,
): StartTexts {
  const redrawsEachRun = redraw === 'run';
  if (start.kind === 'source') {
    const { count = 1 } = start;
    const which = typeof start.source === 'object' ? ` (${excerpt(String(named))})` : '';
    const source = count === 1 ? 'source' : `${count} sources${which}`;
    const node = count === 1 ? 'informed node' : 'informed nodes';
    const isReplaced = start.source === 'random' && runningFor !== undefined && hasOutages(faults);
    const exception = isReplaced ? ', with a replacement for one that is down' : '';
    return redrawsEachRun && start.source === 'random'
      ? {
          start: `random ${source} each run`,
          furtherRuns: `${RUNS}, each from ${count === 1 ? 'a ' : ''}newly drawn ${node}`,
        }
      : { start: source, furtherRuns: `${RUNS} from the same ${node}${exception}` };
  }
  return redrawsEachRun && start.kind === 'random'
    ? { start: 'random each run', furtherRuns: `${RUNS}, each with newly drawn start values` }
    : { start: start.kind, furtherRuns: `${RUNS} with the same start values` };
}
