/** The figure of membership over time, with a panel for each replayed run. */
import type { Markish } from '@observablehq/plot';
import { formatCount, visibleLine } from '../../../base/text/index.ts';
import type { ComparedGraph } from '../../compare/index.ts';
import {
  describeLanes,
  FALSE_DEATH_PATH,
  FALSE_DEATH_TEXT,
  LANE_HEIGHT,
  listMarks,
  type Mark,
  toBarPath,
} from '../../membership/marks.ts';
import type { ReplayedRun } from '../replayed-runs.ts';
import { levelAxis, MILLISECONDS, withUnit } from './axes.ts';
import type { Canvas } from './canvas.ts';
import type { NamedDrawing } from './figure.ts';
import { drawGrid, type GridPanel, type KeyEntry } from './grid.ts';
import { SERIES } from './palette.ts';
import { computePanelLayout } from './timed.ts';

/** Returns the figure, or false if nothing happens in any of the runs. */
export function lanesFigure(
  tables: readonly ComparedGraph[],
  replayed: readonly ReplayedRun[],
): NamedDrawing | false {
  if (replayed.every(({ membership }) => membership.nodesWithEvents === 0)) return false;
  const { panels, nameOf } = computePanelLayout(tables);
  const rows = panels.flatMap(({ title, rows }) =>
    rows.map((row) => ({ ...row, title: [nameOf(row), title].filter(Boolean).join(', ') })),
  );
  const shown = rows.flatMap(({ folder, graph, execution, title }) =>
    replayed
      .filter((run) => run.folder === folder && run.graph === graph && run.execution === execution)
      .map((run) => ({ ...run, title })),
  );
  const hasFalseDeaths = shown.some(({ membership }) => membership.falseDeaths);
  const notes = [
    hasFalseDeaths
      ? `${FALSE_DEATH_TEXT} Each panel shows the run with the most false deaths (the first, if runs tie), which need not be typical.`
      : 'Each panel shows the first run, because there are no false deaths by which to choose one.',
    shown.length < rows.length &&
      `The figure shows ${shown.length} of the ${rows.length} combinations, and prefers those with a high rate of false deaths.`,
  ];
  return {
    name: 'membership-over-time',
    title: 'Membership over time',
    legend: `Each row shows, for one node in ${hasFalseDeaths ? 'the run with the most false deaths' : 'the first run'}, the gravest belief that any peer holds about it and, below that, when it was really down, paused or leaving.`,
    notes,
    draw(canvas) {
      const key = listMarks(shown.flatMap(({ membership }) => membership.lanes)).map(
        (mark): KeyEntry => ({
          name: mark.state,
          swatch: (x, y) => drawBars(canvas, mark, toBarPath(mark, x - 16, x), y),
        }),
      );
      if (hasFalseDeaths)
        key.push({ name: 'false death', swatch: (x, y) => drawTriangles(canvas, [x - 6], y + 5) });
      return drawGrid(canvas, {
        panels: shown.map((run) => createPanel(canvas, run)),
        columns: canvas.isNarrow || shown.length <= 2 ? 1 : 2,
        y: LANE_HEIGHT,
        key,
      });
    },
  };
}

function createPanel(
  canvas: Canvas,
  { title, run, membership, names }: ReplayedRun & { title: string },
): GridPanel {
  const { length, falseDeaths } = membership;
  const lanes = membership.lanes.toSorted((a, b) => a.node - b.node);
  const x = withUnit(levelAxis([0, length], { hasRoundTicks: true }), 'time', MILLISECONDS);
  const deaths =
    falseDeaths === undefined ? '' : `, with ${formatCount(falseDeaths, 'false death')}`;
  return {
    title: `${title}: run ${run}${deaths}\n${describeLanes(membership)}`.trim(),
    rows: lanes.map(({ node }) => visibleLine(names[node])),
    x: x.axis,
    xLabel: x.label,
    marks: (toX, toY) =>
      lanes.flatMap((lane, row) => [
        ...listMarks([lane]).map((mark) => {
          const bars = mark.spans.map(({ from, until }) => toBarPath(mark, toX(from), toX(until)));
          return drawBars(canvas, mark, bars.join(''), toY(row));
        }),
        drawTriangles(canvas, lane.falseDeaths.map(toX), toY(row)),
      ]),
  };
}

function drawBars(canvas: Canvas, { color, isHollow }: Mark, d: string, y: number): Markish {
  const { quiet, ink } = canvas.palette;
  const [blue, amber, , pink] = SERIES;
  const stroke = { calm: quiet, doubt: amber, death: pink, leave: blue, truth: ink }[color];
  const opacity = color === 'calm' ? '0.5' : '1';
  return drawPath(canvas, { d, stroke, opacity, fill: isHollow ? 'none' : stroke }, y);
}

function drawTriangles(canvas: Canvas, positions: readonly number[], y: number): Markish {
  if (positions.length === 0) return null;
  const { ink, ground } = canvas.palette;
  const d = positions.map((x) => `M${x} 0${FALSE_DEATH_PATH}`).join('');
  return drawPath(canvas, { d, class: 'false-deaths', fill: ink, stroke: ground }, y);
}

/** Draws a path in the lane whose center is at `y`. Plot's own marks would need an element for each span. */
function drawPath({ document }: Canvas, attributes: Record<string, string>, y: number): Markish {
  const path = document.createElementNS('http://www.w3.org/2000/svg', 'path');
  for (const [name, value] of Object.entries(attributes)) path.setAttribute(name, value);
  path.setAttribute('transform', `translate(0,${y - LANE_HEIGHT / 2})`);
  return () => path;
}
