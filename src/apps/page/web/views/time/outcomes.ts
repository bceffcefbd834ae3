/** The outcomes of timed runs that the web UI shows, with the same names and units as the CLI's tables. */
import { capitalized } from '../../../../../analysis/answer/format.ts';
import { SUBJECTS } from '../../../../../simulation/record/outcome-declaration.ts';
import { type RunOutcome, TIMED_OUTCOME_LIST } from '../../../../../simulation/record/outcomes.ts';

const rankOf = ({ subject = 'other' }: RunOutcome) => SUBJECTS.indexOf(subject);

/**
 * The outcomes that get a column in tables, sorted by their `subject` (the topic that they measure, such as delivery
 * time).
 */
export const TABLE_OUTCOMES: readonly RunOutcome[] = TIMED_OUTCOME_LIST.filter(
  ({ priority }) => priority !== undefined,
).sort((a, b) => rankOf(a) - rankOf(b));

const PER: Partial<Record<RunOutcome['dimension'], string>> = {
  bytes: ' per node',
  'byte rate': ' per node',
  'event rate': ' per node and hour',
};

/**
 * Returns the display title of an outcome. For some outcomes, a suffix such as "per node" is appended, so that the
 * title is clear without a separate note about the unit.
 */
export function outcomeTitle({ heading, label = heading, dimension, subject }: RunOutcome): string {
  const name = subject === 'delivery time' ? label : heading;
  // Do not capitalize percentile names such as p99.
  return `${/^p\d/.test(name) ? name : capitalized(name)}${PER[dimension] ?? ''}`;
}
