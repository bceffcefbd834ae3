/**
 * Single runs, on the server and in browsers.
 *
 * replay.ts plays a run again from its seed, and handlers.ts answers the calls about it. A run's history travels in parts,
 * from history-encoder.ts to history-decoder.ts.
 *
 * The decoder and affected.ts are imported by their paths: this file would bring the model and its schemas into the
 * first view of the page.
 */
export { type OpenedRun, type OpenRun, openReplay, runHandlers } from './handlers.ts';
export { createHistoryEncoder, type EncodedRun, type HistoryEncoder } from './history-encoder.ts';
export { createReplay } from './replay.ts';
export { yielding } from './yield.ts';
