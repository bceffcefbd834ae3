/** A few rounds of a run side by side, with about 300 pixels per inch across a printed page. */

import { chosenRounds, formatFrameTitle } from './film.ts';
import { type Drawing, drawCaption, drawTitle, GRAPH_BOX } from './frame.ts';
import { describeHolding, drawLegend } from './legend.ts';
import { type Canvas, copyBox, createCanvas, outline } from './raster/canvas.ts';
import { type DrawMarks, enlarge, type Mark } from './raster/marks.ts';
import type { Palette } from './raster/palette.ts';
import { encodePng } from './raster/png.ts';

const COLUMNS = 3;
const MAX_PANELS = 6;
/** The size of the legend, relative to that of a frame. */
const LEGEND_ZOOM = 1.6;
const MARGIN = 36;
const GAP = 42;
/** The space between a graph and the line that sets it off from the next, in pixels. */
const PADDING = 8;
const HEADER = 78;
const TITLE = 52;
const FOOTER = 112;

/** The layout of a sheet. */
export interface Sheet {
  readonly width: number;
  readonly height: number;
  /** At most six evenly spaced rounds, including the first and the last, with the corner of each graph. */
  readonly panels: readonly { round: number; left: number; top: number }[];
  /** Its texts and its legend. */
  readonly marks: readonly Mark[];
}

/** Lays out the sheet of a run. */
export function planSheet({ scene, values, coloring, caption }: Drawing): Sheet {
  const rounds = values.length - 1;
  const panels = chosenRounds(rounds, MAX_PANELS).map((round, index) => ({
    round,
    left: MARGIN + (index % COLUMNS) * (GRAPH_BOX.width + GAP),
    top: HEADER + TITLE + Math.floor(index / COLUMNS) * (TITLE + GRAPH_BOX.height + GAP),
  }));
  const width = panels[Math.min(COLUMNS, panels.length) - 1].left + GRAPH_BOX.width + MARGIN;
  const height = panels.at(-1)!.top + GRAPH_BOX.height + FOOTER;
  const titles = panels.map(({ round, left, top }) => {
    const holding = describeHolding(coloring, coloring.holding(round), values[round].length);
    const title = `${formatFrameTitle(round, rounds)} · ${holding}`;
    return { shape: drawTitle(title, 22), left, top: top - TITLE + 6 };
  });
  const legend = enlarge(drawLegend(coloring, scene.communities), LEGEND_ZOOM);
  const marks = [
    {
      shape: drawCaption(caption, 27, width - 2 * MARGIN),
      left: MARGIN,
      top: 24,
    },
    { shape: legend, left: MARGIN, top: height - FOOTER + 24 },
  ];
  return { width, height, panels, marks: [...titles, ...marks] };
}

/** Returns the PNG file of a sheet, whose graphs are those of the frames of its rounds. */
export function drawSheet(
  { width, height, panels, marks }: Sheet,
  frames: ReadonlyMap<number, Canvas>,
  drawMarks: DrawMarks,
  palette: Palette,
): Uint8Array {
  const canvas = createCanvas(width, height);
  const line = palette.findNearest(221, 221, 221);
  for (const { round, left, top } of panels) {
    copyBox(frames.get(round)!, GRAPH_BOX, canvas, left, top);
    const size = { width: GRAPH_BOX.width + 2 * PADDING, height: GRAPH_BOX.height + 2 * PADDING };
    outline(canvas, { left: left - PADDING, top: top - PADDING, ...size }, line);
  }
  drawMarks(canvas, marks);
  return encodePng(canvas, palette);
}
