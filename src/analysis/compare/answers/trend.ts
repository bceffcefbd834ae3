/** Presents a trend as a table and conclusions. */
import {
  type Cell,
  type ColumnSpec,
  createTable,
  explanations,
  type Table,
  warnings,
} from '../../answer/answer.ts';
import { capitalized, EMPTY_CELL, numberCell, PLAIN, rangeText } from '../../answer/format.ts';
import { estimateCell } from '../data/estimate.ts';
import type { Ratio } from '../data/significance.ts';
import type { Statistic } from '../data/statistic.ts';
import { hasTrait } from '../data/traits.ts';
import { extremeLevels, type Levels, levelText, variableColumn } from '../data/variables.ts';
import type { Degradation } from '../questions/trend/robustness.ts';
import {
  listDistinctLines,
  listDistinctPoints,
  pointsIn,
  type Trend,
  type TrendPoint,
} from '../questions/trend/trend.ts';
import { BASELINE_CELL } from './ranking.ts';
import type { AnswerParts } from './rows.ts';

/**
 * The table has one column per value of the trend's `by` variable. If the variable has more values than this limit, the
 * table has one row per value instead.
 */
const MAX_COLUMNS = 5;

/** Returns the title of a trend, such as "Mean rounds by loss". */
export function trendTitle({ statistic: { label }, by }: Trend): string {
  return `${capitalized(label)}${by === null ? '' : ` by ${by.label}`}`;
}

/** Returns the parts of an answer that describe a trend. */
export function trendParts(trend: Trend): AnswerParts {
  const { statistic } = trend;
  return {
    objections: trend.objectionNotes,
    objected: pointsIn(trend),
    conclusions: trend.conclusions,
    tables: [trendTable(trend)],
    statistics: [statistic],
    notes: [
      ...warnings('trend', ...trend.problems),
      ...explanations('statistic', ...listDefinitions(statistic), sampleText(trend)),
    ],
  };
}

/**
 * Returns sentences that define the outcomes of the given statistics. Rounds need no definition, because captions
 * already say when runs end.
 */
export function listDefinitions(...statistics: readonly Statistic[]): string[] {
  const definitions = statistics
    .filter((statistic) => !(statistic.dimension === 'rounds' && hasTrait(statistic, 'speed')))
    .map(
      ({ outcome, definition, unit, kind }) =>
        `${outcome}${kind === 'rate' ? `, ${unit}` : ''}: ${definition}.`,
    );
  return [...new Set([...definitions, ...statistics.flatMap(({ caveats = [] }) => caveats)])];
}

const INTERVALS = {
  mean: "Student's t",
  share: 'exact, by Clopper and Pearson',
  quantile: 'exact, from order statistics',
  rate: 'Poisson, widened if events come in clusters',
  pooled: 'for the deliveries of all runs, with runs as the independent unit',
  maximum: '',
};

/** Explains the values of a trend and the runs they come from, for the caption of its figure. */
export function trendCaption(trend: Trend): string[] {
  return [...listDefinitions(trend.statistic), sampleText(trend), ...trend.setting];
}

function sampleText(trend: Trend): string {
  const points = pointsIn(trend);
  const graphs = rangeText(points.map((point) => point.graphs));
  const runs = rangeText(points.map((point) => point.runs));
  const lacksInterval =
    trend.statistic.kind !== 'maximum' &&
    points.some(({ value, interval, isAlike }) => value !== null && !interval && !isAlike);
  return [
    `Each value is from ${runs} run${runs === '1' ? '' : 's'}${graphs === '1' ? '' : ` on ${graphs} graphs`}`,
    points.some(({ interval }) => interval !== null)
      ? `. The 95 % confidence intervals (${INTERVALS[trend.statistic.kind]}) generalize to further runs on the same graph${graphs === '1' ? '' : 's'}.`
      : '.',
    lacksInterval ? ' Where no interval is shown, there are too few runs to compute it.' : '',
  ].join('');
}

/** A row of a trend's table. It holds either all points of one plotted line or a single point. */
interface TrendRow {
  readonly levels: Levels;
  readonly points: readonly TrendPoint[];
  readonly isBaseline: boolean;
  readonly ratio?: Ratio;
}

/**
 * Returns the table of a trend. If the trend's `by` variable has only a few values, the table has one row per plotted
 * line and one column per value.
 */
function trendTable(trend: Trend): Table {
  const { statistic, by, ofPanels, ofLines, degradations } = trend;
  const isWide = by !== null && by.levels.length <= MAX_COLUMNS;
  const ranked = trend.panels.map((panel) => ({ ...panel, lines: rankLines(panel.lines, trend) }));
  const rows = listDistinctLines(ranked).flatMap((line): TrendRow[] => {
    const { name, levels, points, versus } = line;
    const isForLine = (ratio: Degradation) =>
      ratio.fault === by?.name &&
      Object.entries(ratio.levels).every(([key, level]) => levels[key] === level);
    const row = {
      levels,
      points,
      isBaseline: name === trend.baseline,
      ratio: versus ?? degradations.find(isForLine),
    };
    if (isWide || by === null) return [row];
    return listDistinctPoints(line, by).map((point) => ({
      ...row,
      levels: point.at === null ? levels : { ...levels, [by.name]: point.at },
      points: [point],
    }));
  });
  const values = (
    id: string,
    label: string,
    find: (row: TrendRow) => TrendPoint | undefined,
  ): ColumnSpec<TrendRow> => ({
    id,
    label,
    unit: statistic.unit,
    type: 'number',
    priority: 1,
    definition: listDefinitions(statistic).at(0),
    cell: (row) => pointCell(find(row), statistic),
  });
  const columns: ColumnSpec<TrendRow>[] = [
    ...[...ofPanels, ...ofLines, ...(by === null || isWide ? [] : [by])].map(variableColumn),
    ...(isWide
      ? by.levels.map((level) =>
          values(`${by.name}=${level}`, levelText(by, level), ({ points }) =>
            points.find(({ at }) => at === level),
          ),
        )
      : [values(statistic.name, statistic.label, ({ points }) => points[0])]),
    ...ratioColumn(trend),
  ];
  const hasIntervals = pointsIn(trend).some(({ interval }) => interval);
  return createTable(`${trendTitle(trend)}${hasIntervals ? ' (95 % CI)' : ''}`, columns, rows);
}

function pointCell(point: TrendPoint | undefined, statistic: Statistic): Cell {
  if (point === undefined) return EMPTY_CELL;
  const cell = estimateCell(point, statistic);
  if (point.objection?.reason !== 'missed-fault') return cell;
  return { ...cell, text: `${cell.text}, fault not met`, lines: [...cell.lines, 'fault not met'] };
}

/** Returns the column of ratios, if the table has one. */
function ratioColumn({ by, statistic, baseline, degradations }: Trend): ColumnSpec<TrendRow>[] {
  const isForTrend = (ratio: Degradation) =>
    ratio.fault === by?.name && ratio.statistic === statistic.name;
  const hasRatios =
    by === null
      ? baseline !== undefined
      : by.levels.length <= MAX_COLUMNS && degradations.some(isForTrend);
  if (!hasRatios) return [];
  const [below, above] =
    by === null ? [baseline, 'the row'] : extremeLevels(by).map((level) => levelText(by, level));
  const adjusted =
    " Intervals use Fieller's method and are corrected for multiple comparisons (Bonferroni).";
  return [
    {
      id: 'ratio',
      label: 'ratio',
      ...(by !== null && { hint: `${above} / ${below}` }),
      type: 'number',
      priority: 2,
      definition: `ratio: ${statistic.label} with ${above} divided by the value with ${below}.${statistic.kind === 'mean' ? adjusted : ''}`,
      cell: ({ isBaseline, ratio }) =>
        isBaseline
          ? BASELINE_CELL
          : ratio
            ? numberCell(ratio.ratio, PLAIN, ratio.interval)
            : EMPTY_CELL,
    },
  ];
}

/** Sorts lines from best to worst if the trend has no `by` variable. Otherwise, keeps their order. */
export function rankLines<Line extends { readonly points: readonly TrendPoint[] }>(
  lines: readonly Line[],
  { by, statistic }: Trend,
): readonly Line[] {
  const sign = statistic.lessIsBetter === false ? -1 : 1;
  const rank = ({ points: [{ value, objection }] }: Line) =>
    value === null || objection ? Number.MAX_VALUE : sign * value;
  return by === null ? lines.toSorted((a, b) => rank(a) - rank(b)) : lines;
}
