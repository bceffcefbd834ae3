import { capitalized } from '../../../../../analysis/answer/format.ts';
import type { AnswerChart } from '../../answer/answer-chart.ts';
import { formatNumber } from '../../charts/axis.ts';
import { resolveColor } from '../../charts/colors.ts';
import { type ChartPalette, label, type Picture, type SvgShape } from '../../charts/svg.ts';
import {
  axisTitle,
  computeAxisRange,
  drawAxis,
  drawTrack,
  nameTitle,
} from '../../charts/tracks.ts';

/** Sizes in pixels. */
const MARGIN = 16;
const ROW_HEIGHT = 24;
const BASELINE = 12;
const MIN_TRACK_WIDTH = 360;
/** The viewer of a file chooses the font, so its texts cannot be measured. This much suffices for a bold letter. */
const LETTER_WIDTH = 7.5;

/** Draws a `DotChart` as one picture in the light theme. In the page it is a table, which a file of an image cannot hold. */
export function drawRanking({ heads, rows }: AnswerChart, palette: ChartPalette): Picture {
  const { text, quiet } = palette;
  const names = [nameTitle(heads, rows), ...rows.map((row) => row.label)];
  const values = [heads.value, ...rows.map((row) => row.text)];
  const remarks = rows.some((row) => row.remark !== '')
    ? [heads.remark, ...rows.map((row) => row.remark)]
    : [];
  const axis = axisTitle(heads, rows);
  const trackLeft = MARGIN + widthOf(names) + MARGIN;
  const trackWidth = Math.max(MIN_TRACK_WIDTH, widthOf([axis]));
  const valueLeft = trackLeft + trackWidth + MARGIN;
  const remarkLeft = valueLeft + widthOf(values) + MARGIN;
  const top = (line: number) => MARGIN + line * ROW_HEIGHT;
  const drawColumn = (texts: readonly string[], left: number) =>
    texts.map((cell, line) => {
      const shape = label(cell, [left, top(line) + BASELINE], line === 0 ? quiet : text);
      return left === MARGIN && rows[line - 1]?.isLeader
        ? withAttribute(shape, 'font-weight', 'bold')
        : shape;
    });
  const span = computeAxisRange(rows, false);
  const tracks = [
    ...rows.map((row) =>
      drawTrack({ ...row, color: resolveColor(row.color, 'light') }, span, trackWidth, palette),
    ),
    drawAxis(span, trackWidth, formatNumber, palette),
  ];
  return {
    width: remarkLeft + widthOf(remarks) + MARGIN,
    height: top(tracks.length + 1) + MARGIN,
    title: capitalized(heads.axis),
    shapes: [
      ...drawColumn(names, MARGIN),
      ...drawColumn([axis], trackLeft),
      ...drawColumn(values, valueLeft),
      ...drawColumn(remarks, remarkLeft),
      ...tracks.flatMap(({ shapes }, index) =>
        shapes.map((shape) =>
          withAttribute(shape, 'transform', `translate(${trackLeft} ${top(index + 1)})`),
        ),
      ),
    ],
  };
}

function widthOf(texts: readonly string[]): number {
  return Math.ceil(LETTER_WIDTH * Math.max(0, ...texts.map(({ length }) => length)));
}

function withAttribute(shape: SvgShape, name: string, value: string): SvgShape {
  return { ...shape, attributes: { ...shape.attributes, [name]: value } };
}
