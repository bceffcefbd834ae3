/**
 * Caveats that a reader needs in order to interpret the outcomes of timed runs. Unlike an `Objection`, a caveat does
 * not prevent a conclusion from being drawn.
 */
import { type Message, msg, setting } from '../../../base/errors/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import { hasFault, STOPS } from '../../../simulator/evidence/faults.ts';
import { SEGMENT_BYTES } from '../../../simulator/model/time/congestion.ts';
import { hasWindow } from '../../../simulator/model/time/settings.ts';
import { hasOutcome, type OutcomeName } from '../../../simulator/record/outcomes.ts';
import { type DraftNote, warnings, withBriefs } from '../../answer/answer.ts';
import { capitalized, listText, percentText, settingAmount } from '../../answer/format.ts';
import { MISS_TOLERANCE } from '../data/claim.ts';
import { findWorst, nameAmong } from '../data/distinguish/row-names.ts';
import { ranWithFormerWindows } from '../data/kinds/timed-levels.ts';
import { lacksTimes, readResolution } from '../data/pooled.ts';
import { findItemLabel } from '../data/protocol-descriptions.ts';
import { knownMean } from '../questions/summarize.ts';
import type { OutcomeRow } from './columns.ts';
import { findForgottenShare } from './holdings.ts';

/** Returns the caveats that change what the values of these rows mean, one sentence each. */
export function caveatSentences(rows: readonly OutcomeRow[]): Message[] {
  return [
    ...forgottenSentences(rows),
    ...resolutionSentences(rows),
    ...unpublishedSentences(rows),
    ...counterSentences(rows),
  ];
}

/** Returns the ways in which a fault treats these rows unequally, one sentence each. */
export function fairnessSentences(rows: readonly OutcomeRow[]): Message[] {
  return [...timeoutSentences(rows), ...stalledSentences(rows)];
}

/** Returns by how much `delivered` exceeds `delivered_to_survivors`; 0 if a row lacks either. */
export function findSurvivorGap(row: OutcomeRow): number {
  const expected = knownMean(row, 'delivered').value;
  const owed = knownMean(row, 'delivered_to_survivors').value;
  return expected === null || owed === null ? 0 : expected - owed;
}

/** Gives both delivered shares of the row in which they differ most, beside the best row. */
export function warnOfSurvivors(rows: readonly OutcomeRow[]): DraftNote[] {
  const [worst] = rows
    .filter(findSurvivorGap)
    .sort((a, b) => findSurvivorGap(b) - findSurvivorGap(a));
  if (worst === undefined) return [];
  const share = (name: OutcomeName) => percentText(knownMean(worst, name).value!);
  const owedShare = (row: OutcomeRow) => knownMean(row, 'delivered_to_survivors').value ?? 0;
  const best = rows.reduce((most, row) => (owedShare(row) > owedShare(most) ? row : most), worst);
  // Rows that differ in their conditions share names, and do not compete.
  const isRival = best !== worst && new Set(rows.map(({ name }) => name)).size === rows.length;
  const rival = isRival
    ? `, against ${percentText(owedShare(best))} ${nameAmong([best], rows)}`
    : '';
  const equals = rows.filter(
    (row) => owedShare(row) === owedShare(worst) && findSurvivorGap(row) === findSurvivorGap(worst),
  );
  const phrase = nameAmong(equals, rows);
  const where = rows.length === 1 ? 'Surviving' : `${capitalized(phrase)}, surviving`;
  const absence = hasFault(worst, 'join') ? 'was down or had not joined' : 'was down';
  const owed = knownMean(worst, 'owed_deliveries');
  const got = Number((owed.value! * owedShare(worst)).toFixed(2));
  // A mean of shares is the share of the totals only if all runs were owed the same.
  const count =
    owed.isAlike || owed.runs === 1
      ? ` (${got.toLocaleString('en-US')} of ${formatCount(owed.value!, 'delivery', 'deliveries')} per run)`
      : '';
  const unowed = worst.unpublished
    ? 'unpublished'
    : knownMean(worst, 'superseded').value && 'superseded';
  const difference =
    unowed && findSurvivorGap(worst) < 0
      ? `counts ${unowed} items as missing`
      : `leaves out those published while a node ${absence}`;
  const clause = `${where} nodes got ${share('delivered_to_survivors')} of all published items`;
  const whole = `${clause}${count}${rival}; "delivered" is ${share('delivered')}${isRival ? ` ${phrase}` : ''}, and ${difference}.`;
  return withBriefs(warnings('caveat', whole, `${clause}${rival}.`, `${clause}.`));
}

/** Warns that delivered items were lost again, unless the answer leads with that. The number is that of the worst row. */
function forgottenSentences(rows: readonly OutcomeRow[]): string[] {
  const share = (row: OutcomeRow) =>
    (hasOutcome(row, 'forgotten') && row.outcomes?.forgotten?.mean) || 0;
  const found = findWorst(rows, (row) =>
    findForgottenShare(row) > MISS_TOLERANCE ? 0 : share(row),
  );
  if (found === null) return [];
  return [
    `${capitalized(`${found.where}nodes`)} no longer hold all items after losing their state: in ${Number((100 * share(found.worst)).toPrecision(3))} % of the (item, node) pairs, the node had the item but does not list it at the end (forgotten). Such an item still counts as delivered.`,
  ];
}

/** States how exact the delivery times of programs are, if their nodes were read sparsely. */
function resolutionSentences(rows: readonly OutcomeRow[]): Message[] {
  const sparse = rows.filter((row) => readResolution(row) > 0 && !lacksTimes(row));
  if (sparse.length === 0) return [];
  const protocols = listText([...new Set(sparse.map(({ settings }) => `${settings.protocol}`))]);
  const all = new Set(sparse.map(readResolution));
  const resolution = `${all.size > 1 ? 'up to ' : ''}${settingAmount(Math.max(...all), 'ms')}`;
  return [
    msg`With ${protocols}, delivery times are estimates with a resolution of ${resolution}; for exact times, use ${setting({ readInterval: '0ms' })}, which is slower.`,
  ];
}

/** States how many items were never published. The numbers come from the row with the most such items. */
function unpublishedSentences(rows: readonly OutcomeRow[]): string[] {
  const found = findWorst(rows, ({ unpublished }) => unpublished?.items ?? 0);
  if (found === null) return [];
  const { worst, where } = found;
  const { items, runs } = worst.unpublished!;
  const all = worst.runs * Number(worst.settings.items ?? 1);
  return [
    `${capitalized(`${where}the`)} publisher was down in ${runs} of ${formatCount(worst.runs, 'run')}, so ${items.toLocaleString('en-US')} of ${formatCount(all, 'item')} ${items === 1 ? 'was' : 'were'} never published.`,
  ];
}

/**
 * Explains that some updates were never delivered because newer updates superseded them. The numbers come from the row
 * with the highest share of superseded updates.
 */
export function warnOfSuperseded(rows: readonly OutcomeRow[]): DraftNote[] {
  const share = (row: OutcomeRow) =>
    (row.timedKind?.hasUpdates && row.outcomes?.superseded?.mean) || 0;
  const found = findWorst(rows, share);
  if (found === null) return [];
  const { worst, where } = found;
  const newest = worst.outcomes!.newest_delivered!.mean!;
  const items = capitalized(`${where}the items are ${findItemLabel(worst) ?? 'updates'}`);
  const percent = `${Number((100 * share(worst)).toPrecision(3))} %`;
  const whole = `${items}: in ${percent} of the (update, node) pairs, the node missed the update but received a newer one that superseded it; the newest update of each source reached ${newest === 1 ? 'all nodes' : `${percentText(newest)} of the nodes`} (newest_delivered).`;
  return withBriefs(
    warnings('caveat', whole, `${items}, and newer ones superseded ${percent} of the deliveries.`),
  );
}

/**
 * A protocol can declare a warning for a counter, such as a count of dropped frames. Returns the warning of each
 * counter that is above 0 in at least one row.
 */
function counterSentences(rows: readonly OutcomeRow[]): string[] {
  const raised = rows.flatMap((row) =>
    Object.entries(row.timedKind?.description?.outcomes ?? {})
      .filter(([counter, { warning }]) => warning && row.outcomes?.[counter as OutcomeName]?.mean)
      .map(([counter, { warning }]) => ({ row, counter, warning })),
  );
  const groups = Map.groupBy(raised, ({ row, counter }) => `${row.settings.protocol} ${counter}`);
  return Array.from(groups.values(), (same) => {
    const [{ warning, counter }] = same;
    const affected = same.map(({ row }) => row);
    return capitalized(
      `${rows.length > 1 ? `${nameAmong(affected, rows)}, ` : ''}${warning} (${counter}).`,
    );
  });
}

/** Checks whether a row's protocol is a broadcast protocol and runs with a fault that can make a peer unreachable. */
function hasOutage(row: OutcomeRow): boolean {
  return row.timedKind?.isBroadcast === true && hasFault(row, 'partition', ...STOPS);
}

/**
 * Warns if byte counts are not comparable because rows treat unreachable peers differently. Without a congestion
 * window, a whole item is sent to such a peer. With one, only the first flight of segments is sent.
 */
function stalledSentences(rows: readonly OutcomeRow[]): string[] {
  const windowedSegments = rows.filter(hasOutage).map(({ settings }) => {
    const segments = Math.ceil(Number(settings.item_bytes) / SEGMENT_BYTES);
    const isWhole =
      !hasWindow(settings.streams) || (ranWithFormerWindows(settings) && segments === 1);
    return isWhole ? 0 : segments;
  });
  if (new Set(windowedSegments).size < 2) return [];
  return [
    'Under this fault, do not compare bytes across item sizes or stream types: a copy sent to an unreachable peer counts at its full size, unless a congestion window holds it back.',
  ];
}

/**
 * Warns if protocols use different stream timeouts during an outage. The timeout can affect the results more than the
 * design of the protocol does.
 */
function timeoutSentences(rows: readonly OutcomeRow[]): Message[] {
  const exposed = rows.filter(hasOutage);
  const timeoutOf = ({ settings }: OutcomeRow) => Number(settings.stream_timeout_ms);
  const timeouts = new Map(exposed.map((row) => [row.settings.protocol, timeoutOf(row)]));
  const isVaried = exposed.some((row) => timeoutOf(row) !== timeouts.get(row.settings.protocol));
  if (isVaried || new Set(timeouts.values()).size < 2) return [];
  const each = [...timeouts].map(([protocol, ms]) => `${protocol} ${settingAmount(ms, 'ms')}`);
  return [
    msg`The stream timeouts differ (${each.join(', ')}), and the timeout alone can decide how a protocol copes with an outage; to use the same timeout everywhere, add ${setting({ streamTimeout: settingAmount(Math.max(...timeouts.values()), 'ms') })}.`,
  ];
}
