/**
 * Replays single runs, both on the server and in browsers.
 *
 * replay.ts simulates a run again from its seed, and handlers.ts implements the RPCs for inspecting it. A run's history
 * is streamed in parts, which history-encoder.ts encodes and history-decoder.ts decodes.
 *
 * Import the decoder and affected.ts directly by path. Importing them through this file would pull the model and its
 * schemas into the initial bundle of the web UI.
 */
export { type OpenedRun, type OpenRun, openReplay, runHandlers } from './handlers.ts';
export { createHistoryEncoder, type EncodedRun, type HistoryEncoder } from './history-encoder.ts';
export { createReplay } from './replay.ts';
export { yielding } from './yield.ts';
