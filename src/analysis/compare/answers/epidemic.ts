/** The sentences and columns that answer for the protocols sir, si and cascade. */
import { formatCount } from '../../../base/text/index.ts';
import { OUTCOME } from '../../../simulator/record/outcomes.ts';
import {
  about,
  type Conclusion,
  type DraftNote,
  findings,
  warnings,
  withBriefs,
  withPrecedence,
} from '../../answer/answer.ts';
import { EMPTY_CELL, percentText, textCell } from '../../answer/format.ts';
import type { NoteId } from '../../answer/note-id.ts';
import { nameAmong } from '../data/distinguish/row-names.ts';
import { includedClause } from '../data/ends.ts';
import type { OutbreakGroup, Outbreaks, SourceDown } from '../data/kinds/outbreaks.ts';
import { defaultStatistic } from '../data/statistic.ts';
import { withScope } from '../questions/findings/sentences.ts';
import type { OutcomeColumn, OutcomeRow } from './columns.ts';

function formatMean(value: number, noun: string): string {
  const text = value.toLocaleString('en-US', { maximumFractionDigits: 1 });
  return `${text} ${noun}${text === '1' ? '' : 's'}`;
}

function describeSize(size: number, { conditions: { nodes } }: OutcomeRow): string {
  const count = formatMean(size, 'node');
  return nodes === null ? count : `${count} (${percentText(size / nodes)})`;
}

function describeCourse({ peak, rounds }: Pick<OutbreakGroup, 'peak' | 'rounds'>): string {
  return `peaks at ${formatMean(peak, 'active node')} and lasts ${formatMean(rounds, 'round')}`;
}

/** Gives the usual range of the final sizes if it is so wide that their mean says little. */
function describeScatter({ estimates }: OutcomeRow): string | false {
  const low = estimates['final_size:p10']?.value ?? 0;
  const high = estimates['final_size:p90']?.value ?? 0;
  return (
    high > 2 * low &&
    `Final sizes vary widely: the 10th percentile is ${formatMean(low, 'node')}, and the 90th ${formatMean(high, 'node')}.`
  );
}

/** Returns the final size, the peak and the duration of a single row; null if runs stopped at the round limit. */
export function describeEpidemic(
  row: OutcomeRow,
  place: string,
  name: string,
): Conclusion[] | null {
  const { outbreaks, sourceDown, runs, estimates, meanRounds: rounds } = row;
  const size = estimates.final_size?.value ?? null;
  const peak = estimates.peak?.value ?? null;
  const hasEnded = rounds !== null || sourceDown?.runs === runs;
  if (!hasEnded || size === null || peak === null) return null;
  const conclude = (id: NoteId, clauses: string[], detail: string | false) => [
    ...withPrecedence(
      'answer',
      about('final_size', withBriefs(findings(id, ...withScope(clauses, [row])))),
    ),
    ...withPrecedence('detail', about('final_size', findings(id, detail))),
  ];
  const describeLarge = ({ large }: Outbreaks) =>
    `On average, a large outbreak ${describeCourse(large)}.`;
  if (sourceDown !== undefined) {
    const { others, outbreaks: groups } = sourceDown;
    const down = `On ${place}, ${describeSourceDown(sourceDown, row)}`;
    if (others === undefined) return conclude('source-down', [down], false);
    const rest = groups
      ? `the other runs of ${name} fall into two groups: ${describeGroups(groups, row)}`
      : `in the other runs, ${name} on average reaches ${describeSize(others.finalSize, row)}`;
    const course = groups
      ? describeLarge(groups)
      : `In these other runs, it on average ${describeCourse(others)}.`;
    return conclude('source-down', [`${down}; ${rest}`], course);
  }
  if (outbreaks === undefined) {
    const reach = `On ${place}, ${name}${runs > 1 ? ' on average' : ''} reaches ${describeSize(size, row)}`;
    const whole = `${reach}, ${describeCourse({ peak, rounds: rounds! })}${includedClause([row])}`;
    return conclude('reach', [whole, reach], describeScatter(row));
  }
  const groups = `On ${place}, the runs of ${name} fall into two groups: ${describeGroups(outbreaks, row)}`;
  return conclude('outbreaks', [groups], describeLarge(outbreaks));
}

function describeGroups({ small, large }: Outbreaks, row: OutcomeRow): string {
  return `${large.runs.toLocaleString('en-US')} of ${formatCount(small.runs + large.runs, 'run')} reach ${describeSize(large.finalSize, row)} on average, and the others ${describeSize(small.finalSize, row)}`;
}

function describeSourceDown({ runs, sources }: SourceDown, row: OutcomeRow): string {
  return `in ${runs.toLocaleString('en-US')} of ${formatCount(row.runs, 'run')}, ${sources === 1 ? 'the source' : 'all sources'} went down before telling anybody`;
}

/** Warns that means include runs whose sources went down, and counts them for the row with the largest share. */
export function warnOfSourceDown(rows: readonly OutcomeRow[]): DraftNote[] {
  const hit = rows.filter(({ sourceDown }) => sourceDown);
  if (hit.length === 0) return [];
  const shareOf = ({ sourceDown, runs }: OutcomeRow) => sourceDown!.runs / runs;
  const row = hit.reduce((a, b) => (shareOf(b) > shareOf(a) ? b : a));
  if (rows.length === 1)
    return warnings(
      'without-source',
      "Except for the rounds, the table's means include the runs without a source.",
    );
  const mixed = `Means other than the rounds include runs without a source in ${hit.length} of ${rows.length} cases`;
  return withBriefs(
    warnings(
      'without-source',
      `${mixed}: ${nameAmong([row], rows)}, ${describeSourceDown(row.sourceDown!, row)}.`,
      `${mixed}.`,
    ),
  );
}

/** Warns that means mix two groups of runs, and gives both for the row with the largest outbreaks. */
export function warnOfOutbreaks(rows: readonly OutcomeRow[]): DraftNote[] {
  const split = rows.flatMap((row) => {
    const { outbreaks } = row.sourceDown ?? row;
    return outbreaks ? { row, ...outbreaks } : [];
  });
  if (split.length === 0) return [];
  const { row, small, large } = split.reduce((a, b) =>
    b.large.finalSize > a.large.finalSize ? b : a,
  );
  const mixed = `Means mix two groups of runs${rows.length > 1 ? ` in ${split.length} of ${rows.length} cases` : ''}`;
  const where = rows.length > 1 ? `${nameAmong([row], rows)}, ` : '';
  return withBriefs(
    warnings(
      'outbreaks',
      `${mixed}: ${where}${percentText(large.runs / row.runs)} of the runs reach ${formatMean(large.finalSize, 'node')} on average, and ${row.sourceDown ? 'the others with a source' : 'the others'} ${formatMean(small.finalSize, 'node')}.`,
      `${mixed}.`,
    ),
  );
}

/** Returns the column of large outbreaks, if the runs of any row fall into two groups. */
export function outbreakColumns(rows: readonly OutcomeRow[]): OutcomeColumn[] {
  if (!rows.some(({ outbreaks }) => outbreaks)) return [];
  return [
    {
      id: 'large_outbreaks',
      label: 'large outbreaks',
      unit: 'nodes',
      type: 'number',
      priority: 1,
      definition:
        'large outbreaks: if the final sizes fall into two groups, the mean final size of the larger outbreaks, and their share of the runs.',
      statistic: defaultStatistic(OUTCOME.final_size),
      cell({ outbreaks, runs }) {
        if (outbreaks === undefined) return EMPTY_CELL;
        const { finalSize, runs: count } = outbreaks.large;
        return textCell(finalSize.toFixed(1), [`${percentText(count / runs)} of runs`], finalSize);
      },
    },
  ];
}
