/** The outcomes of timed runs that the web UI shows, in the words and units of the terminal's tables. */
import { capitalized } from '../../../../../analysis/answer/format.ts';
import { SUBJECTS } from '../../../../../simulation/record/outcome-declaration.ts';
import { OUTCOMES_IN_TIME, type RunOutcome } from '../../../../../simulation/record/outcomes.ts';

const rankOf = ({ subject = 'other' }: RunOutcome) => SUBJECTS.indexOf(subject);

/** The outcomes that have a column in tables, ordered by their subjects. */
export const TABLE_OUTCOMES: readonly RunOutcome[] = OUTCOMES_IN_TIME.filter(
  ({ priority }) => priority !== undefined,
).sort((a, b) => rankOf(a) - rankOf(b));

const PER: Partial<Record<RunOutcome['dimension'], string>> = {
  bytes: ' per node',
  'byte rate': ' per node',
  'event rate': ' per node and hour',
};

/** Returns what an outcome is called where no note says its unit. */
export function outcomeTitle({ heading, label = heading, dimension, subject }: RunOutcome): string {
  const name = subject === 'delivery time' ? label : heading;
  // A name such as p99 keeps its letters.
  return `${/^p\d/.test(name) ? name : capitalized(name)}${PER[dimension] ?? ''}`;
}
