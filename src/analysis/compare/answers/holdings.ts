/** Says what nodes hold at the end of their runs, and how long those that came back or joined took to catch up. */
import { hasFault, hasRecoveries } from '../../../simulator/evidence/faults.ts';
import { OUTCOME } from '../../../simulator/record/outcomes.ts';
import { type DraftNote, warnings, withBriefs } from '../../answer/answer.ts';
import { capitalized, formatValue, percentText } from '../../answer/format.ts';
import { findWorst } from '../data/distinguish/row-names.ts';
import { lacksTimes } from '../data/pooled.ts';
import { canForget } from '../data/support/holdings.ts';
import { knownMean } from '../questions/summarize.ts';
import type { OutcomeRow } from './columns.ts';

/** Returns the share of the items that a row's nodes got, but no longer hold. It is 0 unless the row can show that. */
export function findForgottenShare(
  row: Pick<OutcomeRow, 'estimates' | 'outcomes' | 'runs' | 'timedKind'>,
): number {
  if (!canForget(row)) return 0;
  const held = knownMean(row, 'held_at_end').value;
  const got = knownMean(row, 'delivered_to_survivors').value;
  return held === null || got === null ? 0 : Math.max(0, got - held);
}

/** Says what the nodes hold in the row that has forgotten most, unless that row has forgotten at most `tolerance`. */
export function warnOfForgetting(rows: readonly OutcomeRow[], tolerance: number): DraftNote[] {
  const found = findWorst(rows, (row) => findForgottenShare(row) - tolerance);
  if (found === null) return [];
  const held = percentText(knownMean(found.worst, 'held_at_end').value!);
  const clause = capitalized(
    `${found.where}at the end, surviving nodes hold only ${held} of the published items`,
  );
  const whole = `${clause} (held_at_end), because they lost others with their state.`;
  return withBriefs(warnings('holdings', whole, `${clause}.`));
}

/** Says how long nodes take to catch up. Null if none did. */
export function describeCatchUp(row: OutcomeRow): string | null {
  const { value } = knownMean(row, 'catch_up_ms');
  if (value === null || lacksTimes(row)) return null;
  const time = formatValue(value, OUTCOME.catch_up_ms);
  const share = knownMean(row, 'caught_up').value!;
  const verbs = [hasFault(row, 'join') && 'joins', hasRecoveries(row) && 'comes back'];
  const node = `a node that ${verbs.filter(Boolean).join(' or ')}`;
  return share === 1
    ? `On average, ${node} has all earlier items after ${time}.`
    : `In only ${percentText(share)} of the cases, ${node} gets all earlier items, after ${time} on average.`;
}
