/** Says what nodes hold at the end of their runs, and how long those that came back or joined took to catch up. */
import { hasFault, hasRecoveries } from '../../../simulation/evidence/faults.ts';
import { OUTCOME } from '../../../simulation/record/outcomes.ts';
import { formatValue, percentText } from '../../answer/format.ts';
import { lacksTimes } from '../pooled.ts';
import { knownMean } from '../summarize.ts';
import { canForget } from '../support/holdings.ts';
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

/** Says what the nodes hold in the row that has forgotten most. Null if that row has forgotten at most `tolerance`. */
export function describeForgetting(rows: readonly OutcomeRow[], tolerance: number): string | null {
  const [worst, ...others] = rows
    .filter((row) => findForgottenShare(row) > tolerance)
    .sort((a, b) => findForgottenShare(b) - findForgottenShare(a));
  if (worst === undefined) return null;
  const where =
    rows.length === 1 ? 'At' : `With ${worst.name}${others.length > 0 ? ', at worst' : ''}, at`;
  return `${where} the end, surviving nodes hold only ${percentText(knownMean(worst, 'held_at_end').value!)} of the published items (held_at_end), because they lost others with their state.`;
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
