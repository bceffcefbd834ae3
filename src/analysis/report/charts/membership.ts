/**
 * Figures for membership protocols. Each question, such as how long it takes to notice a crash, is drawn as a dot plot
 * with one row per parameter combination.
 */

import { hasEndingFault, isSteady } from '../../../simulator/evidence/faults.ts';
import {
  OUTCOME,
  type OutcomeName,
  preferredOutcome,
  TIMED_OUTCOME_LIST,
} from '../../../simulator/record/outcomes.ts';
import { percentText } from '../../answer/format.ts';
import { differsFromFalseDeaths } from '../../compare/answers/columns.ts';
import { rowsIn } from '../../compare/answers/ranking.ts';
import { UNSTEADY_RATE_CAVEAT } from '../../compare/data/kinds/workloads.ts';
import { isMeaningful, outcomeCaveats } from '../../compare/data/protocol-descriptions.ts';
import { defaultStatistic, isDetection } from '../../compare/data/statistic.ts';
import type { ComparedGraph, ComparedRow } from '../../compare/index.ts';
import { estimateIn, knownMean } from '../../compare/questions/summarize.ts';
import { logSentences, outcomeAxis, withUnit } from './axes.ts';
import type { Canvas } from './canvas.ts';
import type { Drawing } from './figure.ts';
import { drawGrid, type GridPanel, labels } from './grid.ts';
import {
  boundSentence,
  createLineStyle,
  DODGE,
  HIDDEN_BAR_NOTE,
  lineMarks,
  numbersIn,
  type Spot,
  toSpot,
} from './lines.ts';
import { pointLabels } from './point-labels.ts';
import { computePanelLayout } from './timed.ts';

interface Question {
  /**
   * The outcomes that answer the question, all in the same unit. An outcome is drawn only if at least one result table
   * lists it among its main outcomes.
   */
  readonly outcomes: readonly OutcomeName[];
  /** Additional outcomes that are drawn wherever rows have them. */
  readonly details?: readonly OutcomeName[];
  readonly label: string;
  /**
   * Checks whether the question applies to a row. The outcome's name is not enough, because another protocol can have a
   * counter with the same name.
   */
  appliesTo(row: ComparedRow): boolean;
  /** Returns a note to print in the row. It says which data the row's dots exclude, or why the row has no dots. */
  note?(row: ComparedRow): string;
  /** Explains the notes in the rows. */
  readonly notesMeaning?: string;
}

const hasAlarms = (row: ComparedRow) => estimateIn(row, 'false_deaths') !== undefined;

const hasLeaves = ({ timedKind }: ComparedRow) => timedKind?.hasLeaves === true;

const QUESTIONS: Readonly<Record<string, Question>> = {
  'Time to notice a crash': {
    outcomes: TIMED_OUTCOME_LIST.filter((outcome) => isDetection(defaultStatistic(outcome))).map(
      ({ name }) => name,
    ),
    label: 'mean time since the crash',
    appliesTo: (row) => detectedShare(row) !== null,
    note: (row) => (detectedShare(row) === 1 ? '' : `${percentText(detectedShare(row)!)} detected`),
    notesMeaning:
      'A crash counts as detected once all nodes know of it. If some crashes were not detected, the row shows the detected share and has hollow dots. Each dot stands for one stage of detection, and averages only the crashes that reached that stage.',
  },
  'Time to learn of a leave': {
    outcomes: ['all_left_ms'],
    label: 'mean time since the node began to leave',
    appliesTo: hasLeaves,
    note(row) {
      const known = knownMean(row, 'leaves_known').value ?? 1;
      return known === 1 ? '' : `${percentText(known)} known to all`;
    },
    notesMeaning: 'A hollow dot is the mean of only those leaves that became known to all nodes.',
  },
  'Leaves taken for a failure': {
    outcomes: ['mistaken_leaves'],
    label: 'share of the leaves',
    appliesTo: hasLeaves,
  },
  'Time until views agree': {
    outcomes: ['agreed_ms'],
    label: 'mean time since the last fault ended',
    appliesTo: hasEndingFault,
    note(row) {
      const { runs } = knownMean(row, 'agreed_ms');
      return runs === row.runs ? '' : `agreed in ${runs} of ${row.runs} runs`;
    },
    notesMeaning:
      'A hollow dot is the mean of only those runs in which views had agreed by the end.',
  },
  'False alarms': {
    outcomes: ['healthy_deaths', 'false_deaths', 'false_suspicions'],
    label: 'events',
    appliesTo: hasAlarms,
  },
  'The overlay at the end': {
    outcomes: ['largest_part'],
    appliesTo: (row) => estimateIn(row, 'largest_part') !== undefined,
    label: 'share of the nodes in the largest connected component',
  },
  Traffic: {
    outcomes: ['bytes_per_s'],
    details: ['cross_region_bytes_per_s'],
    label: 'sent by a node',
    appliesTo: () => true,
  },
};

/** Returns the mean share of crashes that all nodes detected, or null if there were no crashes. */
export function detectedShare(row: Parameters<typeof knownMean>[0]): number | null {
  return knownMean(row, 'detected').value;
}

/**
 * Returns the figures for tables with membership protocols, keyed by title. The first figure is the one that shows the
 * outcome by which the rows are ranked.
 */
export function membershipFigures(
  tables: readonly ComparedGraph[],
): Record<string, Drawing | null> {
  const mains = tables.flatMap(({ main }) => main ?? []);
  if (mains.length === 0) return {};
  const isRanked = ({ outcomes }: Question) => Number(outcomes.includes(mains[0].ranked));
  const rows = tables.flatMap(rowsIn);
  const listShown = (outcomes: readonly OutcomeName[]) =>
    outcomes.flatMap((name) => {
      const preferred = preferredOutcome(
        name === 'healthy_deaths' ? rows.filter(hasAlarms) : rows,
        name,
      );
      const isShown =
        name === 'healthy_deaths'
          ? differsFromFalseDeaths(rows, preferred)
          : mains.some(({ shown }) => shown.includes(name));
      return isShown ? preferred : [];
    });
  return Object.fromEntries(
    Object.entries(QUESTIONS)
      .sort(([, a], [, b]) => isRanked(b) - isRanked(a))
      .map(([title, question]) => [
        title,
        dotsFigure(tables, { ...question, outcomes: listShown(question.outcomes) }),
      ]),
  );
}

/**
 * Returns the panels of a question's figure. Each panel has only the rows to which the question applies, and empty
 * panels are dropped. If all tables have just one row, with the same name, they are merged into one panel.
 */
function buildPanels(tables: readonly ComparedGraph[], { appliesTo }: Question) {
  const { panels, names, nameOf } = computePanelLayout(tables);
  const all = panels.map(({ title, rows }) => ({
    title,
    rows: rows
      .filter(appliesTo)
      .map((row) => ({ row, name: nameOf(row) }))
      .sort((a, b) => names.indexOf(a.name) - names.indexOf(b.name)),
  }));
  if (names.length > 1 || panels.length === 1) return all.filter(({ rows }) => rows.length > 0);
  const rows = all.flatMap(({ title, rows }) => rows.map(({ row }) => ({ row, name: title })));
  return rows.length === 0 ? [] : [{ title: '', rows }];
}

function toDot(row: ComparedRow, name: OutcomeName): Spot {
  if (!isMeaningful(row, name)) return toSpot(null, { value: null, interval: null });
  const { value, interval } = knownMean(row, name);
  return toSpot(null, { value, interval, events: row.estimates[name]?.events });
}

/**
 * Returns the dot plot for a question. Returns null if the plot would add nothing to the written answer, for example
 * because it has fewer than two dots.
 */
function dotsFigure(tables: readonly ComparedGraph[], question: Question): Drawing | null {
  if (question.outcomes.length === 0) return null;
  const panels = buildPanels(tables, question);
  const rows = panels.flatMap((panel) => panel.rows.map(({ row }) => row));
  const listDots = (name: OutcomeName) =>
    rows.map((row) => toDot(row, name)).filter(({ y }) => !Number.isNaN(y));
  const outcomes = [...question.outcomes, ...(question.details ?? [])].filter(
    (name) => listDots(name).length > 0,
  );
  const dots = outcomes.flatMap(listDots);
  const outcome = OUTCOME[question.outcomes[0]];
  if (dots.length < 2 || dots.every(({ y }) => y === outcome.max)) return null;
  const x = withUnit(outcomeAxis(numbersIn(dots), outcome), question.label, outcome);
  const formatNote = (row: ComparedRow) => question.note?.(row) ?? '';

  function draw(canvas: Canvas): SVGSVGElement {
    const { palette, isNarrow } = canvas;
    const dotStyle = (at: number) => ({ ...createLineStyle(palette, at), dash: undefined });
    const drawn = panels.map(
      ({ title, rows: panelRows }): GridPanel => ({
        title,
        rows: panelRows.map(({ name }) => name),
        x: x.axis,
        xLabel: x.label,
        marks(toX, toY, frame) {
          const placed = panelRows.map(({ row }, place) => {
            const spots = outcomes.flatMap((name, at) => {
              const { y, low, high, isBound } = toDot(row, name);
              if (Number.isNaN(y)) return [];
              const height = toY(place) + (at - (outcomes.length - 1) / 2) * DODGE;
              const style = { ...dotStyle(at), isHollow: formatNote(row) !== '' };
              return { x: toX(y), y: height, low: toX(low), high: toX(high), isBound, style };
            });
            return { spots, y: toY(place), text: formatNote(row) };
          });
          const points = placed.flatMap(({ spots, text }) =>
            spots.map((spot) => ({
              ...spot,
              across: [spot.low, spot.high] as const,
              text: spot === spots.at(-1) ? text : '',
            })),
          );
          const gaps = placed.flatMap(({ spots, y, text }) =>
            spots.length === 0 ? { x: frame.x1 + 8, y, text } : [],
          );
          return [
            ...lineMarks(
              points.map((spot) => ({ style: spot.style, spots: [spot] })),
              palette,
              true,
            ),
            labels('gaps', gaps, { fill: palette.ink, fontSize: 10, textAnchor: 'start' }),
            ...pointLabels(points, frame, palette).marks,
          ];
        },
      }),
    );
    const key = outcomes.map((name, at) => ({ name: OUTCOME[name].heading, style: dotStyle(at) }));
    return drawGrid(canvas, {
      panels: drawn,
      columns: isNarrow ? 1 : Math.min(2, drawn.length),
      y: 16 + outcomes.length * DODGE,
      key: key.length > 1 || outcome.subject === 'detection' ? key : [],
    });
  }

  const isRate = OUTCOME[outcomes[0]].summary?.kind === 'rate';
  const hasBars = dots.some(({ low }) => !Number.isNaN(low));
  const notes = [
    hasBars && HIDDEN_BAR_NOTE,
    boundSentence(dots),
    isRate && !rows.every(isSteady) && UNSTEADY_RATE_CAVEAT,
    rows.some(formatNote) && question.notesMeaning,
    ...outcomes.map((name) => `“${OUTCOME[name].heading}”: ${OUTCOME[name].definition}.`),
    outcome.dimension === 'byte rate' && 'Bytes exclude transport headers.',
    ...outcomeCaveats(rows, outcomes),
    ...logSentences({ [question.label]: x.axis }),
  ];
  const legend = `Dots are ${isRate ? 'the events of all runs divided by their node-hours' : 'means of the runs'}${hasBars ? ', and bars are 95 % confidence intervals' : ''}.`;
  return { legend, notes, draw };
}
