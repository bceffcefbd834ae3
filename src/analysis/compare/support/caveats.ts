/** What a reader must know to understand the outcomes of timed runs, although it withholds no claim. */
import type { OutcomeName } from '../../../simulation/record/outcomes.ts';
import { hasFault } from '../../results/faults.ts';
import type { Sample } from '../samples.ts';
import type { RunsSummary } from '../summarize.ts';
import { percentText, settingAmount } from '../texts/amounts.ts';
import { listText } from '../texts/names.ts';

type Row = Pick<RunsSummary, 'outcomes'> &
  Pick<Sample, 'name' | 'timedKind' | 'settings' | 'parameterValues'>;

/** Returns the caveats that belong in the headline of an answer about these rows. */
export function caveatSentences(rows: readonly Row[]): string[] {
  return [...supersededSentences(rows), ...droppedSentences(rows), ...timeoutSentences(rows)];
}

/** Explains the share delivered of the row in which newer updates superseded the most; empty if they did in none. */
function supersededSentences(rows: readonly Row[]): string[] {
  const share = (row: Row) => (row.timedKind?.hasUpdates && row.outcomes?.superseded?.mean) || 0;
  const [worst, ...others] = rows
    .filter((row) => share(row) > 0)
    .sort((a, b) => share(b) - share(a));
  if (worst === undefined) return [];
  const newest = worst.outcomes!.newest_delivered!.mean!;
  const where =
    rows.length === 1 ? 'In' : `With ${worst.name}${others.length > 0 ? ', at worst' : ''}, in`;
  return [
    `${where} ${Number((100 * share(worst)).toPrecision(3))} % of the cases, a node missed an update, but got a newer one that superseded it. The newest update of each source reached ${newest === 1 ? 'all nodes' : `${percentText(newest)} of the nodes`} (newest_delivered).`,
  ];
}

/** Says that gossipsub dropped frames, which lowers its times and bytes; empty if it did in no row. */
function droppedSentences(rows: readonly Row[]): string[] {
  const names = rows
    .filter(
      (row) =>
        row.parameterValues.outboundQueue && row.outcomes?.['dropped_frames' as OutcomeName]?.mean,
    )
    .map(({ name }) => name!);
  if (names.length === 0) return [];
  const where =
    rows.length === 1 ? 'Outbound' : `In runs of ${listText([...new Set(names)])}, outbound`;
  return [
    `${where} queues overflowed, and nodes dropped frames instead of sending them (dropped_frames).`,
  ];
}

/** Says that protocols meet an outage with different stream timeouts, which can matter more than their design. */
function timeoutSentences(rows: readonly Row[]): string[] {
  const exposed = rows.filter(
    (row) =>
      row.timedKind?.isBroadcast && hasFault(row, 'partition', 'crash', 'churn', 'restart', 'join'),
  );
  const timeoutOf = ({ settings }: Row) => Number(settings.stream_timeout_ms);
  const timeouts = new Map(exposed.map((row) => [row.settings.protocol, timeoutOf(row)]));
  const isVaried = exposed.some((row) => timeoutOf(row) !== timeouts.get(row.settings.protocol));
  if (isVaried || new Set(timeouts.values()).size < 2) return [];
  const each = [...timeouts].map(([protocol, ms]) => `${protocol} ${settingAmount(ms, 'ms')}`);
  return [
    `The stream timeouts differ (${each.join(', ')}), which alone can decide how a protocol copes with an outage. To rule that out, add --stream-timeout ${settingAmount(Math.max(...timeouts.values()), 'ms')}.`,
  ];
}
