import { parseHTML } from 'linkedom';
import { render, type Spelling } from '../../base/errors/index.ts';
import { visibleLine } from '../../base/text/index.ts';
import { MANY_ROWS } from '../answer/arrange.ts';
import { captionText } from '../answer/caption.ts';
import { capitalized, percentText } from '../answer/format.ts';
import { describeLeftOut, listLeftOut, rankingObjections } from '../compare/answers/ranking.ts';
import { isPlain } from '../compare/data/combination.ts';
import { distinguish } from '../compare/data/distinguish/distinguish.ts';
import { settingSentences, settingsLine } from '../compare/data/distinguish/settings.ts';
import { kindOfRows } from '../compare/data/kinds/index.ts';
import { isDetection } from '../compare/data/statistic.ts';
import {
  type ComparedGraph,
  type ComparedRow,
  type Comparison,
  splitByKind,
} from '../compare/index.ts';
import { rankedStatistic } from '../compare/questions/compared-graph.ts';
import {
  createNames,
  type Named,
  type Names,
  samplesInTables,
} from '../compare/questions/names.ts';
import { deliveredShare, hasRumors } from '../compare/questions/summarize.ts';
import type { LiveSummary } from '../live/index.ts';
import { fileName, svgText } from './charts/canvas.ts';
import { choiceFigure, computeCostPoints, drawCosts } from './charts/costs.ts';
import { drawCurves, ENDED_NOTE, listCurvePanels } from './charts/curves.ts';
import { drawDistribution } from './charts/distribution.ts';
import { createFigure, type Figure, type NamedDrawing } from './charts/figure.ts';
import { drawLoad } from './charts/load.ts';
import { meanErrorDrawing } from './charts/mean-error.ts';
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
import { statesDrawing } from './charts/states.ts';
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
export function answerFigures({ graphs, choice, trend }: Comparison, spell: Spelling): Figure[] {
  const toFigure = (drawing: NamedDrawing | null, setting: readonly string[]) =>
    drawing ? [createFigure(drawing, { setup: describeSetup(graphs), setting, notes: [] })] : [];
  return [
    ...(choice ? toFigure(choiceFigure(choice, spell), choice.setting) : []),
    ...(trend ? toFigure(trendFigure(trend, spell), trend.setting) : []),
  ];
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
  // A row that a series leaves out is only in the figures of single graphs.
  const isCovered =
    series.length > 0 &&
    comparison.series.every((graphSeries) => listLeftOut(comparison, graphSeries).length === 0);
  // Interleave the lists: take the first figure of each table, then the second figure of each table, and so on.
  const ranked = (isCovered ? series : [...series, ...graphs])
    .flatMap((figures) => [...figures.entries()])
    .sort(([position], [other]) => position - other)
    .map(([, figure]) => figure);
  const main = [...answers, ...overviews, ...(isRanked ? ranked : [])].slice(0, MAX_MAIN);
  // These are the only figures of what they show, so they do not count toward the limit.
  const courses = graphs[0].filter(
    (figure) => /-(states|mean-error)$/.test(figure.name) && !main.includes(figure),
  );
  const lanes = isTimed
    ? captioned(comparison.graphs, spell, [lanesFigure(comparison.graphs, replayed)])
    : [];
  return {
    answers,
    // A report leads with the first overview, which should stand for all runs.
    overviews: overviews.toSpliced(1, 0, ...lanes),
    rankings: [...series, ...graphs],
    main: [...main, ...courses, ...lanes],
  };
}

/** Returns sentences that describe the runs, graphs and settings of the given tables. */
export function describeSetting(graphs: readonly ComparedGraph[]): string[] {
  return [
    ...settingSentences(distinguish(samplesInTables(graphs))),
    ...createNames({ graphs }).connections,
  ];
}

/** Returns the line that the answer about the given tables has for its graphs, settings, runs and seed. */
function describeSetup(graphs: readonly ComparedGraph[]): string {
  const runs = graphs.flatMap(({ rows }) => rows.map((row) => row.runs));
  return settingsLine(distinguish(samplesInTables(graphs)), runs);
}

/** Completes drawings with facts about the given tables: their settings, and warnings about their ranking. */
function captioned(
  graphs: readonly ComparedGraph[],
  spell: Spelling,
  drawings: readonly (NamedDrawing | false)[],
): Figure[] {
  const runs = {
    setup: describeSetup(graphs),
    setting: describeSetting(graphs),
    notes: rankingObjections({ graphs }).map(({ text }) => render(text, spell)),
  };
  return drawings.flatMap((drawing) => (drawing ? createFigure(drawing, runs) : []));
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

/** Returns a note that defines the speed-ups of the given tables. */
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
  const noun = kindOfRows(comparison).rowNoun;
  const total = rows.length + listLeftOut(comparison, graphSeries).length;
  const leftOut = describeLeftOut(comparison, graphSeries, names);
  const hasIntervals = rows.some(({ interval }) => interval);
  const hasBars = rows.some(({ means }) => means.some(({ interval }) => interval));
  const lines = Math.min(rows.length, MAX_NON_BASELINE_ROWS + 1);
  return captioned(tables, spell, [
    {
      name,
      title: `Speed-up over ${baseline} on ${place}`,
      legend: `Each large dot is one graph, and the small dot is their geometric mean${hasIntervals ? ' with its 95 % confidence interval' : ''}.`,
      notes: [
        ratioText(tables, baseline),
        hasIntervals && 'The intervals generalize to other graphs of the same kind.',
        leftOut,
      ],
      coverage: { shown: rows.length, total, noun },
      draw: (canvas) => drawOverGraphs(canvas, { ...comparison, baseline }, graphSeries, named),
    },
    measured.length > 0 && {
      name: `${name}-measures`,
      title: `${capitalized(ranked.dimension)} by graph measure${series.length === 1 ? '' : ` on ${place}`}`,
      legend: `Each point is the mean on one graph${hasBars ? ', with its 95 % confidence interval' : ''}.`,
      notes: [
        graphs.length >= MIN_GRAPHS_FOR_FIT &&
          'Lines are least-squares fits with 95 % confidence bands.',
        lines < rows.length &&
          `The figure shows only ${baseline} and the ${MAX_NON_BASELINE_ROWS} fastest of the rest.`,
        leftOut,
      ],
      coverage: { shown: lines, total, noun },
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
  const noun = kindOfRows(comparison).rowNoun;
  const hasSpeedUpIntervals = rows.some(({ contrast }) => contrast?.interval);
  const scope = `The intervals generalize to ${conditions.furtherRuns}.`;
  const hasIntervals = rows.some(({ interval }) => interval);
  const hasCostIntervals = costs.some(({ spot }) => !Number.isNaN(spot.low));
  const states = statesDrawing(graph, spreads, rowName);
  const meanError = meanErrorDrawing(graph, spreads, rowName);
  return captioned([graph], spell, [
    states !== null && {
      ...states,
      name: file('states'),
      title: `Susceptible, active and stopped nodes on ${place}`,
    },
    rows.some(({ rounds }) => rounds.some((count) => count !== null)) && {
      name: file('rounds'),
      title: `Rounds on ${place}`,
      legend: `Discs show the runs, boxes their quartiles and median, and dots their mean${hasIntervals ? ' with its 95 % confidence interval' : ''}.`,
      notes: [
        'The area of a disc is the number of runs with about that many rounds.',
        'A thin line spans the minimum to the maximum.',
        hasIntervals && scope,
      ],
      draw: (canvas) => drawDistribution(canvas, graph, rowName),
    },
    hasSpeedUps(graph) &&
      rows.some(({ contrast }) => contrast !== null) && {
        name: file('speed-up'),
        title: `Speed-up over ${baseline} on ${place}`,
        legend: `Dots are ratios of means${hasSpeedUpIntervals ? ', and lines are simultaneous 95 % confidence intervals' : ''}.`,
        notes: [
          ratioText([graph], baseline),
          hasSpeedUpIntervals && 'If a line crosses 1, the difference is not significant.',
          hasSpeedUpIntervals && scope,
        ],
        draw: (canvas) => drawSpeedUps(canvas, graph, baseline, withShare([graph], names)),
      },
    panels.some(({ spread }) => !spread.states) && {
      name: file('curves'),
      title: `How the value spreads on ${place}`,
      legend: 'Solid lines are the median of the runs, and bands their 10th to 90th percentile.',
      notes: [
        ENDED_NOTE,
        panels[0].spread.kind === 'spread' &&
          'The axis is logarithmic and cannot show 0, so a range of 0 is drawn as the smallest positive range in the data.',
        panels.length < rows.length && 'Runs without stored curves have no panel.',
      ],
      coverage: { shown: panels.length, total: rows.length, noun },
      draw: (canvas) => drawCurves(canvas, panels, conditions.nodes, rowName),
    },
    costs.length > 1 &&
      !rows.every(({ behavior }) => isPlain(behavior)) && {
        name: file('messages'),
        title: `${isReach ? 'Nodes reached' : 'Rounds'} against messages on ${place}`,
        legend: `Dots are means of the runs${hasCostIntervals ? ', and vertical lines are 95 % confidence intervals' : ''}.`,
        notes: [
          `${isReach ? 'Higher' : 'Lower'} is better, and further left is cheaper.`,
          costs.length < rows.length &&
            'A combination has no dot if its mean for one of the two axes is unknown.',
          hasCostIntervals && scope,
        ],
        coverage: { shown: costs.length, total: rows.length, noun },
        draw: (canvas) => drawCosts(canvas, costs, isReach),
      },
    rows.some(({ maxLoad }) => maxLoad !== null) && {
      name: file('load'),
      title: `Load of the busiest node on ${place}`,
      legend: `Dots are means of the runs, with rows ordered ${isReach ? 'by the number of nodes that they reach' : 'from fastest to slowest'}.`,
      draw: (canvas) => drawLoad(canvas, graph, rowName),
    },
    meanError !== null && {
      ...meanError,
      name: file('mean-error'),
      title: `Error of the mean on ${place}`,
    },
  ]);
}

/** A figure for embedding in the web UI. Its colors follow the page's color scheme. */
export interface PageFigure {
  readonly title: string;
  /** The caption with all notes and settings, which the web UI shows on request. */
  readonly caption: string;
  /** An SVG element for screens. */
  readonly wide: string;
  /** An SVG element for phones. */
  readonly narrow: string;
}

/**
 * Draws the figures for the web UI: the choice, the trend, the progress curves of the runs, time against bytes, and the
 * results by graph measure. The browser draws short rankings itself, so only a long one adds its first figure.
 */
export function pageFigures(
  comparison: Comparison,
  figureData: FigureData,
  spell: Spelling,
): PageFigure[] {
  const figures = partsWithFigures(comparison, figureData, spell).flatMap(
    ({ comparison: { graphs, isRanked }, figures: { answers, overviews, rankings } }) => {
      const isLong = isRanked && graphs.some(({ rows }) => rows.length > MANY_ROWS);
      return [
        ...answers,
        ...overviews,
        ...rankings
          .flat()
          .filter(
            ({ name }, index) =>
              (isLong && index === 0) || /-(curves|states|mean-error|measures)$/.test(name),
          ),
      ];
    },
  );
  return figures.map((figure) => ({
    title: figure.title,
    caption: [captionText(figure), ...figure.notes, ...figure.setting].join(' '),
    wide: drawn(figure, false),
    narrow: drawn(figure, true),
  }));
}

function drawn({ draw }: Figure, isNarrow: boolean): string {
  const { document } = parseHTML('<html></html>');
  const text = svgText(draw({ document, palette: VARIABLES, isNarrow }));
  return text.replace(/var\(--(\w+)\)/g, (_, name: keyof FigurePalette) => LIGHT_DARK[name]);
}
