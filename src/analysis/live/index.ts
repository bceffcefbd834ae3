/**
 * Predicted beside measured. predict.ts plays each live run again in the event engine, summary.ts sets the two side by
 * side, and texts.ts turns that into tables and sentences. latencies.ts writes what the hosts measured for `--latency`.
 */
export { latencyTable } from './latencies.ts';
export { type LiveSample, withPredictions } from './predict.ts';
export { type LiveSummary, liveSummary } from './summary.ts';
export { lateSentences, liveCaption, liveCells, liveTables } from './texts.ts';
