import { axisX, axisY, dot, gridY, line, linearRegressionY, ruleX } from '@observablehq/plot';
import { type Canvas, drawPlot } from './canvas.ts';

/** The rounds of one algorithm on one graph, at the graph's value of the measure. */
export interface Point {
  readonly name: string;
  readonly at: number;
  readonly mean: number;
  readonly low: number;
  readonly high: number;
}

/** The points of one measure, with a color per algorithm. */
interface Panel {
  readonly name: string;
  readonly points: readonly Point[];
  readonly styles: readonly { readonly name: string; readonly color: string }[];
  readonly width: number;
  readonly isFitted: boolean;
}

const LEFT = 34;
/** Height of a panel, in pixels. */
export const HEIGHT = 182;

/** Draws rounds against one measure. */
export function drawPanel(
  canvas: Canvas,
  { name, points, styles, width, isFitted }: Panel,
): SVGSVGElement {
  const { palette } = canvas;
  const stroke = {
    value: (point: Point) => styles.find((style) => style.name === point.name)!.color,
    scale: null,
  };
  const still = { tickSize: 0, fill: palette.quiet, labelArrow: 'none' } as const;
  const joined = points.toSorted((a, b) => a.at - b.at);
  return drawPlot(canvas, {
    ...{
      width,
      height: HEIGHT,
      marginLeft: LEFT,
      marginRight: 12,
      marginTop: 24,
      marginBottom: 36,
    },
    x: { inset: 8, label: null },
    y: { nice: true, label: null },
    marks: [
      gridY({ ticks: 4, stroke: palette.line, strokeOpacity: 1 }),
      axisY({ ticks: 4, label: 'rounds', labelAnchor: 'top', ...still }),
      axisX({ ticks: 3, label: name, labelAnchor: 'center', ...still }),
      isFitted
        ? linearRegressionY(points, {
            x: 'at',
            y: 'mean',
            z: 'name',
            stroke,
            fill: stroke,
            fillOpacity: 0.08,
            clip: 'frame',
          })
        : line(joined, {
            x: 'at',
            y: 'mean',
            z: 'name',
            stroke,
            strokeWidth: 1,
            strokeOpacity: 0.6,
          }),
      ruleX(points, { x: 'at', y1: 'low', y2: 'high', stroke, strokeWidth: 1.5 }),
      dot(points, { x: 'at', y: 'mean', r: 3, fill: stroke }),
    ],
  });
}
