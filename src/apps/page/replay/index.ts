export { type Affected, countBytes, countNodes, hasNode } from './affected.ts';
export { runHandlers } from './handlers.ts';
export { createHistoryDecoder, type HistoryDecoder } from './history-decoder.ts';
export { createHistoryEncoder, type EncodedRun, type HistoryEncoder } from './history-encoder.ts';
export { type OpenedRun, type OpenRun, openReplay } from './opened-run.ts';
export { createReplay } from './replay.ts';
export type { RoundFigures } from './round-cache.ts';
export { createBreath } from './yield.ts';
