/** Texts on shares of runs, and on runs that are all alike: both say less about further runs than they seem to. */
import { shareInterval } from '../../../base/statistics/index.ts';
import { outcomeMean, type RunsSummary, SUMMARIZED, UNSEEN_NODE } from '../summarize.ts';
import { ALIKE, isAlike, shareText } from './numbers.ts';

/** The column with the share of runs that reach all nodes, for tables in which nodes can lose interest. */
export const REACHED_ALL = {
  head: 'reached all (95 % CI)',
  cell({ reachedAll, runs }: RunsSummary): string {
    if (reachedAll === undefined) return '-';
    return reachedAll === null ? 'unknown' : shareText(reachedAll, runs);
  },
};

/** Returns "3 of 30 not converged (2.1 to 26.6 %)". */
export function unconvergedText({
  runs,
  converged,
}: Pick<RunsSummary, 'runs' | 'converged'>): string {
  return shareText(runs - converged, runs, 'not converged');
}

/** Says why it may be unknown whether runs reached all nodes. */
export const unknownReach = (): string =>
  `From ${UNSEEN_NODE.toLocaleString('en-US')} nodes on, the stored share of nodes does not show one missed node, so it can be unknown whether a run reached all`;

/** Explains the shares of runs in a table of these rows; unless it `explains`, only why one is unknown. */
export function shareSentences(rows: readonly RunsSummary[], explains = true): string[] {
  return [
    explains &&
      rows.some(({ reachedAll }) => reachedAll !== undefined) &&
      'reached all: runs in which all nodes got the rumor.',
    rows.some(({ reachedAll }) => reachedAll === null) && `${unknownReach()}.`,
    explains &&
      rows.some(
        ({ reachedAll, runs, converged }) => reachedAll !== undefined || converged < runs,
      ) &&
      'A share of runs has its exact 95 % confidence interval, in percent (Clopper and Pearson).',
  ].filter((text) => text !== false);
}

/** Checks whether all runs of a row have the same value of some outcome that has an interval. */
export function hasAlike(row: RunsSummary): boolean {
  return SUMMARIZED.some((outcome) => isAlike(outcomeMean(row, outcome).interval));
}

/** Explains the text that stands in place of an interval, if one of these rows has it. */
export function alikeSentences(rows: readonly RunsSummary[]): string[] {
  if (rows.length === 0) return [];
  const runs = Math.min(...rows.map((row) => row.runs));
  const most = Math.ceil(1000 * shareInterval(0, runs).high) / 10;
  return [
    `${ALIKE}: all runs had this value, so it has no interval. ${runs} such runs only show that at most ${most} % of further runs differ.`,
  ];
}
