/** Figures that plot an outcome against its cost, for a choice and for a ranking. */
import { render, type Spelling } from '../../../base/errors/index.ts';
import { visibleLine } from '../../../base/text/index.ts';
import { capitalized } from '../../answer/format.ts';
import { choiceCaption } from '../../compare/answers/choice.ts';
import type { Estimate } from '../../compare/data/estimate.ts';
import type { Statistic } from '../../compare/data/statistic.ts';
import type { ComparedGraph, ComparedRow } from '../../compare/index.ts';
import type { Choice, ChoiceCandidate } from '../../compare/questions/choice/choice.ts';
import { computeResidue } from '../../compare/questions/summarize.ts';
import { type Axis, logSentences, outcomeAxis, valueAxis, withUnit } from './axes.ts';
import { type Canvas, fileName } from './canvas.ts';
import type { NamedDrawing } from './figure.ts';
import { assignCells, createLegendEntries, drawGrid, type GridPanel } from './grid.ts';
import {
  assignLineStyles,
  boundSentence,
  type DrawnLine,
  inPixels,
  lineMarks,
  numbersIn,
  RING,
  type Spot,
  toSpot,
} from './lines.ts';
import { caveatText, pointLabels, shareSentence } from './point-labels.ts';
import { isOftenLacking } from './trend.ts';

/** Returns the drawing of a choice. */
export function choiceFigure(choice: Choice, spell: Spelling): NamedDrawing {
  const { cost, outcome, cases, ofCases, requirements } = choice;
  const all = cases.flatMap(({ candidates }) => candidates);
  const [x, y] = (['cost', 'outcome'] as const).map((what) =>
    outcomeAxis(
      [
        ...numbersIn(all.map((candidate) => toSpot(null, candidate[what]))),
        ...listLimits(choice, choice[what]),
      ],
      choice[what],
    ),
  );
  const known = all.filter(isKnown);
  const hasBars = known.some((candidate) => candidate.cost.interval ?? candidate.outcome.interval);
  const [drawn, others] = [true, false].map((isDrawn) => requirementsText(choice, isDrawn));
  const notes = [
    cases.length > 1 && `Panels: ${ofCases.map(({ label }) => label).join(' and ')}.`,
    `Frontier: the ${all.some(({ objection, cost }) => objection ?? cost.isLowerBound) ? 'comparable ' : ''}combinations that are Pareto-optimal in the two plotted estimates.`,
    drawn && `Dashed: the limit of ${drawn}.`,
    others && `${drawn ? 'Also required' : 'Required'}, but not drawn: ${others}.`,
    all.some(({ isChosen }) => isChosen) &&
      `Chosen: the cheapest combination${requirements.length > 0 ? ' that is shown to meet all requirements' : ''}.`,
    !all.every(isKnown) &&
      'A combination has no dot if its runs lack one of the two outcomes or ended before that outcome could be measured.',
    boundSentence(
      known.flatMap((candidate) =>
        [candidate.cost, candidate.outcome].map((estimate) => toSpot(null, estimate)),
      ),
    ),
    shareSentence(all.map(labeledEstimate)),
    ...logSentences({ [cost.label]: x, [outcome.label]: y }),
    ...choiceCaption(choice).map((text) => render(text, spell)),
  ];
  return {
    name: fileName(`${outcome.name} against ${cost.name}`),
    title: `${capitalized(outcome.label)} against ${cost.label}`,
    legend: `Each dot is a combination${hasBars ? ', and bars are 95 % confidence intervals' : ''}.`,
    notes,
    coverage: { shown: known.length, total: all.length, noun: 'point' },
    draw: (canvas) => drawChoice(canvas, choice, x, y),
  };
}

function isKnown({ cost, outcome }: ChoiceCandidate): boolean {
  return cost.value !== null && outcome.value !== null;
}

/** Returns the axis value at which an estimate is drawn. */
function plottedValue(estimate: Estimate): number {
  return toSpot(null, estimate).y;
}

/**
 * Returns the estimate that supplies the label of a candidate's dot. The label shows the share that was delivered or
 * detected.
 */
function labeledEstimate({ cost, outcome }: ChoiceCandidate): Estimate {
  return outcome.detected === undefined ? cost : outcome;
}

function listLimits({ requirements }: Choice, { name }: Statistic): number[] {
  return requirements.flatMap(({ statistic, limit }) => (statistic.name === name ? limit : []));
}

/**
 * Lists requirements as text. If `isDrawn` is true, lists the requirements on the two plotted statistics. Otherwise,
 * lists all other requirements.
 */
function requirementsText({ requirements, cost, outcome }: Choice, isDrawn: boolean): string {
  return requirements
    .filter(({ statistic }) => [cost.name, outcome.name].includes(statistic.name) === isDrawn)
    .map(({ text }) => text)
    .join(' and ');
}

function drawChoice(canvas: Canvas, choice: Choice, x: Axis, y: Axis): SVGSVGElement {
  const { cost, outcome, cases, ofCases, ofCandidates } = choice;
  const { palette, isNarrow } = canvas;
  const all = cases.flatMap(({ candidates }) => candidates);
  const styles = assignLineStyles(palette, all, ofCandidates, false);
  const xAxis = withUnit(x, cost.label, cost);
  const frontier = { color: palette.quiet, dash: 'none', width: 0.8 };
  const limit = { color: palette.ink, dash: '5,3', width: 1 };
  const { columns, cells } = assignCells(cases, ofCases, isNarrow ? 2 : 3);
  const panels = cases.map(({ title, candidates }, index): GridPanel => {
    const known = candidates.filter(isKnown);
    const best = known.filter(({ isOnFrontier }) => isOnFrontier);
    const chosen = candidates.find(({ isChosen }) => isChosen);
    const bare = (at: number | null, value: number | null) => toSpot(at, { value, interval: null });
    // Draw the Pareto frontier as steps. A diagonal line would suggest that combinations exist between two neighboring
    // points.
    const steps = best.flatMap((candidate, at) =>
      [best[at - 1] ?? candidate, candidate].map((level) =>
        bare(plottedValue(candidate.cost), plottedValue(level.outcome)),
      ),
    );
    const lines: DrawnLine[] = [
      { style: frontier, spots: steps },
      ...listLimits(choice, outcome).map((at) => ({
        style: limit,
        spots: x.ends.map((end) => bare(end, at)),
      })),
      ...listLimits(choice, cost).map((at) => ({
        style: limit,
        spots: y.ends.map((end) => bare(at, end)),
      })),
      ...known.map((candidate) => ({
        style: styles.get(candidate.name)!,
        spots: [toSpot(plottedValue(candidate.cost), candidate.outcome)],
      })),
      ...known
        .filter((candidate) => candidate === chosen)
        .map((candidate) => ({
          style: { color: palette.ink, ...RING },
          spots: [bare(plottedValue(candidate.cost), plottedValue(candidate.outcome))],
        })),
    ];
    const isEmpty = known.length === 0 && [cost, outcome].some(isOftenLacking);
    const verdict = chosen ? chosen.name && `chosen: ${chosen.name}` : 'none chosen';
    return {
      title: [title, verdict, isEmpty ? 'none has both values' : '']
        .filter(Boolean)
        .map(visibleLine)
        .join('\n'),
      cell: cells[index],
      x: xAxis.axis,
      xLabel: xAxis.label,
      marks: (toX, toY, frame) => [
        ...lineMarks(
          known.map((candidate) => {
            const { y: at, low, high, isBound } = toSpot(null, candidate.cost);
            const spot = {
              x: toX(at),
              y: toY(plottedValue(candidate.outcome)),
              low: toX(low),
              high: toX(high),
              isBound,
            };
            return { style: { color: styles.get(candidate.name)!.color }, spots: [spot] };
          }),
          palette,
          true,
        ),
        ...lineMarks(inPixels(lines, toX, toY), palette),
        ...pointLabels(
          known.map((candidate) => ({
            x: toX(plottedValue(candidate.cost)),
            y: toY(plottedValue(candidate.outcome)),
            text: caveatText({ ...labeledEstimate(candidate), objection: candidate.objection }),
          })),
          frame,
          palette,
        ).marks,
      ],
    };
  });
  const limits = requirementsText(choice, true);
  const key = [
    ...createLegendEntries(styles),
    { name: 'frontier', style: frontier },
    ...(limits === '' ? [] : [{ name: limits, style: limit }]),
    ...(all.some(({ isChosen }) => isChosen)
      ? [{ name: 'chosen', style: { color: palette.ink, ...RING } }]
      : []),
  ];
  return drawGrid(canvas, { panels, columns, y: withUnit(y, outcome.label, outcome), key });
}

/** A ranking row as a point: x is its messages per node, and y is its rounds or the share of nodes that it reaches. */
interface Cost {
  readonly name: string;
  readonly spot: Spot;
}

/**
 * Returns the points of a table, cheapest first. The y value is the percentage of nodes reached if `isReach`, and
 * otherwise the rounds.
 */
export function computeCostPoints(
  { rows, conditions: { nodes } }: ComparedGraph,
  isReach: boolean,
  rowName: (row: ComparedRow) => string,
): Cost[] {
  return rows
    .map((row) => {
      const { messages, meanRounds: value, interval } = row;
      const cost = messages === null || nodes === null ? null : messages / nodes;
      return {
        name: rowName(row),
        spot: toSpot(cost, isReach ? computeReachedPercent(row) : { value, interval }),
      };
    })
    .filter(({ spot }) => !Number.isNaN(spot.x + spot.y))
    .sort((a, b) => a.spot.x - b.spot.x);
}

function computeReachedPercent(row: ComparedRow) {
  const residue = computeResidue(row);
  const missed = row.rumor?.interval ?? null;
  const reached = (share: number) => 100 * (1 - share);
  return {
    value: residue === null ? null : reached(residue),
    interval: missed && { low: reached(missed.high), high: reached(missed.low) },
  };
}

/** Draws rounds, or nodes reached, against messages. */
export function drawCosts(canvas: Canvas, costs: readonly Cost[], isReach: boolean): SVGSVGElement {
  const { palette } = canvas;
  const styles = assignLineStyles(
    palette,
    costs.map(({ name }) => ({ name, levels: {} })),
    [],
    false,
  );
  const lines = costs.map(({ name, spot }) => ({ style: styles.get(name)!, spots: [spot] }));
  const spots = costs.map(({ spot }) => spot);
  const panel: GridPanel = {
    title: '',
    x: valueAxis([0, ...spots.map(({ x }) => x)]),
    xLabel: 'messages per node',
    marks: (toX, toY) => lineMarks(inPixels(lines, toX, toY), palette),
  };
  const axis = valueAxis([0, ...numbersIn(spots)]);
  const y = { axis, label: isReach ? 'nodes reached (%)' : 'mean rounds' };
  return drawGrid(canvas, { panels: [panel], columns: 1, y, key: createLegendEntries(styles) });
}
