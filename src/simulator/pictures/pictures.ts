import type { Content } from '../../storage/index.ts';
import { gexfKey, gifKey, pngKey, type RunPlace } from '../results/index.ts';
import { colorRun, type Goal } from './coloring.ts';
import { backgroundSvg, type Drawing, GRAPH_BOX } from './frame.ts';
import { createGexf, type GexfSettings } from './gexf.ts';
import { drawGif } from './gif.ts';
import { isDrawn } from './limits.ts';
import { placeNodes } from './nodes.ts';
import { openRenderer, type Renderer } from './render.ts';
import { createScene, type Scene } from './scene.ts';
import { drawSheet } from './sheet.ts';

/** A run to draw. */
export interface PicturedRun {
  readonly place: RunPlace;
  /** The caption of each picture, which names the graph, the algorithm and the run. */
  readonly caption: string;
  /** The values of all nodes for each round, starting at round 0. */
  readonly values: readonly Float64Array[];
  readonly goal: Goal;
}

/** A picture to store. */
export interface PictureObject {
  readonly key: string;
  readonly content: Content;
  readonly contentType: string;
}

/** Draws runs on one graph, with the same layout in all pictures. */
export interface Pictures {
  /**
   * Yields one GEXF file per round and, if the graph is small enough (`isDrawn`), a GIF and a PNG. The output depends
   * only on the graph, the settings and the run. Throws the signal's reason if the signal aborts.
   */
  of(run: PicturedRun, signal: AbortSignal): AsyncGenerator<PictureObject>;
}

/** Creates the object that draws runs on a graph. The layout is computed for the first run, and then reused. */
export function createPictures(settings: GexfSettings): Pictures {
  const { graph, communities } = settings;
  const gexf = createGexf(settings);
  let stage: Promise<Stage> | null = null;

  async function open(): Promise<Stage> {
    const renderer = await openRenderer();
    const scene = createScene(
      graph,
      communities,
      placeNodes(renderer, graph, communities, GRAPH_BOX),
    );
    return { renderer, scene, ground: renderer.pixels(backgroundSvg(scene)) };
  }

  return {
    async *of({ place, caption, values, goal }, signal) {
      const integers = values.every((held) => held.every(Number.isSafeInteger));
      for (const [round, held] of values.entries()) {
        signal.throwIfAborted();
        yield {
          key: gexfKey(place, round),
          content: gexf(held, integers ? 'long' : 'double'),
          contentType: 'application/xml',
        };
      }
      if (!isDrawn(graph)) return;
      stage ??= open();
      const { renderer, scene, ground } = await stage;
      const drawing: Drawing = {
        scene,
        values,
        coloring: colorRun(values, goal),
        caption: scene.isLabeled ? `${caption} · values in the nodes, names below` : caption,
      };
      yield {
        key: gifKey(place),
        content: await drawGif(renderer, ground, drawing, signal),
        contentType: 'image/gif',
      };
      yield {
        key: pngKey(place),
        content: drawSheet(renderer, drawing),
        contentType: 'image/png',
      };
    },
  };
}

interface Stage {
  readonly renderer: Renderer;
  readonly scene: Scene;
  /** The rendered background, on which the nodes are drawn. */
  readonly ground: Uint8Array;
}
