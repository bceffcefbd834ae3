import type { Content } from '../../storage/index.ts';
import { gexfKey, gifKey, pngKey, type RunPlace } from '../results/index.ts';
import { createGexf, type GexfSettings } from './gexf.ts';
import { isDrawn } from './limits.ts';
import type { DrawnRun, OpenStage, Stage } from './stage.ts';

/** A run to draw, and where its pictures go. */
export interface PicturedRun extends DrawnRun {
  readonly place: RunPlace;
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

/** A process that draws only in other threads need not load the renderer. */
const openStageHere: OpenStage = async (settings) =>
  (await import('./stage.ts')).openStage(settings);

/** Creates the object that draws runs on a graph. Its stage is opened for the first run, and then reused. */
export function createPictures(settings: GexfSettings, openStage = openStageHere): Pictures {
  const { graph, communities } = settings;
  const gexf = createGexf(settings);
  let stage: Promise<Stage> | null = null;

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
      stage ??= openStage({ graph, communities });
      const { gif, png } = await (await stage)({ caption, values, goal }, signal);
      yield { key: gifKey(place), content: gif, contentType: 'image/gif' };
      yield { key: pngKey(place), content: png, contentType: 'image/png' };
    },
  };
}
