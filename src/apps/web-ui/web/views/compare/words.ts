import { Aggregate } from '../../../../../base/gen/gossip/v1/host_pb.ts';
import type {
  Compared,
  HistoryBeginning,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import type { RoundFigures } from '../../../replay/history-decoder.ts';
import { formatNumber } from '../../charts/axis.ts';
import type { DistributionRow } from '../../charts/distribution.ts';
import { count } from '../../format.ts';
import { isRumor } from '../../graph/paint.ts';
import { createTitles, type Titled, titleText, withParameters } from '../../simulation-titles.ts';

type Named = Pick<
  Compared,
  'name' | 'algorithm' | 'parameters' | 'seed' | 'contestant' | 'fields' | 'faults'
>;

/** Returns a unique label for each execution: its strategy, plus the settings in which the executions differ. */
export function createExecutionLabels(all: readonly Named[]): string[] {
  const hasGraphs = listDistinctGraphs(all).length > 1;
  return createTitles(all.map(toTitled), 'together').map((title, index) =>
    titleText(title, hasGraphs ? all[index].contestant?.graph : ''),
  );
}

function toTitled(compared: Named): Titled {
  const { graph = '', folder = '', execution = 1 } = compared.contestant ?? {};
  const place = execution === 1 ? folder : `${folder}, execution ${execution}`;
  // Results of the original Python implementation record parameters but no other fields, so add the parameters to the
  // fields from which the title is built.
  return withParameters({ ...compared, graphs: [graph], folder: place }, compared.parameters);
}

/** Returns the distinct graphs of the executions. */
export function listDistinctGraphs(all: readonly Pick<Compared, 'contestant'>[]): string[] {
  return [...new Set(all.map(({ contestant }) => contestant?.graph ?? ''))];
}

/** Returns the result of the run with this number, or null if that run has not finished. */
export function findRunResult(
  { runs, rounds, converged }: Pick<Compared, 'runs' | 'rounds' | 'converged'>,
  run: number,
): { last: number; converged: boolean } | null {
  const index = runs.indexOf(run);
  return index < 0 ? null : { last: rounds[index], converged: converged[index] };
}

/** Describes the values of the nodes after a round. */
export function holdingText(
  { holding, distinct, spread }: Omit<RoundFigures, 'round'>,
  {
    nodes,
    final,
    aggregate,
    levels,
  }: Pick<HistoryBeginning, 'nodes' | 'final' | 'aggregate' | 'levels'>,
): string {
  const some = `${count(holding)} of ${formatCount(nodes, 'node')}`;
  if (isRumor({ aggregate, levels })) return `${some} know the rumor`;
  return aggregate === Aggregate.MEAN
    ? `${some} within the tolerance of ${formatNumber(final)}, spread ${formatNumber(spread)}`
    : `${some} with the final value ${formatNumber(final)}, ${formatCount(distinct, 'distinct value')}`;
}

/** Returns an execution's row of the distribution chart. */
export function distributionRow(
  { rounds, converged, runs, quartiles, summary }: Compared,
  label: string,
  color: string,
): DistributionRow {
  const { mean = null, interval = null } = summary ?? {};
  return { label, color, rounds, converged, runs, quartiles, mean, interval };
}
