/** Panels in a grid, with their axes and one legend. All positions are pixels of the whole figure. */
import { link, type Markish, rect, type TextOptions, text } from '@observablehq/plot';
import { type Axis, fittingTicks, TICK_SIZE, tickText } from './axes.ts';
import { type Canvas, drawPlot, textWidth, widthOf, wrapName } from './canvas.ts';
import { type LineStyle, lineMarks } from './lines.ts';

/** Converts a value to pixels. */
export type ToPixels = (value: number) => number;

/** A panel of a grid. */
export interface GridPanel {
  readonly title: string;
  /** Its cell, counted row by row (default: the next one). */
  readonly cell?: number;
  readonly x: Axis;
  readonly xLabel: string;
  /** The names of its rows, if the grid has no vertical axis. Row i is then at `y(i)`. */
  readonly rows?: readonly string[];
  marks(x: ToPixels, y: ToPixels): Markish[];
}

/** An entry of a legend. */
export interface KeyEntry {
  readonly name: string;
  readonly style: LineStyle;
}

interface Grid {
  readonly panels: readonly GridPanel[];
  readonly columns: number;
  /** The vertical axis of all panels; or the least height of their rows, in pixels. */
  readonly y: { readonly axis: Axis; readonly label: string; readonly height?: number } | number;
  readonly key: readonly KeyEntry[];
}

/** A text of one or more lines. */
export interface Label {
  readonly x: number;
  readonly y: number;
  readonly text: string;
}

const SIZE = 11;
const LINE = 13;
/** Room around the ends of an axis, for symbols. */
const INSET = 8;
const GAP = 14;
/** Width of a sample of a line in the legend, with its margin. */
const SAMPLE = 32;

/** Returns the number of columns, at most `most`, that leaves the fewest cells empty in the fewest rows. */
export function columnsFor(panels: number, most: number): number {
  return Math.ceil(panels / Math.ceil(panels / most));
}

/** Returns a mark of texts. `className` says what they are. */
export function labels(className: string, all: readonly Label[], options: TextOptions): Markish {
  return all.length === 0
    ? null
    : text(all, { x: 'x', y: 'y', text: 'text', lineHeight: 1.15, className, ...options });
}

/** Draws panels below their legend. Panels with a vertical axis share it. */
export function drawGrid(canvas: Canvas, { panels, columns, y, key }: Grid): SVGSVGElement {
  const { palette } = canvas;
  const whole = widthOf(canvas);
  const shared = typeof y === 'number' ? null : y;
  const widest = (texts: readonly string[], size: number) =>
    texts.reduce((most, one) => Math.max(most, textWidth(one, size)), 0);
  const ticksWidth = widest(shared?.axis.ticks.flat().map(tickText) ?? [], TICK_SIZE);
  const margin = shared === null ? 0 : 26 + ticksWidth;
  const step = (whole - margin + GAP - 10) / columns;
  const names = panels.flatMap(({ rows = [] }) => rows);
  const named = shared === null ? Math.min(0.48 * step, widest(names, TICK_SIZE) + 16) : 0;
  const width = step - GAP - named;
  const wrap = (name: string, size: number, room: number) => wrapName(name, size, room, 6);
  const linesOf = (texts: readonly string[], size: number, room: number) =>
    texts.reduce((most, one) => Math.max(most, one === '' ? 0 : wrap(one, size, room).length), 0);
  const rowHeight = Math.max(Number(y) || 0, 12 * linesOf(names, TICK_SIZE, named - 10) + 6);
  const titleSize = step < 200 ? TICK_SIZE : SIZE;
  const isOneLabel = shared !== null && panels.every(({ xLabel }) => xLabel === panels[0].xLabel);
  const legend = keyOf(canvas, key, margin);

  const marks: Markish[] = [];
  const quiet = { fill: palette.quiet, fontSize: TICK_SIZE };
  const placed = panels.map((panel, index) => ({ ...panel, cell: panel.cell ?? index }));
  let bottom = legend.height;
  let first: number | undefined;
  let last = 0;
  for (const row of Map.groupBy(placed, ({ cell }) => Math.floor(cell / columns)).values()) {
    const titles = row.map(({ title }) => title);
    const top = bottom + 8 + LINE * linesOf(titles, titleSize, step - GAP);
    const height =
      shared === null
        ? rowHeight * Math.max(...row.map(({ rows }) => rows!.length))
        : (shared.height ?? Math.round(Math.min(250, Math.max(96, 0.68 * width))));
    const toY: ToPixels = (value) =>
      shared === null
        ? top + (value + 0.5) * rowHeight
        : top + height - shared.axis.share(value) * (height - INSET);
    const yTicks = shared === null ? [] : fittingTicks(shared.axis, height - INSET, false);
    for (const [index, panel] of row.entries()) {
      const left = margin + (panel.cell % columns) * step + named;
      const toX: ToPixels = (value) => left + INSET + panel.x.share(value) * (width - 2 * INSET);
      const xTicks = fittingTicks(panel.x, width - 2 * INSET, true);
      const frame = { x1: left, x2: left + width, y1: top, y2: top + height };
      const ends = { x1: 'x1', x2: 'x2', y1: 'y1', y2: 'y2' };
      const grid = [
        ...yTicks.map((tick) => ({ ...frame, y1: toY(tick), y2: toY(tick) })),
        ...(shared ? [] : xTicks).map((tick) => ({ ...frame, x1: toX(tick), x2: toX(tick) })),
        // Rows of several dots need a line between them.
        ...(Number(y) > 20 ? panel.rows!.slice(1) : []).map((_, at) => ({
          ...{ ...frame, y1: toY(at + 0.5), y2: toY(at + 0.5) },
        })),
      ];
      const axis = [
        { ...frame, y1: frame.y2 },
        ...xTicks.map((tick) => ({ x1: toX(tick), x2: toX(tick), y1: frame.y2, y2: frame.y2 + 3 })),
      ];
      const beside = panel.rows?.map((name, at) => ({
        ...{ x: left - 4, y: toY(at), text: wrap(name, TICK_SIZE, named - 10).join('\n') },
      }));
      const title = wrap(panel.title, titleSize, step - GAP).join('\n');
      const isTitleLeft = textWidth(panel.title, titleSize) > width;
      const xLabel = wrap(panel.xLabel, SIZE, width + GAP).join('\n');
      marks.push(
        rect([frame], { ...ends, fill: 'none', stroke: 'none', className: 'frame' }),
        link(grid, { ...ends, stroke: palette.line, strokeWidth: 0.8 }),
        link(axis, { ...ends, stroke: palette.quiet, strokeWidth: 0.6 }),
        labels(
          'x-ticks',
          xTicks.map((tick) => ({ x: toX(tick), y: frame.y2 + 11, text: tickText(tick) })),
          quiet,
        ),
        labels(
          'y-ticks',
          index > 0
            ? []
            : yTicks.map((tick) => ({ x: left - 5, y: toY(tick), text: tickText(tick) })),
          { ...quiet, textAnchor: 'end' },
        ),
        labels('rows', beside ?? [], { fill: palette.ink, fontSize: TICK_SIZE, textAnchor: 'end' }),
        labels(
          'title',
          title ? [{ x: left - (isTitleLeft ? named : 0), y: top - 4, text: title }] : [],
          {
            ...{
              fill: palette.ink,
              fontSize: titleSize,
              textAnchor: 'start',
              lineAnchor: 'bottom',
            },
          },
        ),
        labels(
          'x-label',
          isOneLabel ? [] : [{ x: left + width / 2, y: frame.y2 + 20, text: xLabel }],
          {
            ...{ fill: palette.quiet, lineAnchor: 'top' },
          },
        ),
        ...panel.marks(toX, toY),
      );
    }
    const xLabels = isOneLabel ? [] : row.map(({ xLabel }) => xLabel);
    [first, last] = [first ?? top, top + height];
    bottom = last + 22 + LINE * linesOf(xLabels, SIZE, width + GAP);
  }
  if (shared !== null) {
    const middle = { x: (margin + whole) / 2, y: bottom + 6, text: panels[0].xLabel };
    const lines = wrapName(shared.label, SIZE, last - first! + 40, 2);
    marks.push(
      labels('x-label', isOneLabel ? [middle] : [], { fill: palette.ink }),
      labels('y-label', [{ x: 11, y: (first! + last) / 2, text: lines.join('\n') }], {
        ...{ fill: palette.ink, rotate: -90, lineHeight: 1, fontSize: SIZE + 1 - lines.length },
      }),
    );
  }
  const pixels = { type: 'identity', axis: null } as const;
  return drawPlot(canvas, {
    ...{ height: Math.ceil(bottom + (isOneLabel ? 16 : 2)), margin: 0, x: pixels, y: pixels },
    marks: [...legend.marks, ...marks],
  });
}

/** Lays out a legend: in one line if it fits, else in columns. */
function keyOf(canvas: Canvas, entries: readonly KeyEntry[], margin: number) {
  const widths = entries.map(({ name }) => SAMPLE + textWidth(name, SIZE) + GAP);
  const before = (index: number) => widths.slice(0, index).reduce((sum, one) => sum + one, 0);
  const isOneLine = before(entries.length) <= widthOf(canvas) - margin;
  const columns = isOneLine
    ? entries.length
    : columnsFor(entries.length, Math.max(1, Math.floor(widthOf(canvas) / Math.max(...widths))));
  const step = widthOf(canvas) / columns;
  const room = isOneLine ? Infinity : step - SAMPLE - 4;
  const names = entries.map(({ name }) => wrapName(name, SIZE, room, 6));
  const height = 3 + LINE * Math.max(0, ...names.map(({ length }) => length));
  const rows = Math.ceil(entries.length / columns) || 0;
  const placed = entries.map(({ style }, index) => ({
    ...{ style, text: names[index].join('\n'), y: 2 + ((index % rows) + 0.5) * height },
    x: SAMPLE + (isOneLine ? margin + before(index) : 2 + Math.floor(index / rows) * step),
  }));
  const samples = placed.flatMap(({ style, x, y }) => {
    const spots = (...offsets: number[]) =>
      offsets.map((offset) => ({ x: x - offset, y, low: Number.NaN, high: Number.NaN }));
    return [
      { style: { ...style, symbol: undefined }, spots: spots(SAMPLE, 6) },
      { style: { ...style, dash: undefined }, spots: spots(style.dash ? SAMPLE / 2 + 3 : 10) },
    ];
  });
  return {
    height: rows === 0 ? 0 : rows * height + 8,
    marks: [
      ...lineMarks(samples, canvas.palette),
      labels('key', placed, { fill: canvas.palette.ink, textAnchor: 'start' }),
    ],
  };
}
