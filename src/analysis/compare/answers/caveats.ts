/**
 * Caveats that a reader needs in order to interpret the outcomes of timed runs. Unlike objections, they do not block
 * any conclusion.
 */
import { SEGMENT_BYTES } from '../../../model/time/congestion.ts';
import { hasWindow } from '../../../model/time/settings.ts';
import type { OutcomeName } from '../../../simulation/record/outcomes.ts';
import { capitalized, listText, percentText, settingAmount } from '../../answer/format.ts';
import { hasFault } from '../../results/faults.ts';
import type { Sample } from '../samples.ts';
import type { RunsSummary } from '../summarize.ts';

type Row = Pick<RunsSummary, 'outcomes'> &
  Pick<Sample, 'name' | 'timedKind' | 'settings' | 'parameterValues'>;

/** Returns the caveats of these rows, one sentence each. */
export function caveatSentences(rows: readonly Row[]): string[] {
  return [
    ...supersededSentences(rows),
    ...counterSentences(rows),
    ...timeoutSentences(rows),
    ...stalledSentences(rows),
  ];
}

/**
 * Explains the delivered share of the row with the most superseded updates. Returns nothing if no update was superseded
 * in any row.
 */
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
    `${where} ${Number((100 * share(worst)).toPrecision(3))} % of the cases, a node missed an update but received a newer one that superseded it; the newest update of each source reached ${newest === 1 ? 'all nodes' : `${percentText(newest)} of the nodes`} (newest_delivered).`,
  ];
}

/** Returns the warnings that protocols attach to their counters, for each counter that is above 0 in at least one row. */
function counterSentences(rows: readonly Row[]): string[] {
  const raised = rows.flatMap((row) =>
    Object.entries(row.timedKind?.description?.outcomes ?? {})
      .filter(([counter, { warning }]) => warning && row.outcomes?.[counter as OutcomeName]?.mean)
      .map(([counter, { warning }]) => ({ name: row.name!, text: `${warning} (${counter})` })),
  );
  return Array.from(
    Map.groupBy(raised, ({ text }) => text),
    ([text, same]) => {
      if (rows.length === 1) return `${capitalized(text)}.`;
      const names = new Set(same.map(({ name }) => name));
      const named = rows.filter(({ name }) => names.has(name!)).length;
      const share = named > same.length ? `${same.length} of the ${named} rows` : 'runs';
      return `In ${share} of ${listText([...names])}, ${text}.`;
    },
  );
}

/** Checks whether a row has a fault that can make the peer of a stream unreachable. */
function hasOutage(row: Row): boolean {
  return (
    row.timedKind?.isBroadcast === true &&
    hasFault(row, 'partition', 'crash', 'churn', 'restart', 'join')
  );
}

/**
 * Warns if rows count the bytes sent to unreachable peers differently. With a congestion window, only the first flight
 * is sent, and the rest of the item is held back.
 */
function stalledSentences(rows: readonly Row[]): string[] {
  const windowedSizes = rows
    .filter(hasOutage)
    .map(({ settings }) => (hasWindow(settings.streams) ? Number(settings.item_bytes) : 0))
    .map((bytes) => (bytes > SEGMENT_BYTES ? bytes : 0));
  if (new Set(windowedSizes).size < 2) return [];
  return [
    'Under this fault, do not compare bytes across item sizes or stream types: copies sent to unreachable peers count in full, unless they stall in a congestion window.',
  ];
}

/** Warns if protocols use different stream timeouts during an outage, which can matter more than their design. */
function timeoutSentences(rows: readonly Row[]): string[] {
  const exposed = rows.filter(hasOutage);
  const timeoutOf = ({ settings }: Row) => Number(settings.stream_timeout_ms);
  const timeouts = new Map(exposed.map((row) => [row.settings.protocol, timeoutOf(row)]));
  const isVaried = exposed.some((row) => timeoutOf(row) !== timeouts.get(row.settings.protocol));
  if (isVaried || new Set(timeouts.values()).size < 2) return [];
  const each = [...timeouts].map(([protocol, ms]) => `${protocol} ${settingAmount(ms, 'ms')}`);
  return [
    `The stream timeouts differ (${each.join(', ')}), which alone can decide how a protocol copes with an outage; to rule that out, add --stream-timeout ${settingAmount(Math.max(...timeouts.values()), 'ms')}.`,
  ];
}
