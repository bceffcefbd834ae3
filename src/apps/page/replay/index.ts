/**
 * Single runs, on the server and in browsers.
 *
 * replay.ts plays a run again from its seed, and handlers.ts answers the calls about it. A run's history travels in parts,
 * from history-encoder.ts to history-decoder.ts.
 */
export { type Affected, countBytes, countNodes, hasNode } from './affected.ts';
export { type OpenedRun, type OpenRun, openReplay, runHandlers } from './handlers.ts';
export type { RoundFigures } from './history-decoder.ts';
export { createHistoryDecoder, type HistoryDecoder } from './history-decoder.ts';
export { createHistoryEncoder, type EncodedRun, type HistoryEncoder } from './history-encoder.ts';
export { createReplay } from './replay.ts';
export { yielding } from './yield.ts';
