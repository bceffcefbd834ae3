import { parseHTML } from 'linkedom';
import { render, type Spelling } from '../../base/errors/index.ts';
import { visibleLine } from '../../base/text/index.ts';
import { capitalized, percentText, rangeText } from '../answer/format.ts';
import { rankingObjections } from '../compare/answers/ranking.ts';
import { isPlain } from '../compare/combination.ts';
import { rankedStatistic } from '../compare/compared-graph.ts';
import { distinguish } from '../compare/distinguish/distinguish.ts';
import {
  createNames,
  type Named,
  type Names,
  samplesInTables,
} from '../compare/distinguish/names.ts';
import { settingSentences } from '../compare/distinguish/settings.ts';
import {
  type ComparedGraph,
  type ComparedRow,
  type Comparison,
  splitByKind,
} from '../compare/index.ts';
import { kindOfRows } from '../compare/kinds/index.ts';
import { isDetection } from '../compare/statistic.ts';
import { deliveredShare, hasRumors } from '../compare/summarize.ts';
import type { LiveSummary } from '../live/index.ts';
import { type Figure, fileName, svgText } from './charts/canvas.ts';
import { choiceFigure, computeCostPoints, drawCosts } from './charts/costs.ts';
import { drawCurves, listCurvePanels } from './charts/curves.ts';
import { drawDistribution } from './charts/distribution.ts';
import { drawLoad } from './charts/load.ts';
import {
  drawMeasures,
  MAX_NON_BASELINE_ROWS,
  MIN_GRAPHS_FOR_FIT,
  selectVaryingMeasures,
} from './charts/measures.ts';
import { detectedShare, membershipFigures } from './charts/membership.ts';
import { lanesFigure } from './charts/membership-lanes.ts';
import { type FigurePalette, LIGHT_DARK, VARIABLES } from './charts/palette.ts';
import { drawOverGraphs, drawSpeedUps } from './charts/speed-ups.ts';
import { bytesFigure, deliveryFigure, MAX_CURVES } from './charts/timed.ts';
import { trendFigure } from './charts/trend.ts';
import type { ComparedMeasure } from './measured.ts';
import type { ReplayedRun } from './replayed-runs.ts';
import type { Spread } from './spread.ts';

/** Data that figures show in addition to the comparison. */
export interface FigureData {
  readonly spreads: readonly Spread[];
  readonly measures: readonly ComparedMeasure[];
  /** The runs whose membership is shown over time. */
  readonly replayed?: readonly ReplayedRun[];
  /** The data for the timed runs (`Comparison.inTime`), if the comparison has both round-based and timed runs. */
  readonly inTime?: FigureData;
  /** Live runs with their predictions. Absent if there are no live runs. */
  readonly live?: LiveSummary;
}

/**
 * The figures of a comparison. Each graph, and each series of graphs, has its own list of figures, in which the most
 * important figure comes first.
 */
export interface Figures {
  /** The figures for the choice of a combination, and for the trend of an outcome over a variable. */
  readonly answers: readonly Figure[];
  /**
   * For timed runs: the figures with one panel per table, unless there are too many tables or combinations for one
   * figure. Also membership over time.
   */
  readonly overviews: readonly Figure[];
  /**
   * One list of figures per ranking table. The tables for series of graphs come first, followed by the tables for
   * single graphs.
   */
  readonly rankings: readonly (readonly Figure[])[];
  /** The few figures that are most important for a paper. */
  readonly main: readonly Figure[];
}

/** The maximum number of main figures, besides that of membership over time. */
const MAX_MAIN = 5;
/** Maximum number of tables that share a figure. */
const MAX_PANELS = 9;

/** Returns the round-based and timed parts of a comparison, each with its figures. */
export function partsWithFigures(
  comparison: Comparison | null,
  figureData: FigureData,
  spell: Spelling,
) {
  return splitByKind(comparison).map((part, index) => {
    const { answers, overviews, rankings, main } = createFigures(
      part,
      index === 0 ? figureData : (figureData.inTime ?? { ...figureData, measures: [] }),
      spell,
    );
    // Prefix the names of the timed figures, because the round-based figures can have the same names.
    const named = (subset: readonly Figure[]) =>
      subset.map((figure) =>
        index === 0 ? figure : { ...figure, name: `in-time-${figure.name}` },
      );
    const figures: Figures = {
      answers: named(answers),
      overviews: named(overviews),
      rankings: rankings.map(named),
      main: named(main),
    };
    return { comparison: part, figures };
  });
}

/** Checks whether a comparison has overview figures (one panel per table), which need the curves of the runs. */
export function hasOverviews(comparison: Comparison): boolean {
  return kindOfRows(comparison).name === 'time';
}

/**
 * Returns the figures that answer the user's question: which combination to choose (`choice`), and how an outcome
 * depends on a variable (`trend`).
 */
export function answerFigures({ choice, trend }: Comparison, spell: Spelling): Figure[] {
  return [choice && choiceFigure(choice, spell), trend && trendFigure(trend, spell)].flatMap(
    (figure) => figure ?? [],
  );
}

/** Returns the figures of a comparison. Figures without data are omitted. */
export function createFigures(
  compared: Comparison,
  { spreads, measures, replayed = [] }: FigureData,
  spell: Spelling,
): Figures {
  // SVG files must not contain control characters.
  const comparison = { ...compared, baseline: visibleLine(compared.baseline) };
  const { isRanked } = comparison;
  const given = createNames(comparison);
  const names = { ...given, rowName: (row: Named) => visibleLine(given.rowName(row)) };
  const answers = answerFigures(comparison, spell);
  const series = comparison.series.map((_, index) =>
    createSeriesFigures(comparison, index, measures, names, spell),
  );
  const isTimed = hasOverviews(comparison);
  const all = [...comparison.graphs.keys()];
  const combinations = new Set(comparison.graphs.flatMap(({ rows }) => rows.map(names.rowName)));
  const isShared =
    all.length === 1 || (all.length <= MAX_PANELS && combinations.size <= MAX_CURVES);
  const overviews =
    isTimed && isShared ? createTimedFigures(comparison, all, spreads, names, spell) : [];
  const graphs = all.map((index) => [
    ...(isTimed && !isShared ? createTimedFigures(comparison, [index], spreads, names, spell) : []),
    ...createGraphFigures(comparison, index, spreads, names, spell),
  ]);
  // Interleave the lists: take the first figure of each table, then the second figure of each table, and so on.
  const ranked = (series.length > 0 ? series : graphs)
    .flatMap((figures) => [...figures.entries()])
    .sort(([position], [other]) => position - other)
    .map(([, figure]) => figure);
  const main = [...answers, ...overviews, ...(isRanked ? ranked : [])].slice(0, MAX_MAIN);
  const lanes = isTimed
    ? captioned(comparison.graphs, spell, [lanesFigure(comparison.graphs, replayed)])
    : [];
  return {
    answers,
    // A report leads with the first overview, which should stand for all runs.
    overviews: overviews.toSpliced(1, 0, ...lanes),
    rankings: [...series, ...graphs],
    main: [...main, ...lanes],
  };
}

/** Returns sentences that describe the runs, graphs and settings of the given tables. */
export function describeSetting(graphs: readonly ComparedGraph[]): string[] {
  return [
    ...settingSentences(distinguish(samplesInTables(graphs))),
    ...createNames({ graphs }).connections,
  ];
}

/**
 * Extends each figure's caption with facts about the given tables: warnings about their ranking, the number of runs,
 * and the settings.
 */
function captioned(
  graphs: readonly ComparedGraph[],
  spell: Spelling,
  figures: readonly (Figure | false)[],
): Figure[] {
  const runs = rangeText(graphs.flatMap(({ rows }) => rows.map((row) => row.runs)));
  const each = `Each combination has ${runs} run${runs === '1' ? '' : 's'}${graphs.length > 1 ? ' in each table' : ''}.`;
  const objections = rankingObjections({ graphs }).map((text) => render(text, spell));
  const setting = [...objections, each, ...describeSetting(graphs)].join(' ');
  return figures
    .filter((figure) => figure !== false)
    .map((figure) => ({ ...figure, caption: visibleLine(`${figure.caption} ${setting}`) }));
}

/**
 * Returns the full name of the baseline's row. The algorithm name alone is not enough, because other rows may have the
 * same algorithm. The result omits the seed, because each seed can have a separate baseline.
 */
function baselineIn(
  rows: readonly (Named & { readonly isBaseline: boolean })[],
  { baseline }: Comparison,
  { rowName }: Names,
): string {
  const row = rows.find(({ isBaseline }) => isBaseline);
  return row ? rowName({ ...row, folder: undefined }) : baseline;
}

/**
 * Checks whether a table is ranked by rounds or by a time. Only the ratios in such a table are speed-ups. Ratios of
 * traffic or of false deaths are not.
 */
function hasSpeedUps(table: ComparedGraph): boolean {
  return ['rounds', 'time'].includes(rankedStatistic(table).dimension);
}

/** Returns a caption sentence that defines the speed-ups of the given tables. */
function ratioText([table]: readonly ComparedGraph[], baseline: string): string {
  const { subject, label } = rankedStatistic(table);
  const caveat =
    subject === 'delivery time' ? ' Times exclude nodes that never received an item.' : '';
  return `The speed-up of a row is the ${label} of ${baseline} divided by the ${label} of that row.${caveat}`;
}

/**
 * Returns a function that names a row and, if the row's results are incomplete, appends the share of items delivered or
 * crashes detected. If the row appears in several tables, its lowest share is used.
 */
function withShare(tables: readonly ComparedGraph[], { rowName }: Names): Names['rowName'] {
  const isOfCrashes = isDetection(rankedStatistic(tables[0]));
  const completedShare = (row: ComparedRow) =>
    isOfCrashes ? (detectedShare(row) ?? 1) : deliveredShare(row);
  const rows = tables.flatMap((table) => table.rows).filter((row) => completedShare(row) < 1);
  return (row) => {
    const minShare = Math.min(...rows.filter(({ name }) => name === row.name).map(completedShare));
    if (minShare > 1) return rowName(row);
    return `${rowName(row)}, ${tables.length > 1 ? 'at worst ' : ''}${percentText(minShare)} ${isOfCrashes ? 'detected' : 'delivered'}`;
  };
}

function formatFigureName(index: number, place: string, what: string): string {
  return [index + 1, fileName(visibleLine(place)), what].filter(Boolean).join('-');
}

/** Returns the delivery and membership figures for timed runs, with one panel for each of the given tables. */
function createTimedFigures(
  { graphs }: Comparison,
  indices: readonly number[],
  spreads: readonly Spread[],
  { graphName, fileName: tableFile }: Names,
  spell: Spelling,
): Figure[] {
  const place = visibleLine(graphName(indices[0]));
  const tables = indices.map((index) => graphs[index]);
  const withItems = tables
    .map((table) => ({
      ...table,
      rows: table.rows.filter(({ estimates }) => estimates.delivered !== undefined),
    }))
    .filter(({ rows }) => rows.length > 0);
  const itemDrawings = withItems.length > 0 && {
    'Delivery over time': deliveryFigure(withItems, spreads),
    'Time against bytes': bytesFigure(withItems),
  };
  const membershipDrawings = membershipFigures(tables);
  const drawings =
    rankedStatistic(tables[0]).outcome === 'mean_ms'
      ? { ...itemDrawings, ...membershipDrawings }
      : { ...membershipDrawings, ...itemDrawings };
  return captioned(
    tables,
    spell,
    Object.entries(drawings).map(([what, drawing]) => {
      const file = fileName(what.toLowerCase());
      const name =
        indices.length === graphs.length
          ? file
          : formatFigureName(indices[0], tableFile(indices[0]), file);
      return (
        drawing !== null && {
          ...drawing,
          name,
          title: tables.length === 1 ? `${what} on ${place}` : what,
        }
      );
    }),
  );
}

function createSeriesFigures(
  comparison: Comparison,
  index: number,
  measures: readonly ComparedMeasure[],
  names: Names,
  spell: Spelling,
): Figure[] {
  const { series } = comparison;
  const graphSeries = series[index];
  const { rows, graphs } = graphSeries;
  const baseline = baselineIn(rows, comparison, names);
  const measured = selectVaryingMeasures(measures, graphSeries);
  const name = series.length === 1 ? 'over-graphs' : `over-graphs-${index + 1}`;
  const place = visibleLine(names.seriesName(graphSeries));
  const tables = graphs.map((graph) => comparison.graphs[graph]);
  const ranked = rankedStatistic(tables[0]);
  if (!hasSpeedUps(tables[0])) return [];
  const named = { ...names, rowName: withShare(tables, names) };
  return captioned(tables, spell, [
    {
      name,
      title: `Speed-up over ${place}`,
      caption: `${ratioText(tables, baseline)} Large dots: one per graph. Small dot: geometric mean${rows.some(({ interval }) => interval) ? ' with its 95 % confidence interval, which generalizes to other graphs of the same kind' : ''}.`,
      draw: (canvas) => drawOverGraphs(canvas, { ...comparison, baseline }, graphSeries, named),
    },
    measured.length > 0 && {
      name: `${name}-measures`,
      title: `${capitalized(ranked.dimension)} by graph measure${series.length === 1 ? '' : ` on ${place}`}`,
      caption: [
        `Mean ${ranked.dimension} on each graph, with 95 % confidence intervals.`,
        graphs.length >= MIN_GRAPHS_FOR_FIT &&
          'Lines: least-squares fits with 95 % confidence bands.',
        rows.length > MAX_NON_BASELINE_ROWS + 1 &&
          `Of the ${rows.length} ${kindOfRows(comparison).rowNoun}s, the figure shows only ${baseline} and the ${MAX_NON_BASELINE_ROWS} fastest of the rest.`,
      ]
        .filter(Boolean)
        .join(' '),
      draw: (canvas) => drawMeasures(canvas, graphSeries, measured, named, ranked),
    },
  ]);
}

function createGraphFigures(
  comparison: Comparison,
  index: number,
  spreads: readonly Spread[],
  names: Names,
  spell: Spelling,
): Figure[] {
  const { graphName, rowName } = names;
  const graph = comparison.graphs[index];
  const { rows, conditions } = graph;
  const baseline = baselineIn(rows, comparison, names);
  const place = visibleLine(graphName(index));
  const file = (what: string) => formatFigureName(index, names.fileName(index), what);
  const panels = listCurvePanels(graph, spreads);
  const isReach = hasRumors(graph);
  const costs = computeCostPoints(graph, isReach, rowName);
  return captioned([graph], spell, [
    rows.some(({ rounds }) => rounds.some((count) => count !== null)) && {
      name: file('rounds'),
      title: `Rounds on ${place}`,
      caption:
        'Disc area: number of runs with about this round count. Box: quartiles and median. Thin line: minimum to maximum. Dot: mean with its 95 % confidence interval.',
      draw: (canvas) => drawDistribution(canvas, graph, rowName),
    },
    hasSpeedUps(graph) &&
      rows.some(({ contrast }) => contrast !== null) && {
        name: file('speed-up'),
        title: `Speed-up over ${baseline} on ${place}`,
        caption: `${ratioText([graph], baseline)} Lines: simultaneous 95 % confidence intervals. If a line crosses 1, the difference is not significant.`,
        draw: (canvas) => drawSpeedUps(canvas, graph, baseline, withShare([graph], names)),
      },
    panels.length > 0 && {
      name: file('curves'),
      title: `How the value spreads on ${place}`,
      caption: `Solid line: median of the runs. Band: 10th to 90th percentile. After a run has ended, its curve stays at its last value.${panels[0].spread.kind === 'spread' ? ' The axis is logarithmic and cannot show 0, so a range of 0 is drawn as the smallest positive range in the data.' : ''}`,
      draw: (canvas) => drawCurves(canvas, panels, conditions.nodes, rowName),
    },
    costs.length > 1 &&
      !rows.every(({ behavior }) => isPlain(behavior)) && {
        name: file('messages'),
        title: `${isReach ? 'Nodes reached' : 'Rounds'} against messages on ${place}`,
        caption: `Means of the runs. Vertical lines: 95 % confidence intervals. ${isReach ? 'Higher' : 'Lower'} is better, and further left is cheaper.${costs.length < rows.length ? ` ${rows.length - costs.length} of ${rows.length} combinations have no dot, because the mean for one of the two axes is unknown.` : ''}`,
        draw: (canvas) => drawCosts(canvas, costs, isReach),
      },
    rows.some(({ maxLoad }) => maxLoad !== null) && {
      name: file('load'),
      title: `Load of the busiest node on ${place}`,
      caption: `Mean over the runs. Algorithms are ordered ${isReach ? 'by the number of nodes that they reach' : 'from fastest to slowest'}.`,
      draw: (canvas) => drawLoad(canvas, graph, rowName),
    },
  ]);
}

/** A figure for embedding in the web UI. Its colors follow the page's color scheme. */
export interface PageFigure {
  readonly title: string;
  readonly caption: string;
  /** An SVG element for screens. */
  readonly wide: string;
  /** An SVG element for phones. */
  readonly narrow: string;
}

/**
 * Draws the figures for the web UI: the choice, the trend, the progress curves of the runs, time against bytes, and the
 * results by graph measure.
 */
export function pageFigures(
  comparison: Comparison,
  figureData: FigureData,
  spell: Spelling,
): PageFigure[] {
  const figures = partsWithFigures(comparison, figureData, spell).flatMap(
    ({ figures: { answers, overviews, rankings } }) => [
      ...answers,
      ...overviews,
      ...rankings.flat().filter(({ name }) => /-(curves|measures)$/.test(name)),
    ],
  );
  return figures.map((figure) => ({
    title: figure.title,
    caption: figure.caption,
    wide: drawn(figure, false),
    narrow: drawn(figure, true),
  }));
}

function drawn({ draw }: Figure, isNarrow: boolean): string {
  const { document } = parseHTML('<html></html>');
  const text = svgText(draw({ document, palette: VARIABLES, isNarrow }));
  return text.replace(/var\(--(\w+)\)/g, (_, name: keyof FigurePalette) => LIGHT_DARK[name]);
}
