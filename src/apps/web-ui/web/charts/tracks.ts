/** Draws the rows of a `DotChart`, and their common axis. */
import { capitalized } from '../../../../analysis/answer/format.ts';
import type { Interval } from '../../../../base/statistics/summary.ts';
import { ticks } from './axis.ts';
import { type ChartPalette, label, line, PAGE_PALETTE, round, type SvgShape } from './svg.ts';

/** A row of a `DotChart`. */
export interface DotRow {
  readonly label: string;
  readonly link?: string;
  /** Undefined if the runs do not establish a value. The row then has no dot. */
  readonly value: number | undefined;
  readonly interval: Interval | undefined;
  readonly color: string;
  /** Whether the row may have the first rank. */
  readonly isLeader?: boolean;
  /** The value for reading, and a text beside it, which may be empty. */
  readonly text: string;
  readonly remark: string;
}

/** The headings of the columns of a `DotChart`. */
export interface DotHeads {
  readonly name: string;
  /** The quantity with its unit. */
  readonly axis: string;
  readonly value: string;
  readonly remark: string;
  /** What the bars show, if not 95 % confidence intervals. */
  readonly bars?: string;
}

/** The height of a row's middle, and the radius of its dot, in pixels. */
const MIDDLE = 8;
const RADIUS = 5;
/** The room that a label of the axis needs, in pixels. */
const LABEL_WIDTH = 56;

/** Returns the heading of the rows' names, which explains why some are bold. */
export function nameTitle({ name }: DotHeads, rows: readonly DotRow[]): string {
  return rows.some(({ isLeader }) => isLeader) ? `${name} (bold: may rank first)` : name;
}

/** Returns the heading of the axis, which says what the bars show. */
export function axisTitle(
  { axis, bars = '95 % interval' }: DotHeads,
  rows: readonly DotRow[],
): string {
  return capitalized(axis) + (rows.some(({ interval }) => interval) ? `, with ${bars}` : '');
}

/** Returns the axis range that covers all values and their intervals, with a margin. */
export function computeAxisRange(rows: readonly DotRow[], startsAtZero: boolean): Interval {
  const ends = rows.flatMap(({ value, interval }) => [
    ...(value === undefined ? [] : [value]),
    ...(interval === undefined ? [] : [interval.low, interval.high]),
  ]);
  if (startsAtZero || ends.length === 0) ends.push(0);
  const low = Math.min(...ends);
  const high = Math.max(...ends);
  const margin = 0.06 * (high - low) || 1;
  return { low: low - margin, high: high + margin };
}

function toPixels({ low, high }: Interval, width: number, value: number): number {
  return round((width * (value - low)) / (high - low));
}

/** Draws a row's value and interval, on a line that guides the eye from the name to the numbers. */
export function drawTrack(
  { value, interval, color }: DotRow,
  span: Interval,
  width: number,
  palette: ChartPalette = PAGE_PALETTE,
) {
  const x = (position: number) => toPixels(span, width, position);
  const shapes = [line([0, MIDDLE], [width, MIDDLE], palette.line)];
  if (interval !== undefined)
    shapes.push(line([x(interval.low), MIDDLE], [x(interval.high), MIDDLE], color, 3));
  if (value !== undefined)
    shapes.push({
      tag: 'circle',
      attributes: { cx: x(value), cy: MIDDLE, r: RADIUS, fill: color },
    });
  return { height: 2 * MIDDLE, shapes };
}

/** Draws the axis below the rows. */
export function drawAxis(
  span: Interval,
  width: number,
  format: (value: number) => string,
  { quiet }: ChartPalette = PAGE_PALETTE,
) {
  const wanted = Math.min(5, Math.max(3, width / LABEL_WIDTH));
  const marks = ticks(Math.max(0, span.low), span.high, wanted).flatMap((mark): SvgShape[] => {
    const x = toPixels(span, width, mark);
    // A label at the very end would leave the screen of a phone.
    const center = Math.min(x, width - LABEL_WIDTH / 4);
    return [
      line([x, 0], [x, 5], quiet),
      label(mark === 0 ? '0' : format(mark), [center, 17], quiet, { anchor: 'middle' }),
    ];
  });
  return { height: 21, shapes: [line([0, 0.5], [width, 0.5], quiet), ...marks] };
}
