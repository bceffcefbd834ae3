/** Runs whose source died or was cut off. They end early, so their times say nothing about speed. */
import { isRemoval, readFaults } from '../../../simulator/evidence/faults.ts';
import type { OutcomeDeclaration } from '../../../simulator/record/outcome-declaration.ts';
import { hasStalled } from '../../../simulator/record/stalled.ts';
import type { Experiment } from './claim.ts';
import { countExpected } from './pooled.ts';
import type { ComparedRun } from './samples.ts';

type Outcome = Pick<OutcomeDeclaration, 'dimension' | 'subject' | 'missing'>;

/** Whether an outcome is the rounds of a run that has stalled, and so has no value. Its other moments are missing anyway. */
export function isStalledFor(
  { dimension, missing }: Outcome,
  run: ComparedRun,
  { settings }: Experiment,
): boolean {
  return dimension === 'rounds' && missing?.policy === 'censored' && hasStalled(run, settings);
}

/** Whether an outcome is a delivery time that covers only the deliveries that happened. */
export function isMeanTime({ subject, missing }: Outcome): boolean {
  return subject === 'delivery time' && missing?.policy === 'partial';
}

/** Returns an experiment with only the runs that tell something about an outcome. For rounds, these may be none. */
export function withoutStalled<Runs extends Experiment>(experiment: Runs, outcome: Outcome): Runs {
  const runs = isMeanTime(outcome)
    ? listReachingMost(experiment)
    : experiment.runs.filter((run) => !isStalledFor(outcome, run, experiment));
  return { ...experiment, runs };
}

/** Returns the runs that an outcome is summarized over. Stalled ones stay only if no other is left. */
export function countedRuns(experiment: Experiment, outcome: Outcome): readonly ComparedRun[] {
  const { runs } = withoutStalled(experiment, outcome);
  return runs.length > 0 ? runs : experiment.runs;
}

/**
 * Returns the timed runs whose items reached at least half of the nodes, where a permanent fault can keep them from
 * that. If no run did, all are alike, and stay.
 */
function listReachingMost(experiment: Experiment): readonly ComparedRun[] {
  const { runs, settings, timedKind } = experiment;
  const hasSource = timedKind?.isBroadcast || (settings.start === 'source' && !timedKind?.isMean);
  const mayCutOff = readFaults(experiment).some(
    (fault) => isRemoval(fault) || (fault.kind === 'partition' && fault.until === Infinity),
  );
  if (!hasSource || !mayCutOff) return runs;
  const reaching = runs.filter((run) => {
    const expected = countExpected(experiment, run);
    // Results without a histogram have only the share.
    if (expected === undefined) return (run.delivered ?? 1) >= 0.5;
    return expected.total > 0 && 2 * expected.late <= expected.total;
  });
  return reaching.length > 0 ? reaching : runs;
}
