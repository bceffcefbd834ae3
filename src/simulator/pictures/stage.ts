/** Draws the GIF and the PNG of runs. What is the same in all runs on a graph is drawn once. */
import { setImmediate } from 'node:timers/promises';
import type { Graph } from '../../graph/index.ts';
import { colorRun, type Goal } from './coloring.ts';
import { listFrames } from './film.ts';
import { backgroundSvg, createRoundMarks, FRAME, GRAPH_BOX, listRunMarks } from './frame.ts';
import { placeNodes } from './nodes.ts';
import { type Canvas, createCanvas, stamp } from './raster/canvas.ts';
import { createGif } from './raster/gif.ts';
import { renderMarks } from './raster/marks.ts';
import { createPalette } from './raster/palette.ts';
import { openRenderer } from './render.ts';
import { createScene } from './scene.ts';
import { drawSheet, planSheet } from './sheet.ts';

/** A graph to draw. */
export interface StageSettings {
  readonly graph: Graph;
  /** The community of each node; null to hide communities. */
  readonly communities: ArrayLike<number> | null;
}

/** A run to draw. */
export interface DrawnRun {
  /** The caption of each picture, which names the graph, the algorithm and the run. */
  readonly caption: string;
  /** The values of all nodes for each round, starting at round 0. */
  readonly values: readonly Float64Array[];
  readonly goal: Goal;
}

/** The content of a run's files. */
export type Images = Readonly<Record<'gif' | 'png', Uint8Array>>;

/** Draws a run. The bytes depend only on the graph and the run. Throws the signal's reason if it aborts. */
export type Stage = (run: DrawnRun, signal?: AbortSignal) => Promise<Images>;

/** Opens the stage of a graph, in this thread or in others. */
export type OpenStage = (settings: StageSettings) => Promise<Stage>;

/** Lays out a graph, and renders its edges and names. */
export async function openStage({ graph, communities }: StageSettings): Promise<Stage> {
  const renderer = await openRenderer();
  const placed = placeNodes(renderer, graph, communities, GRAPH_BOX);
  const scene = createScene(graph, communities, placed);
  const pixels = renderer.pixels(backgroundSvg(scene));
  const palette = createPalette(pixels);
  const background = createCanvas(FRAME.width, FRAME.height);
  stamp(background, palette, { ...FRAME, pixels, stride: FRAME.width }, 0, 0);

  return async ({ caption, values, goal }, signal) => {
    const drawing = {
      scene,
      values,
      coloring: colorRun(values, goal),
      caption: scene.isLabeled ? `${caption} · values in the nodes, names below` : caption,
    };
    const frames = listFrames(values.length - 1);
    const sheet = planSheet(drawing);
    const listRoundMarks = createRoundMarks(drawing);
    const rounds = new Set([...frames, ...sheet.panels].map(({ round }) => round));
    const byRound = new Map([...rounds].map((round) => [round, listRoundMarks(round)]));
    const shared = listRunMarks(drawing);
    const all = [shared, sheet.marks, ...byRound.values()].flat();
    const drawMarks = renderMarks(renderer, palette, all);
    const base = copyOf(background);
    drawMarks(base, shared);

    function drawFrame(round: number): Canvas {
      const frame = copyOf(base);
      drawMarks(frame, byRound.get(round)!);
      return frame;
    }

    const panels = new Map(sheet.panels.map(({ round }) => [round, drawFrame(round)]));
    const gif = createGif(palette);
    for (const { round, milliseconds } of frames) {
      gif.add(panels.get(round) ?? drawFrame(round), milliseconds);
      await setImmediate();
      signal?.throwIfAborted();
    }
    return { gif: gif.finish(), png: drawSheet(sheet, panels, drawMarks, palette) };
  };
}

function copyOf(canvas: Canvas): Canvas {
  return { ...canvas, entries: canvas.entries.slice() };
}
