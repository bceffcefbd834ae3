import { parseHTML } from 'linkedom';
import { visibleLine } from '../../base/errors/index.ts';
import { isPlain } from '../compare/combination.ts';
import type { ComparedSeries, Comparison } from '../compare/index.ts';
import { hasRumors } from '../compare/summarize.ts';
import { createNames, type Named } from '../compare/texts/names.ts';
import { type Figure, svgText } from './charts/canvas.ts';
import { costsOf, drawCosts } from './charts/costs.ts';
import { drawCurves, panelsOf } from './charts/curves.ts';
import { drawDistribution } from './charts/distribution.ts';
import { drawLoad } from './charts/load.ts';
import { differing, drawMeasures, FITTED } from './charts/measures.ts';
import { type FigurePalette, LIGHT_DARK, SERIES, VARIABLES } from './charts/palette.ts';
import { drawOverGraphs, drawSpeedUps } from './charts/speed-ups.ts';
import { trendFigure } from './charts/trend.ts';
import type { ComparedMeasure } from './measured.ts';
import type { Spread } from './spread.ts';

/** Data that figures show in addition to the comparison. */
export interface FigureData {
  readonly spreads: readonly Spread[];
  readonly measures: readonly ComparedMeasure[];
}

/** The figures of a comparison, by series of graphs and by graph. */
export interface Figures {
  /** The figures that answer the question. */
  readonly answers: readonly Figure[];
  readonly series: readonly (readonly Figure[])[];
  readonly graphs: readonly (readonly Figure[])[];
}

/** Returns the figures of a comparison. Figures without data are omitted. */
export function figuresOf(compared: Comparison, { spreads, measures }: FigureData): Figures {
  // SVG files must not contain control characters.
  const comparison = { ...compared, baseline: visibleLine(compared.baseline) };
  const { graphs, series, baseline } = comparison;
  const given = createNames(comparison);
  const rowName = (row: Named) => visibleLine(given.rowName(row));
  const names = { ...given, rowName };
  return {
    answers: comparison.trend === undefined ? [] : [trendFigure(comparison.trend)],
    series: series.map((one, index) => {
      const measured = differing(measures, one);
      const name = series.length === 1 ? 'over-graphs' : `over-graphs-${index + 1}`;
      const place = visibleLine(names.seriesName(one));
      return [
        {
          name,
          title: `Speed-up over ${place}`,
          caption: `Large dots: one per graph. Small dot: geometric mean${one.rows.some(({ interval }) => interval) ? ' with its 95 % confidence interval for further graphs' : ''}.`,
          draw: (canvas) => drawOverGraphs(canvas, comparison, one, names),
        },
        ...(measured.length === 0
          ? []
          : [
              {
                name: `${name}-measures`,
                title: `Rounds by graph measure${series.length === 1 ? '' : ` on ${place}`}`,
                caption: measuresCaption(one, baseline),
                draw: (canvas) => drawMeasures(canvas, comparison, one, measured, names),
              } satisfies Figure,
            ]),
      ];
    }),
    graphs: graphs.map((graph, index): Figure[] => {
      const place = visibleLine(names.graphName(index));
      const file = (what: string) => `${fileName(place, index)}-${what}`;
      const panels = panelsOf(graph, spreads);
      const isReach = hasRumors(graph);
      const costs = costsOf(graph, isReach, rowName);
      const figures: (Figure | null)[] = [
        graph.rows.every(({ converged, cutOff }) => converged === 0 && !cutOff)
          ? null
          : {
              name: file('rounds'),
              title: `Rounds on ${place}`,
              caption:
                'Disc area: number of runs with this number of rounds. Box: quartiles and median. Thin line: minimum to maximum. Dot: mean with its 95 % confidence interval.',
              draw: (canvas) => drawDistribution(canvas, graph, rowName),
            },
        graph.rows.every(({ contrast }) => contrast === null)
          ? null
          : {
              name: file('speed-up'),
              title: `Speed-up over ${baseline} on ${place}`,
              caption: `Mean rounds of ${baseline} / mean rounds of the algorithm. Lines: simultaneous 95 % confidence intervals. If a line crosses 1, the difference is not significant.`,
              draw: (canvas) => drawSpeedUps(canvas, graph, baseline, rowName),
            },
        panels.length === 0
          ? null
          : {
              name: file('curves'),
              title: `How the value spreads on ${place}`,
              caption: 'Line: median of the runs. Band: 10th to 90th percentile.',
              draw: (canvas) =>
                drawCurves(canvas, panels, graph.conditions.nodes, baseline, rowName),
            },
        costs.length < 2 || graph.rows.every(({ behavior }) => isPlain(behavior))
          ? null
          : {
              name: file('messages'),
              title: `${isReach ? 'Nodes reached' : 'Rounds'} against messages on ${place}`,
              caption: `Means of the runs. Vertical lines: 95 % confidence intervals. ${isReach ? 'Higher' : 'Lower'} is better, and further left is cheaper.`,
              draw: (canvas) => drawCosts(canvas, costs, isReach),
            },
        graph.rows.every(({ maxLoad }) => maxLoad === null)
          ? null
          : {
              name: file('load'),
              title: `Load of the busiest node on ${place}`,
              caption: `Mean over the runs. Algorithms are ordered ${isReach ? 'by the nodes that they reach' : 'from fastest to slowest'}.`,
              draw: (canvas) => drawLoad(canvas, graph, rowName),
            },
      ];
      return figures.filter((figure) => figure !== null);
    }),
  };
}

function measuresCaption({ rows, graphs }: ComparedSeries, baseline: string): string {
  const isPart = rows.length > SERIES.length + 1;
  return [
    'Mean rounds on each graph with 95 % confidence intervals.',
    graphs.length < FITTED ? '' : 'Lines: least-squares fits with 95 % confidence bands.',
    isPart
      ? `Shown are ${baseline} and the ${SERIES.length} fastest others of ${rows.length} algorithms.`
      : '',
  ]
    .filter(Boolean)
    .join(' ');
}

/** Returns a part of a file name that is unique for each graph. */
function fileName(place: string, index: number): string {
  const text = place.replace(/[^A-Za-z0-9]+/g, '-').replace(/^-|-$/g, '');
  return `${index + 1}-${text.slice(0, 60)}`.replace(/-$/, '');
}

/** A figure that is part of a page. Its colors follow the page's color scheme. */
export interface PageFigure {
  readonly title: string;
  readonly caption: string;
  /** An SVG element for screens. */
  readonly wide: string;
  /** An SVG element for phones. */
  readonly narrow: string;
}

/** Draws the curves of all runs by round, and the rounds by each measure of the graphs. */
export function pageFigures(comparison: Comparison, figureData: FigureData): PageFigure[] {
  const { answers, series, graphs } = figuresOf(comparison, figureData);
  const others = [...series, ...graphs]
    .flat()
    .filter(({ name }) => /-(curves|measures)$/.test(name));
  return [...answers, ...others].map((figure) => ({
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
