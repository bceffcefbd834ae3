/** Draws runs in worker threads, which all graphs share. */
import pLimit from 'p-limit';
import { startWorkThread, type WorkThread } from '../../base/runtime/threads.ts';
import type { DrawnRun, Images, OpenStage, StageSettings } from './stage.ts';

/** A run for a thread. `settings` is null if it has that graph already. */
export interface StageRequest {
  readonly settings: StageSettings | null;
  readonly run: DrawnRun;
}

interface StageThread extends WorkThread<Images> {
  settings?: StageSettings;
}

/** Returns stages that draw in at most `count` threads. They start on demand, and end when the signal aborts. */
export function createStageThreads(count: number, signal: AbortSignal): OpenStage {
  const limit = pLimit(count);
  const idle: StageThread[] = [];

  async function draw(settings: StageSettings, run: DrawnRun): Promise<Images> {
    const worker: StageThread =
      idle.pop() ?? startWorkThread('src/simulator/pictures/stage.worker', null, signal);
    const request = { settings: worker.settings === settings ? null : settings, run };
    worker.thread.postMessage(request satisfies StageRequest);
    worker.settings = settings;
    const images = await worker.answer();
    idle.push(worker);
    return images;
  }

  return async (settings) => (run) => limit(draw, settings, run);
}
