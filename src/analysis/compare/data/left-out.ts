/** Extends the outcomes of reach from a simulated component to its whole graph, whose other nodes are never reached. */
import { canDieOut } from '../../../simulator/model/setting-values.ts';
import { isTimedRow } from '../../../simulator/record/outcomes.ts';
import type { Claim, Experiment } from './claim.ts';
import { countExpected, countLeftOutDeliveries } from './pooled.ts';
import type { ComparedRun } from './samples.ts';
import { hasTrait } from './traits.ts';

type Outcome = Pick<Claim, 'outcome' | 'subject' | 'dimension'>;

/** Checks whether an outcome is a share of reached or missed nodes, or says whether all were reached. Counts are not. */
export function isShareOfReach(statistic: Outcome): boolean {
  const { outcome, subject, dimension } = statistic;
  if (subject === 'counter' || hasTrait(statistic, 'at source')) return false;
  if (subject === 'reach') return dimension === 'share' || hasTrait(statistic, 'missed share');
  return subject === 'delivery share' || ['converged', 'cut_off', 'held_at_end'].includes(outcome);
}

/** Returns what a run's value of such an outcome is for the whole graph. */
export function extendToWholeGraph(
  value: number,
  statistic: Outcome & { readonly lessIsBetter: boolean | null },
  run: ComparedRun,
  experiment: Experiment,
): number {
  const [simulated, leftOut] = countTargets(statistic, run, experiment);
  if (leftOut === 0) return value;
  if (statistic.outcome === 'converged' && !endsWithAll(run, experiment)) return value;
  if (['converged', 'reached_all'].includes(statistic.outcome)) return 0;
  return (value * simulated + (statistic.lessIsBetter ? leftOut : 0)) / (simulated + leftOut);
}

/** Counts the nodes or the deliveries that the outcome is a share of, and those that were left out. */
function countTargets(
  statistic: Outcome,
  run: ComparedRun,
  experiment: Experiment,
): [simulated: number, leftOut: number] {
  const { nodes, connection } = experiment.conditions;
  const leftOutNodes = connection?.leftOutNodes ?? 0;
  if (leftOutNodes === 0 || !isTimedRow(run)) return [nodes!, leftOutNodes];
  const leftOut = countLeftOutDeliveries(experiment, run);
  const items = leftOut / leftOutNodes;
  const owed = hasTrait(statistic, 'survivors') ? run.owed_deliveries : undefined;
  const expected = owed ?? countExpected(experiment, run)?.total ?? items * (nodes! - 1);
  // A source holds its own item, although it is owed no delivery.
  return [statistic.subject === 'holdings' ? expected + items : expected, leftOut];
}

/** Checks whether a run converges only by reaching all nodes. */
function endsWithAll(run: ComparedRun, { settings }: Experiment): boolean {
  if (isTimedRow(run)) return true;
  return !canDieOut(settings) && (settings.until_coverage ?? settings.until_fixed) === undefined;
}
