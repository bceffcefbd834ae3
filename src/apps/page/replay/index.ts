export { type Affected, countBytes, countNodes, hasNode } from './affected.ts';
export { type OpenedRun, type OpenRun, openReplay, runHandlers } from './handlers.ts';
export type { RoundFigures } from './history-decoder.ts';
export { createHistoryDecoder, type HistoryDecoder } from './history-decoder.ts';
export { createHistoryEncoder, type EncodedRun, type HistoryEncoder } from './history-encoder.ts';
export { createReplay } from './replay.ts';
export { yielding } from './yield.ts';
