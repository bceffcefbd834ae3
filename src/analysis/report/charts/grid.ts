/**
 * Lays out panels in a grid, with their axes and a shared legend. All positions are in pixels, relative to the whole
 * figure.
 */
import { link, type Markish, rect, type TextOptions, text } from '@observablehq/plot';
import { visibleLine } from '../../../base/text/index.ts';
import { type Levels, levelsText, type Variable } from '../../compare/data/variables.ts';
import { type Axis, fittingTicks, TICK_SIZE } from './axes.ts';
import { type Canvas, canvasWidth, drawPlot, textWidth, wrapName } from './canvas.ts';
import { type LineStyle, lineMarks, type ToPixels, withoutInterval } from './lines.ts';

/** A rectangle, or a line between two corners. */
export type Box = Readonly<Record<'x1' | 'y1' | 'x2' | 'y2', number>>;

/** A panel of a grid. */
export interface GridPanel {
  readonly title: string;
  /** The panel's cell index, in row-major order (default: the next cell). */
  readonly cell?: number;
  readonly x: Axis;
  readonly xLabel: string;
  /** The names of the panel's rows, if the grid has no vertical axis. Row i is then drawn at `y(i)`. */
  readonly rows?: readonly string[];
  marks(x: ToPixels, y: ToPixels, frame: Box): Markish[];
}

/** An entry of a legend. */
export interface KeyEntry {
  readonly name: string;
  readonly style?: LineStyle;
  /** Draws a sample that is not a line, to the left of a point. */
  readonly swatch?: (x: number, y: number) => Markish;
}

interface Grid {
  readonly panels: readonly GridPanel[];
  readonly columns: number;
  /**
   * Either the vertical axis that all panels share, or a number. A number means that panels have named rows instead of
   * an axis, and gives the minimum row height in pixels.
   */
  readonly y: { readonly axis: Axis; readonly label: string; readonly height?: number } | number;
  readonly key: readonly KeyEntry[];
}

/** A positioned text with one or more lines. */
interface Label {
  readonly x: number;
  readonly y: number;
  readonly text: string;
}

const FONT_SIZE = 11;
const LINE_HEIGHT = 13;
/** The padding at the ends of an axis, which leaves room for symbols. */
const INSET = 8;
const GAP = 14;
/** The width of a line swatch in the legend, including its margin. */
const SWATCH_WIDTH = 32;
/** Longer texts are truncated to this many lines. */
const MAX_LINES = 8;

/**
 * Returns the number of grid columns, at most `maxColumns`. Minimizes the number of rows first, and then the number of
 * empty cells.
 */
export function columnsFor(panels: number, maxColumns: number): number {
  return Math.ceil(panels / Math.ceil(panels / maxColumns));
}

/**
 * Assigns panels to grid cells. If possible, each column shows one level of a single variable: the variable that has
 * the most levels without exceeding `maxColumns`. If no variable is suitable, the grid is filled row by row.
 */
export function assignCells(
  panels: readonly { readonly levels: Levels }[],
  variables: readonly Variable[],
  maxColumns: number,
): { columns: number; cells: number[] } {
  const across = variables
    .filter(({ levels }) => levels.length <= maxColumns)
    .sort((a, b) => a.levels.length - b.levels.length)
    .at(-1);
  const rowKey = (levels: Levels) =>
    levelsText(
      levels,
      variables.filter((variable) => variable !== across),
    );
  const rows = [...new Set(panels.map(({ levels }) => rowKey(levels)))];
  const columns = across?.levels.length ?? 1;
  const isFull = 3 * panels.length > 2 * rows.length * columns;
  if (!across || !isFull || !panels.every(({ levels }) => across.name in levels))
    return { columns: columnsFor(panels.length, maxColumns), cells: [...panels.keys()] };
  const cells = panels.map(
    ({ levels }) =>
      rows.indexOf(rowKey(levels)) * columns + across.levels.indexOf(levels[across.name]),
  );
  return { columns, cells };
}

/**
 * Returns the legend entries for styles keyed by series name. If there is only one series, its name is empty and it
 * gets no entry.
 */
export function createLegendEntries(styles: ReadonlyMap<string, LineStyle>): KeyEntry[] {
  return [...styles].flatMap(([name, style]) => (name ? { name: visibleLine(name), style } : []));
}

/** Returns an Observable Plot text mark for the non-empty labels. `className` is its CSS class, such as "x-ticks". */
export function labels(className: string, all: readonly Label[], options: TextOptions): Markish {
  const shown = all.filter((label) => label.text !== '');
  return shown.length === 0
    ? null
    : text(shown, { x: 'x', y: 'y', text: 'text', lineHeight: 1.15, className, ...options });
}

/** Wraps a string into lines that fit into `room` pixels. */
function wrapped(name: string, size: number, room: number): string {
  return name
    .split('\n')
    .flatMap((part) => wrapName(part, size, room, MAX_LINES))
    .join('\n');
}

/** Returns the number of lines of the longest text. */
function linesIn(texts: readonly string[]): number {
  return texts.reduce(
    (max, label) => Math.max(max, label === '' ? 0 : label.split('\n').length),
    0,
  );
}

function widest(texts: readonly string[]): number {
  return texts.reduce((max, label) => Math.max(max, textWidth(label, TICK_SIZE)), 0);
}

/** Computes the frame of each panel, and the total height. */
function layOutFrames(canvas: Canvas, { panels, columns, y }: Grid, margin: number, above: number) {
  const step = (canvasWidth(canvas) - margin + GAP - 10) / columns;
  const names = panels.flatMap(({ rows = [] }) => rows);
  const named = typeof y === 'number' ? Math.min(0.48 * step, widest(names) + 16) : 0;
  const width = step - GAP - named;
  const titleSize = step < 200 ? TICK_SIZE : FONT_SIZE;
  const isOneLabel = named === 0 && panels.every(({ xLabel }) => xLabel === panels[0].xLabel);
  const fitted = panels.map((panel, index) => ({
    ...panel,
    cell: panel.cell ?? index,
    title: wrapped(panel.title, titleSize, step - GAP),
    xLabel: isOneLabel ? '' : wrapped(panel.xLabel, FONT_SIZE, width + GAP),
    rows: panel.rows?.map((name) => wrapped(name, TICK_SIZE, named - 10)) ?? [],
  }));
  const rowHeight = Math.max(Number(y) || 0, 12 * linesIn(fitted.flatMap(({ rows }) => rows)) + 6);
  let bottom = above;
  const grid = Map.groupBy(
    fitted.sort((a, b) => a.cell - b.cell),
    ({ cell }) => Math.floor(cell / columns),
  );
  const frames = [...grid.values()].flatMap((row) => {
    const y1 = bottom + 8 + LINE_HEIGHT * linesIn(row.map(({ title }) => title));
    const [minHeight, maxHeight] = grid.size === 1 ? [150, 250] : [96, 170];
    const y2 =
      y1 +
      (typeof y === 'number'
        ? rowHeight * Math.max(...row.map(({ rows }) => rows.length))
        : (y.height ?? Math.round(Math.min(maxHeight, Math.max(minHeight, 0.68 * width)))));
    bottom = y2 + 22 + LINE_HEIGHT * linesIn(row.map(({ xLabel }) => xLabel));
    const toY: ToPixels = (value) =>
      typeof y === 'number'
        ? y1 + (value + 0.5) * rowHeight
        : y2 - y.axis.share(value) * (y2 - y1 - INSET);
    const yTicks = typeof y === 'number' ? [] : fittingTicks(y.axis, y2 - y1 - INSET, false);
    return row.map((panel, index) => {
      const x1 = margin + (panel.cell % columns) * step + named;
      const inset = Math.max(INSET, widest(panel.x.ticks.flat().map(panel.x.text)) / 2 - 4);
      const toX: ToPixels = (value) => x1 + inset + panel.x.share(value) * (width - 2 * inset);
      return {
        ...panel,
        x1,
        x2: x1 + width,
        y1,
        y2,
        toX,
        toY,
        yTicks,
        isFirst: index === 0,
        xTicks: fittingTicks(panel.x, width - 2 * inset, true),
        titleX: textWidth(panel.title, titleSize) > width ? x1 - named : x1,
      };
    });
  });
  return { frames, bottom, titleSize, isOneLabel };
}

/**
 * Wraps the label of the vertical axis to the height of the panels. Returns the wrapped label, and the left margin that
 * the label and the tick labels need.
 */
function layOutLeftMargin(canvas: Canvas, grid: Grid): { label: string; margin: number } {
  const { y } = grid;
  if (typeof y === 'number') return { label: '', margin: 0 };
  const ticks = widest(y.axis.ticks.flat().map(y.axis.text)) + 16;
  const { frames } = layOutFrames(canvas, grid, ticks + 2 * FONT_SIZE, 0);
  const label = wrapped(y.label, FONT_SIZE, frames.at(-1)!.y2 - frames[0].y1 + 16);
  return { label, margin: ticks + FONT_SIZE * linesIn([label]) };
}

/** Draws a grid of panels with the legend above them. All panels share the same vertical axis, if there is one. */
export function drawGrid(canvas: Canvas, grid: Grid): SVGSVGElement {
  const { panels, y, key } = grid;
  const { ink, quiet, line } = canvas.palette;
  const { label, margin } = layOutLeftMargin(canvas, grid);
  const legend = layOutLegend(canvas, key, margin);
  const { frames, bottom, titleSize, isOneLabel } = layOutFrames(
    canvas,
    grid,
    margin,
    legend.height,
  );
  const across = ({ x1, x2 }: { x1: number; x2: number }, at: number) => ({
    x1,
    x2,
    y1: at,
    y2: at,
  });
  const down = (at: number, y1: number, y2: number) => ({ x1: at, x2: at, y1, y2 });
  const gridLines = frames.flatMap((frame) => {
    const { xTicks, yTicks, rows, toX, toY, y1, y2 } = frame;
    if (typeof y !== 'number') return yTicks.map((tick) => across(frame, toY(tick)));
    return [
      ...xTicks.map((tick) => down(toX(tick), y1, y2)),
      ...(key.some(({ style }) => style) ? rows.slice(1) : []).map((_, at) =>
        across(frame, toY(at + 0.5)),
      ),
    ];
  });
  const axes = frames.flatMap((frame) => [
    across(frame, frame.y2),
    ...frame.xTicks.map((tick) => down(frame.toX(tick), frame.y2, frame.y2 + 3)),
  ]);
  const xTicks = frames.flatMap(({ x, xTicks, toX, y2 }) =>
    xTicks.map((tick) => ({ x: toX(tick), y: y2 + 11, text: x.text(tick) })),
  );
  const yTicks = frames.flatMap(({ yTicks, toY, x1, isFirst }) =>
    isFirst && typeof y !== 'number'
      ? yTicks.map((tick) => ({ x: x1 - 5, y: toY(tick), text: y.axis.text(tick) }))
      : [],
  );
  const rows = frames.flatMap(({ rows, x1, toY }) =>
    rows.map((name, at) => ({ x: x1 - 4, y: toY(at), text: name })),
  );
  const titles = frames.map(({ title, titleX, y1 }) => ({ x: titleX, y: y1 - 4, text: title }));
  const xLabels = isOneLabel
    ? [{ x: (margin + canvasWidth(canvas)) / 2, y: bottom, text: panels[0].xLabel }]
    : frames.map(({ x1, x2, y2, xLabel }) => ({ x: (x1 + x2) / 2, y: y2 + 21, text: xLabel }));
  const yLabel = {
    x: 3 + (FONT_SIZE * linesIn([label])) / 2,
    y: (frames[0].y1 + frames.at(-1)!.y2) / 2,
    text: label,
  };
  const ends = { x1: 'x1', x2: 'x2', y1: 'y1', y2: 'y2' };
  const small = { fill: quiet, fontSize: TICK_SIZE };
  const pixels = { type: 'identity', axis: null } as const;
  return drawPlot(canvas, {
    height: Math.ceil(bottom + (isOneLabel ? 16 : 2)),
    margin: 0,
    x: pixels,
    y: pixels,
    marks: [
      ...legend.marks,
      rect(frames, { ...ends, fill: 'none', stroke: 'none', className: 'frames' }),
      link(gridLines, { ...ends, stroke: line, strokeWidth: 0.8 }),
      link(axes, { ...ends, stroke: quiet, strokeWidth: 0.6 }),
      labels('x-ticks', xTicks, small),
      labels('y-ticks', yTicks, { ...small, textAnchor: 'end' }),
      labels('rows', rows, { ...small, fill: ink, textAnchor: 'end' }),
      labels('titles', titles, {
        fill: ink,
        fontSize: titleSize,
        textAnchor: 'start',
        lineAnchor: 'bottom',
      }),
      labels('x-labels', xLabels, { fill: ink, lineAnchor: 'top' }),
      labels('y-label', [yLabel], { fill: ink, rotate: -90, lineHeight: 1 }),
      ...frames.flatMap((frame) => frame.marks(frame.toX, frame.toY, frame)),
    ],
  });
}

/** Lays out a legend: in one line if it fits, else in columns. */
function layOutLegend(canvas: Canvas, entries: readonly KeyEntry[], margin: number) {
  const widths = entries.map(({ name }) => SWATCH_WIDTH + textWidth(name, FONT_SIZE) + GAP);
  const before = (index: number) => widths.slice(0, index).reduce((sum, width) => sum + width, 0);
  const isOneLine = before(entries.length) <= canvasWidth(canvas) - margin;
  const columns = isOneLine
    ? entries.length
    : columnsFor(
        entries.length,
        Math.max(1, Math.floor(canvasWidth(canvas) / Math.max(...widths))),
      );
  const step = canvasWidth(canvas) / columns;
  const room = isOneLine ? Infinity : step - SWATCH_WIDTH - 4;
  const names = entries.map(({ name }) => wrapped(name, FONT_SIZE, room));
  const height = 3 + LINE_HEIGHT * linesIn(names);
  const rows = Math.ceil(entries.length / columns) || 0;
  const placed = entries.map((entry, index) => ({
    ...entry,
    text: names[index],
    y: 2 + ((index % rows) + 0.5) * height,
    x: SWATCH_WIDTH + (isOneLine ? margin + before(index) : 2 + Math.floor(index / rows) * step),
  }));
  const samples = placed.flatMap(({ style, x, y }) => {
    if (style === undefined) return [];
    const spots = (...offsets: number[]) =>
      offsets.map((offset) => withoutInterval({ x: x - offset, y }));
    return [
      { style: { ...style, symbol: undefined }, spots: spots(SWATCH_WIDTH, 6) },
      {
        style: { ...style, dash: undefined },
        spots: spots(style.dash ? SWATCH_WIDTH / 2 + 3 : 12),
      },
    ];
  });
  return {
    height: rows === 0 ? 0 : rows * height + 8,
    marks: [
      ...lineMarks(samples, canvas.palette),
      ...placed.map(({ swatch, x, y }) => swatch?.(x - 6, y)),
      labels('key', placed, { fill: canvas.palette.ink, textAnchor: 'start' }),
    ],
  };
}
