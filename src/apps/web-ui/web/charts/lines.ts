import { shortenName } from '../../../../base/text/index.ts';
import type { RoundFigures } from '../../replay/history-decoder.ts';
import { formatNumber, powersOfTen, ticks } from './axis.ts';
import { csv } from './download.ts';
import { type ChartPalette, label, line, type Picture, round, type SvgShape } from './svg.ts';

/** A line with one value per round. */
export interface Line {
  readonly label: string;
  /** The values, indexed by round from 0. Null means that the value is unknown. */
  readonly values: ArrayLike<number | null>;
  /** A CSS color, such as "var(--series-1)". */
  readonly color: string;
  /** Whether the line is dashed, to distinguish it from another line of the same color. */
  readonly dashed?: boolean;
}

/** What the horizontal axis of a chart counts. */
export interface Steps {
  /** The name of one step, such as "round". */
  readonly name: string;
  /** The number of the step at which the lines begin. */
  readonly first: number;
}

/** The default steps. */
export const ROUNDS: Steps = { name: 'round', first: 0 };

interface LinesPicture {
  readonly steps?: Steps;
  readonly title: string;
  readonly lines: readonly Line[];
  readonly logarithmic: boolean;
  readonly palette: ChartPalette;
  readonly width?: number;
}

/** Returns the last round of the longest line. */
export function lastRound(lines: readonly Line[]): number {
  return Math.max(0, ...lines.map(({ values }) => values.length - 1));
}

/** Formats the value of a line at a round. Returns an empty string if the value is unknown. */
export function valueAt({ values }: Line, round: number): string {
  const value = values[round];
  return value === undefined || value === null ? '' : formatNumber(value);
}

/** The number of rounds by which the Page Up and Page Down keys move the selection. */
const PAGE = 10;

/** Returns the round that a key press selects on a slider, or null if the key has no effect. */
export function roundAfterKey(key: string, round: number, last: number): number | null {
  const steps: Readonly<Record<string, number>> = {
    ArrowRight: 1,
    ArrowUp: 1,
    ArrowLeft: -1,
    ArrowDown: -1,
    PageUp: PAGE,
    PageDown: -PAGE,
    Home: Number.NEGATIVE_INFINITY,
    End: Number.POSITIVE_INFINITY,
  };
  const step = Object.hasOwn(steps, key) ? steps[key] : null;
  return step === null ? null : Math.min(last, Math.max(0, round + step));
}

/** Returns the rows of the lines' data table. The first row has the column names. */
export function linesTable(lines: readonly Line[], steps = ROUNDS): string[][] {
  const rounds = Array.from({ length: lastRound(lines) + 1 }, (_, round) => [
    `${steps.first + round}`,
    ...lines.map((line) => valueAt(line, round)),
  ]);
  return [[steps.name, ...lines.map(({ label }) => shorten(label))], ...rounds];
}

/** Returns the lines as CSV: one record per round, one column per line. */
export function linesCsv(lines: readonly Line[], steps = ROUNDS): string {
  const rounds = Array.from({ length: lastRound(lines) + 1 }, (_, round) => [
    steps.first + round,
    ...lines.map(({ values }) => values[round] ?? null),
  ]);
  return csv([[steps.name, ...lines.map(({ label }) => label)], ...rounds]);
}

const LEFT = 64;
const TOP = 40;
const RIGHT = 20;
const PLOT_HEIGHT = 320;
const LEGEND_LINE = 20;

/** Draws lines with axes and a legend, for an exported file. */
export function linesPicture({
  title,
  lines,
  logarithmic,
  palette,
  width = 800,
  steps = ROUNDS,
}: LinesPicture): Picture {
  const last = Math.max(1, lastRound(lines));
  const bottom = TOP + PLOT_HEIGHT;
  const right = width - RIGHT;
  const x = (at: number) => LEFT + (at / last) * (right - LEFT);
  const { y, marks } = computeYScale(lines, logarithmic);
  const legend = bottom + 60;
  const shapes: SvgShape[] = [
    label(title, [LEFT, 24], palette.text, { size: 15 }),
    ...marks.flatMap((mark) => [
      line([LEFT, y(mark)], [right, y(mark)], palette.line),
      label(formatNumber(mark), [LEFT - 8, y(mark) + 4], palette.quiet, { anchor: 'end' }),
    ]),
    line([LEFT, bottom], [right, bottom], palette.quiet),
    ...ticks(0, last, 10, 1).flatMap((mark) => [
      line([x(mark), bottom], [x(mark), bottom + 5], palette.quiet),
      label(`${steps.first + mark}`, [x(mark), bottom + 18], palette.quiet, { anchor: 'middle' }),
    ]),
    label(steps.name, [(LEFT + right) / 2, bottom + 36], palette.text, { anchor: 'middle' }),
    ...lines.flatMap((shown, index): SvgShape[] => {
      const at = legend + index * LEGEND_LINE;
      const stroke = { fill: 'none', stroke: shown.color, 'stroke-width': 2, ...dashes(shown) };
      return [
        { tag: 'path', attributes: { d: path(shown.values, x, y), ...stroke } },
        { tag: 'path', attributes: { d: `M${LEFT} ${at - 4}h28`, ...stroke } },
        label(shorten(shown.label), [LEFT + 36, at], palette.text),
      ];
    }),
  ];
  return { width, height: legend + lines.length * LEGEND_LINE, title, shapes };
}

/** Lengths of dashes and gaps, in pixels. */
export const DASHES = [6, 4];

function dashes({ dashed = false }: Line): Record<string, string> {
  return dashed ? { 'stroke-dasharray': DASHES.join(' ') } : {};
}

/** Returns the vertical scale and its tick marks. */
function computeYScale(lines: readonly Line[], logarithmic: boolean) {
  let low = Number.POSITIVE_INFINITY;
  let high = Number.NEGATIVE_INFINITY;
  for (const { values } of lines) {
    for (let round = 0; round < values.length; round++) {
      const value = values[round];
      if (value === null || !Number.isFinite(value) || (logarithmic && value <= 0)) continue;
      low = Math.min(low, value);
      high = Math.max(high, value);
    }
  }
  if (low > high) [low, high] = logarithmic ? [1, 10] : [0, 1];
  if (logarithmic) {
    [low, high] = [10 ** Math.floor(Math.log10(low)), 10 ** Math.ceil(Math.log10(high))];
    if (low === high) high *= 10;
  } else {
    low = Math.min(0, low);
    if (low === high) high = low + 1;
  }
  const share = (value: number) =>
    logarithmic ? Math.log(value / low) / Math.log(high / low) : (value - low) / (high - low);
  return {
    // A logarithmic scale cannot show zero or negative values.
    y: (value: number) =>
      logarithmic && value <= 0 ? Number.NaN : TOP + (1 - share(value)) * PLOT_HEIGHT,
    marks: logarithmic ? powersOfTen(low, high) : ticks(low, high),
  };
}

function path(
  values: ArrayLike<number | null>,
  x: (round: number) => number,
  y: (value: number) => number,
): string {
  let text = '';
  for (let at = 0; at < values.length; at++) {
    const value = values[at];
    const place = value === null ? Number.NaN : y(value);
    if (Number.isFinite(place)) {
      text += `${text === '' ? 'M' : 'L'}${round(x(at))} ${round(place)}`;
    }
  }
  return text;
}

/** Shortens the label of a line or a row. */
export function shorten(label: string): string {
  return shortenName(label, 100);
}

/** Extracts one per-round statistic into an array indexed by round from 0. Rounds that were not received are null. */
export function byRound(
  rounds: readonly RoundFigures[],
  figure: 'holding' | 'distinct' | 'spread' | ((figures: RoundFigures) => number),
): (number | null)[] {
  const values: (number | null)[] = new Array((rounds.at(-1)?.round ?? -1) + 1).fill(null);
  for (const figures of rounds)
    values[figures.round] = typeof figure === 'string' ? figures[figure] : figure(figures);
  return values;
}
