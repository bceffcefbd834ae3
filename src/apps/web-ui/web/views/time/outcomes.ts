/** The outcomes of timed runs that the web UI shows, with the same names and units as the CLI's tables. */
import { capitalized } from '../../../../../analysis/answer/format.ts';
import type { Run } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { SUBJECTS } from '../../../../../simulator/record/outcome-declaration.ts';
import {
  isPooled,
  OUTCOME,
  type OutcomeName,
  type RunOutcome,
  TIMED_OUTCOME_LIST,
} from '../../../../../simulator/record/outcomes.ts';

const rankOf = ({ subject = 'other' }: RunOutcome) => SUBJECTS.indexOf(subject);

/**
 * The outcomes that get a column in tables, sorted by their `subject` (the topic that they measure, such as delivery
 * time).
 */
const TABLE_OUTCOMES: readonly RunOutcome[] = TIMED_OUTCOME_LIST.filter(
  ({ priority }) => priority !== undefined,
).sort((a, b) => rankOf(a) - rankOf(b));

/** The results of one run. Both a `Run` and a `Recording` have them. */
type RunResults = Pick<Run, 'outcomes' | 'deliveryHistogram'>;

/** Checks whether an outcome has no value in a run because it falls on a missing delivery. */
export function isNotReached(run: RunResults, outcome: RunOutcome): boolean {
  const isTime = isPooled(outcome) && outcome.dimension === 'time';
  return isTime && Boolean(run.deliveryHistogram) && !(outcome.name in run.outcomes);
}

/** Returns a run's value of an outcome. A protocol without suspicions stores its first verdict as one, which is hidden. */
export function shownValue({ outcomes }: RunResults, { name }: RunOutcome): number | undefined {
  const { first_suspect_ms, first_dead_ms, false_suspicions } = outcomes;
  const neverSuspects =
    first_dead_ms !== undefined && first_suspect_ms === first_dead_ms && !false_suspicions;
  return neverSuspects && (name === 'first_suspect_ms' || name === 'false_suspicions')
    ? undefined
    : outcomes[name];
}

/**
 * Returns the outcomes worth showing for single runs. An outcome that another one replaces is shown only for the sake
 * of stored runs that lack the replacement.
 */
export function listShownOutcomes(runs: readonly RunResults[]): RunOutcome[] {
  const has = (run: RunResults, outcome: RunOutcome | undefined) =>
    outcome !== undefined && (shownValue(run, outcome) !== undefined || isNotReached(run, outcome));
  return TABLE_OUTCOMES.filter((outcome) => {
    const replacement = OUTCOME[outcome.replacedBy as OutcomeName];
    const isInformative = (run: RunResults) =>
      isNotReached(run, outcome) || run.outcomes[outcome.name] !== outcome.summary?.omittedAt;
    return runs.some((run) => has(run, outcome) && !has(run, replacement) && isInformative(run));
  });
}

const PER: Partial<Record<RunOutcome['dimension'], string>> = {
  bytes: ' per node',
  messages: ' per node',
  'byte rate': ' per node',
  'event rate': ' per node and hour',
};

/**
 * Returns the display title of an outcome. For some outcomes, a suffix such as "per node" is appended, so that the
 * title is clear without a separate note about the unit.
 */
export function outcomeTitle(outcome: RunOutcome): string {
  const { heading, label = heading, dimension, subject } = outcome;
  const isMeanOverItems = subject === 'delivery time' && !isPooled(outcome);
  if (isMeanOverItems) return `Mean ${label}`;
  const name = isPooled(outcome) || subject === 'alarms' || subject === 'leaves' ? label : heading;
  // Do not capitalize percentile names such as p99.
  return `${/^p\d/.test(name) ? name : capitalized(name)}${PER[dimension] ?? ''}`;
}
