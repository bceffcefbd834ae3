/** A trend in words and as a table. */
import { rangeText, withInterval } from '../texts/numbers.ts';
import type { TextTable } from '../texts/text-table.ts';
import type { Degradation } from './robustness.ts';
import type { Trend, TrendPoint } from './trend.ts';
import { type Level, levelCell, levelText } from './variables.ts';
import { capitalized, cautionsOf, definitionsOf, endsOf, estimateText } from './words.ts';

/** With more levels of `by` than this, a table has a row for each. */
const MOST_COLUMNS = 5;

/** Returns "Mean rounds by loss". */
export function trendTitle({ statistic: { label }, by }: Trend): string {
  return `${capitalized(label)}${by === null ? '' : ` by ${by.label}`}`;
}

/** Returns all points of a trend. */
export function pointsIn({ panels }: Trend): TrendPoint[] {
  return panels.flatMap(({ lines }) => lines.flatMap(({ points }) => points));
}

const INTERVALS = {
  mean: "Student's t",
  share: 'exact, by Clopper and Pearson',
  quantile: 'exact, from order statistics',
  rate: "Poisson's, widened if events come in clusters",
};

/**
 * Says what the numbers of a trend are, and from which runs. Its table and its figure both need this.
 *
 * @param explains false: without definitions, methods and settings
 */
export function trendCaption(trend: Trend, explains = true): string[] {
  const { kind } = trend.statistic;
  const points = pointsIn(trend);
  const graphs = rangeText(points.map((point) => point.graphs));
  const runs = rangeText(points.map((point) => point.runs));
  const bare = points.some(
    ({ value, interval, isAlike }) => value !== null && !interval && !isAlike,
  );
  return [
    ...(explains ? definitionsOf : cautionsOf)(trend.statistic),
    [
      `Each value is from ${runs} run${runs === '1' ? '' : 's'}${graphs === '1' ? '' : ` on ${graphs} graphs`}`,
      points.some(({ interval }) => interval !== null)
        ? `, with its 95 % confidence interval${explains ? ` (${INTERVALS[kind]})` : ''} for further runs on the same graph${graphs === '1' ? '' : 's'}.`
        : '.',
      bare ? ' Values without an interval have too few runs for one.' : '',
    ].join(''),
    ...(explains ? trend.setting : []),
  ];
}

/** Returns the table of a trend: a row for each line, and a column for each level of `by` unless it must be narrow. */
export function trendTable(trend: Trend, isNarrow = false): TextTable {
  const { statistic, by, ofPanels, ofLines, degradations } = trend;
  const isWide = by !== null && !isNarrow && by.levels.length <= MOST_COLUMNS;
  const variables = [...ofPanels, ...ofLines, ...(by === null || isWide ? [] : [by])];
  const cell = (point?: TrendPoint) =>
    point === undefined
      ? '-'
      : `${estimateText(point, statistic)}${point.objection?.reason === 'missed-fault' ? ', fault not met' : ''}`;
  const hasRatios = ratioOf(trend, isNarrow) !== null;
  const rows = trend.panels.flatMap((panel) =>
    ranked(panel.lines, trend).flatMap(({ name, levels: own, points, versus }) => {
      const levels = { ...panel.levels, ...own };
      const named = (at: Level | null) =>
        variables.map((one) => levelCell(one === by ? at! : levels[one.name], one));
      const isOwn = (one: Degradation) =>
        one.fault === by?.name &&
        Object.entries(one.levels).every(([name, level]) => levels[name] === level);
      const ratio = versus ?? degradations.find(isOwn);
      const text = ratio ? withInterval(ratio.ratio, ratio.interval) : '-';
      const last = hasRatios ? [name === trend.baseline ? '1' : text] : [];
      if (!isWide) return points.map((point) => [...named(point.at), cell(point), ...last]);
      const cells = by.levels.map((level) => cell(points.find(({ at }) => at === level)));
      return [[...named(null), ...cells, ...last]];
    }),
  );
  const head = [
    ...variables.map(({ label }) => label),
    ...(isWide ? by.levels.map((level) => levelText(by, level)) : [statistic.label]),
    ...(hasRatios ? ['ratio'] : []),
  ];
  return {
    title: `${trendTitle(trend)}${pointsIn(trend).some(({ interval }) => interval) ? ' (95 % CI)' : ''}`,
    ...{ head, rows },
    isNumber: head.map((_, column) => variables[column]?.isNumeric ?? true),
  };
}

/** Says what the table's column of ratios divides; null if it has none. */
function ratioOf(
  { by, statistic: { name, label }, baseline, degradations }: Trend,
  isNarrow: boolean,
): string | null {
  if (by === null) return baseline === undefined ? null : `${label} / ${label} of ${baseline}`;
  const isOwn = ({ fault, statistic }: Degradation) => fault === by.name && statistic === name;
  if (isNarrow || by.levels.length > MOST_COLUMNS || !degradations.some(isOwn)) return null;
  const [lowest, highest] = endsOf(by).map((level) => `${label} with ${levelText(by, level)}`);
  return `${highest} / ${lowest}`;
}

/** Explains the column of ratios, if the table has it. */
export function ratioCaption(trend: Trend, isNarrow = false, explains = true): string[] {
  const ratio = ratioOf(trend, isNarrow);
  const adjusted = " Its interval is Fieller's, adjusted for the number of ratios (Bonferroni).";
  return ratio === null
    ? []
    : [`ratio: ${ratio}.${explains && trend.statistic.kind === 'mean' ? adjusted : ''}`];
}

/** Without `by`, orders lines from the best to the worst. */
export function ranked<Line extends { readonly points: readonly TrendPoint[] }>(
  lines: readonly Line[],
  { by, statistic }: Trend,
): readonly Line[] {
  const sign = statistic.lessIsBetter === false ? -1 : 1;
  const rank = ({ points: [{ value, objection }] }: Line) =>
    value === null || objection ? Number.MAX_VALUE : sign * value;
  return by === null ? lines.toSorted((a, b) => rank(a) - rank(b)) : lines;
}
