import { isPlain } from '../behavior-texts.ts';
import type { ComparedRow } from '../compared-graph.ts';
import { hasRumors } from '../compared-reach.ts';
import type { SeriesRow } from '../compared-series.ts';
import type { Comparison } from '../comparison.ts';
import { createNames } from './names.ts';
import { probabilityText, rankText, SAME_RUNS, withInterval } from './numbers.ts';
import { messagesText, reachedShare, residueText } from './reach.ts';

/** A table as text, for terminals, Markdown, LaTeX and HTML. */
export interface TextTable {
  readonly title: string;
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** By column: numbers are aligned right, texts left. */
  readonly isNumber: readonly boolean[];
}

interface Column<Row> {
  readonly head: string;
  readonly cell: (row: Row) => string;
  readonly isText?: boolean;
  /** Lowest level of detail that includes the column (default: 3). */
  readonly detail?: Detail;
}

/** Level of detail: 1 has the most important columns, 2 those that fit on a page, 3 all. */
export type Detail = 1 | 2 | 3;

/** Returns the tables of a comparison: first one per series of graphs, then one per graph. */
export function tablesOf(comparison: Comparison, detail: Detail = 3): TextTable[] {
  const { graphs, series, baseline } = comparison;
  const names = createNames(comparison);
  const ofGraph: Column<ComparedRow>[] = [
    { head: 'rank', cell: ({ ranks }) => rankText(ranks), detail: 1 },
    { head: 'algorithm', cell: names.rowName, isText: true, detail: 1 },
    { head: 'runs', cell: ({ runs }) => `${runs}` },
    { head: 'rounds (95 % CI)', cell: roundsText, detail: 1 },
    { head: 'SD', cell: ({ deviation }) => deviation?.toFixed(2) ?? '-' },
    { head: 'median', cell: ({ medianRounds }) => `${medianRounds ?? '-'}` },
    { head: `speed-up over ${baseline} (95 % CI)`, cell: speedUpText, detail: 1 },
    {
      head: 'p',
      cell: ({ contrast }) => probabilityText(contrast?.probability ?? null),
      detail: 2,
    },
    { head: 'wins', cell: winsText },
    { head: 'must know', cell: ({ knows }) => knows ?? 'unknown', isText: true, detail: 1 },
    { head: 'busiest node', cell: ({ maxLoad }) => maxLoad?.toFixed(1) ?? '-' },
  ];
  const ofReach: Column<ComparedRow>[] = [
    { head: 'algorithm', cell: names.rowName, isText: true, detail: 1 },
    { head: 'runs', cell: ({ runs }) => `${runs}` },
    { head: 'residue (95 % CI)', cell: residueText, detail: 1 },
    { head: 'traffic', cell: ({ rumor }) => rumor?.traffic.toFixed(2) ?? '-', detail: 1 },
    {
      head: 't_last',
      cell: ({ rumor, meanRounds }) => (rumor?.tLast ?? meanRounds)?.toFixed(1) ?? '-',
      detail: 2,
    },
    { head: 'rounds (95 % CI)', cell: roundsText, detail: 2 },
  ];
  const ofSeries: Column<SeriesRow>[] = [
    { head: 'rank', cell: ({ ranks }) => rankText(ranks), detail: 1 },
    { head: 'algorithm', cell: names.rowName, isText: true, detail: 1 },
    {
      head: `speed-up over ${baseline} (95 % CI)`,
      cell: ({ isBaseline, ratio, interval }) => (isBaseline ? '1' : withInterval(ratio, interval)),
      detail: 1,
    },
    { head: 'p', cell: ({ probability }) => probabilityText(probability), detail: 2 },
    { head: 'min', cell: ({ range }) => range.low.toFixed(2), detail: 1 },
    { head: 'max', cell: ({ range }) => range.high.toFixed(2), detail: 1 },
    { head: 'graphs differ', cell: differText, isText: true },
    { head: 'must know', cell: ({ knows }) => knows ?? 'unknown', isText: true },
  ];
  return [
    ...series.map((one) => tableOf(names.seriesName(one), one.rows, ofSeries, detail)),
    ...graphs.map((graph, index) => {
      const { rows, conditions } = graph;
      const columns = [...(hasRumors(graph) ? ofReach : ofGraph)];
      if (!hasRumors(graph) && rows.some(({ reached }) => reached !== undefined)) {
        columns.push({ head: 'reached', cell: reachedShare, detail: 1 });
      }
      if (!rows.every(({ behavior }) => isPlain(behavior))) {
        const cell = (row: ComparedRow) => messagesText(row, conditions.nodes);
        columns.push({ head: 'messages per node', cell, detail: 1 });
      }
      return tableOf(names.graphName(index), rows, columns, detail);
    }),
  ];
}

function tableOf<Row>(
  title: string,
  rows: readonly Row[],
  all: readonly Column<Row>[],
  detail: Detail,
): TextTable {
  const columns = all.filter((column) => (column.detail ?? 3) <= detail);
  return {
    title,
    head: columns.map(({ head }) => head),
    rows: rows.map((row) => columns.map(({ cell }) => cell(row))),
    isNumber: columns.map(({ isText }) => !isText),
  };
}

function roundsText({ meanRounds, interval, runs, converged }: ComparedRow): string {
  if (meanRounds !== null) return withInterval(meanRounds, interval);
  return `${runs - converged} of ${runs} not converged`;
}

function speedUpText({ isBaseline, contrast }: ComparedRow): string {
  if (isBaseline) return '1';
  if (contrast === null) return '-';
  return contrast.isSame ? SAME_RUNS : withInterval(contrast.ratio, contrast.interval);
}

function winsText({ contrast }: ComparedRow): string {
  return contrast === null || contrast.isSame
    ? '-'
    : `${(100 * contrast.superiority).toFixed(0)} %`;
}

function differText({ isHeterogeneous }: SeriesRow): string {
  if (isHeterogeneous === null) return '-';
  return isHeterogeneous ? 'yes' : 'no';
}
