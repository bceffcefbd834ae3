import { axisX, gridX, type Markish, rectY, ruleX, text } from '@observablehq/plot';
import type { Knowledge } from '../../../strategies/index.ts';
import { MANY_ROWS } from '../../answer/arrange.ts';
import { roundStep, tickText } from './axes.ts';
import { type Canvas, canvasWidth, drawPlot, fittingSize, textWidth, wrapName } from './canvas.ts';
import { addKnowledgeKey, knowledgeKeyHeight } from './knowledge-key.ts';
import { knowledgeColor } from './palette.ts';

/** A row of a chart with its position, in pixels from the top, and its color. */
interface PlacedRow<Row> {
  readonly row: Row;
  readonly y: number;
  readonly height: number;
  readonly color: string;
}

interface RowChart<Row> {
  /** One row per algorithm. */
  readonly rows: readonly Row[];
  readonly rowName: (row: Row) => string;
  /** Returns the value of a row as text, which is shown on the right. */
  readonly valueText: (row: Row) => string;
  /** Heading of the values. */
  readonly valueTitle: string;
  readonly x: Axis & { readonly label: string };
  /** The x value at which to draw a vertical reference line across all rows (default: no line). */
  readonly line?: number;
  /** Returns the marks of all rows, drawn over the grid. */
  readonly marks: (placed: readonly PlacedRow<Row>[]) => Markish[];
}

const FONT_SIZE = 11;
/** The height of a line of a name, relative to the font size. */
const LINE_HEIGHT = 1.05;
/** The minimum font size, which prints at 6 points. */
const MIN_FONT_SIZE = 9;
/**
 * On a narrow canvas, each name is drawn above its row. This is the distance from the center of the name to the top of
 * the row, in pixels.
 */
const NAME_OFFSET = 5;
const BOTTOM = 36;
/**
 * The height of a row on a narrow and on a wide canvas, and the maximum width of the column of names, in pixels. The
 * dense sizes keep the longest built-in name on one line, and fit 40 rows of the wide figure on a page.
 */
const SIZES = {
  spacious: { narrow: 26, wide: 44, nameWidth: 215 },
  dense: { narrow: 15, wide: 21, nameWidth: 300 },
};
/** Longer names are truncated to this many lines. */
const MAX_LINES = 8;

/**
 * Draws named rows along a shared horizontal axis. On a narrow canvas, names are above the rows instead of beside them,
 * and the value column is omitted, since the table has the values.
 */
export function drawRows<Row extends { readonly knows: Knowledge | null }>(
  canvas: Canvas,
  chart: RowChart<Row>,
): SVGSVGElement {
  const { rows, rowName, valueText, valueTitle, x, line, marks } = chart;
  const { isNarrow, palette } = canvas;
  const width = canvasWidth(canvas);
  const { size, above, height, names } = rowsLayout(rows.map(rowName), isNarrow, width);
  const left = isNarrow
    ? 8
    : Math.max(...names.flat().map((nameLine) => textWidth(nameLine, size))) + 16;
  const values = rows.map(valueText);
  const right = isNarrow
    ? 8
    : Math.max(...[valueTitle, ...values].map((value) => textWidth(value, FONT_SIZE))) + 18;
  // The title of the values is beside the legend.
  const keyWidth = isNarrow ? width : width - right;
  const keyHeight = knowledgeKeyHeight(keyWidth, rows);
  const top = keyHeight > 0 ? 18 + keyHeight : isNarrow ? 6 : 34;
  const bottom = top + rows.length * (above + height);
  const placed = rows.map((row, index) => ({
    row,
    height,
    color: knowledgeColor(row.knows, palette),
    y: top + index * (above + height) + above + height / 2,
  }));
  const nameAt = ({ y }: PlacedRow<Row>) => (isNarrow ? y - height / 2 - NAME_OFFSET : y);
  const ticks = createTickOptions(x, isNarrow ? 5 : 8);
  const onLeft = { frameAnchor: 'left', textAnchor: 'start', dx: -left } as const;
  const onRight = {
    frameAnchor: 'right',
    textAnchor: 'end',
    dx: right,
    fontSize: FONT_SIZE,
  } as const;
  const svg = drawPlot(canvas, {
    height: bottom + BOTTOM,
    marginTop: top,
    marginBottom: BOTTOM,
    marginLeft: left,
    marginRight: right,
    x: { type: x.type, domain: x.domain, label: null },
    y: { type: 'identity', axis: null },
    marks: [
      gridX({ stroke: palette.line, strokeOpacity: 1, ...ticks }),
      axisX({
        label: x.label,
        labelAnchor: 'center',
        labelArrow: 'none',
        tickSize: 0,
        ...ticks,
        fill: palette.quiet,
      }),
      line === undefined ? null : ruleX([line], { stroke: palette.ink }),
      // In a dense chart, stripes lead the eye from a name to its marks.
      isNarrow || rows.length <= MANY_ROWS
        ? null
        : rectY(
            placed.filter((_, index) => index % 2 === 0),
            {
              y1: ({ y }) => y - height / 2,
              y2: ({ y }) => y + height / 2,
              insetLeft: -left,
              insetRight: -right,
              fill: palette.line,
              opacity: 0.3,
            },
          ),
      // A background behind the names keeps them legible over the grid.
      isNarrow
        ? rectY(placed, {
            y1: (row) => nameAt(row) - above + NAME_OFFSET,
            y2: (row) => nameAt(row) + NAME_OFFSET,
            fill: palette.ground,
          })
        : text([valueTitle], { y: [top - 14], fill: palette.quiet, ...onRight }),
      text(placed, {
        text: (_, index) => names[index].join('\n'),
        lineHeight: LINE_HEIGHT,
        // If a name is above its row, additional lines extend upward.
        y: (row, index) => nameAt(row) - (isNarrow ? 5 * (names[index].length - 1) : 0),
        fontSize: size,
        fill: palette.ink,
        ...onLeft,
        dx: isNarrow ? -6 : -left,
      }),
      isNarrow ? null : text(placed, { y: 'y', text: values, fill: palette.ink, ...onRight }),
      ...marks(placed),
    ],
  });
  return addKnowledgeKey(svg, canvas, keyWidth, rows);
}

/** Chooses the row height, font size and line breaks so that the longest row name fits. */
function rowsLayout(rows: readonly string[], isNarrow: boolean, width: number) {
  const { narrow, wide, nameWidth } = rows.length > MANY_ROWS ? SIZES.dense : SIZES.spacious;
  const linesIn = (names: readonly string[][]) => Math.max(...names.map(({ length }) => length));
  if (isNarrow) {
    const maxNameLength = Math.max(...rows.map((name) => name.length));
    const size = Math.max(MIN_FONT_SIZE, fittingSize(maxNameLength, FONT_SIZE, width - 10));
    const names = rows.map((name) => wrapName(name, size, width - 8, MAX_LINES));
    return { size, above: 6 + 10 * linesIn(names), height: narrow, names };
  }
  const wrap = (size: number, maxLines: number) =>
    rows.map((name) => wrapName(name, size, nameWidth, maxLines));
  const isLong = wrap(FONT_SIZE, 9).some(({ length }) => length > 2);
  const size = isLong ? 10 : FONT_SIZE;
  const names = wrap(size, MAX_LINES);
  return { size, above: 0, height: Math.max(wide, 4 + LINE_HEIGHT * size * linesIn(names)), names };
}

/** A logarithmic axis has room to label every tick if its maximum divided by its minimum is below this ratio. */
const SHORT_AXIS_RATIO = 5;

/** The options of an axis. */
interface Axis {
  readonly type?: 'linear' | 'log';
  readonly domain: [number, number];
  /** Whether all values are integers. */
  readonly isWhole?: boolean;
}

/** Returns Observable Plot's options for about `count` ticks. */
function createTickOptions({ type, domain: [low, high], isWhole }: Axis, count: number) {
  if (type === 'log') {
    return {
      ticks: count,
      text: high / low < SHORT_AXIS_RATIO ? tickText : createLogTickFormatter(high / low),
    };
  }
  if (!isWhole) return { ticks: count };
  return { interval: roundStep(Math.max(1, (high - low) / count)), text: tickText };
}

/**
 * Returns a tick formatter for a logarithmic axis. It labels 1, 2, 3, 5, 10 and so on, or fewer ticks on longer axes,
 * and leaves the other ticks blank.
 */
function createLogTickFormatter(ratio: number): (value: number) => string {
  const digits = ratio < 20 ? '1235' : ratio < 200 ? '125' : '1';
  return (value) => (digits.includes(value.toExponential(0)[0]) ? tickText(value) : '');
}
