export { type Affected, countBytes, countNodes, hasNode } from './affected.ts';
export { createBreath } from './breath.ts';
export { runHandlers } from './handlers.ts';
export { createHistoryDecoder, type HistoryDecoder } from './history-decoder.ts';
export { createHistoryEncoder, type EncodedRun, type HistoryEncoder } from './history-encoder.ts';
export type { RoundFigures } from './kept-rounds.ts';
export { type OpenedRun, type OpenRun, openReplay } from './opened-run.ts';
export { createReplay } from './replay.ts';
