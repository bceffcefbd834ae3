/** Extends what runs measured from a simulated component to its whole graph, whose other nodes are never reached. */
import { canDieOut } from '../../../simulator/model/setting-values.ts';
import { isTimedRow } from '../../../simulator/record/outcomes.ts';
import type { Claim, Experiment } from './claim.ts';
import { countExpected, countLeftOutDeliveries, poolsRuns } from './pooled.ts';
import type { ComparedRun } from './samples.ts';
import { hasTrait } from './traits.ts';

type Outcome = Pick<Claim, 'outcome' | 'subject' | 'dimension'>;

/** Checks whether an outcome is a share of reached or missed nodes, or says whether all were reached. Counts are not. */
function isShareOfReach(statistic: Outcome): boolean {
  const { outcome, subject, dimension } = statistic;
  if (subject === 'counter' || hasTrait(statistic, 'at source')) return false;
  if (subject === 'reach') return dimension === 'share' || hasTrait(statistic, 'missed share');
  return subject === 'delivery share' || ['converged', 'cut_off', 'held_at_end'].includes(outcome);
}

/** Returns the share of the nodes that a claim is about, on which the runs took place. */
export function findSimulatedShare(
  { conditions: { nodes, connection } }: Experiment,
  { countsLeftOut }: Pick<Claim, 'countsLeftOut'>,
): number {
  const leftOut = countsLeftOut ? (connection?.leftOutNodes ?? 0) : 0;
  return leftOut === 0 ? 1 : nodes! / (nodes! + leftOut);
}

/** Returns how many nodes of the whole graph make up a share of it. */
export function countInWholeGraph({ conditions }: Experiment, share: number): number {
  return Math.ceil(share * (conditions.nodes! + (conditions.connection?.leftOutNodes ?? 0)));
}

/**
 * Returns what a run's value of an outcome is for the whole graph, or null if the run never gets that far there. The
 * time until a share of the nodes is reached stays a lower bound.
 *
 * @param milestone see `OutcomeDeclaration`
 */
export function extendToWholeGraph(
  value: number,
  statistic: Outcome &
    Pick<Claim, 'kind'> & { probability: number | null; lessIsBetter: boolean | null },
  run: ComparedRun,
  experiment: Experiment,
  milestone?: number,
): number | null {
  if (!experiment.conditions.connection?.leftOutNodes) return value;
  if (milestone !== undefined)
    return countInWholeGraph(experiment, milestone) > experiment.conditions.nodes! ? null : value;
  // A timed exchange lasts until all nodes agree.
  if (statistic.outcome === 'duration_ms' && !experiment.timedKind?.isBroadcast) return Infinity;
  const [simulated, leftOut] = countTargets(statistic, run, experiment);
  if (leftOut === 0) return value;
  if (poolsRuns(statistic) && statistic.probability !== null)
    return simulated / (simulated + leftOut) < statistic.probability ? null : value;
  if (!isShareOfReach(statistic)) return value;
  if (statistic.outcome === 'converged' && !endsWithAll(run, experiment)) return value;
  if (['converged', 'reached_all'].includes(statistic.outcome)) return 0;
  return (value * simulated + (statistic.lessIsBetter ? leftOut : 0)) / (simulated + leftOut);
}

/** Returns the share of the deliveries that a claim is about, which a timed run could have made. */
export function findSimulatedTargets(
  experiment: Experiment,
  run: ComparedRun,
  claim: Claim,
): number {
  const [simulated, leftOut] = countTargets(claim, run, experiment);
  return claim.countsLeftOut && leftOut > 0 ? simulated / (simulated + leftOut) : 1;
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
export function endsWithAll(run: ComparedRun, { settings }: Experiment): boolean {
  if (isTimedRow(run)) return true;
  return !canDieOut(settings) && (settings.until_coverage ?? settings.until_fixed) === undefined;
}
