/**
 * Predicted beside measured. predict.ts plays each live run again in the event engine, summary.ts sets the two side by
 * side, and answer.ts turns that into an Answer. latencies.ts writes what the hosts measured for `--latency`.
 */

export { lateSentences, liveAnswer, liveCells } from './answer.ts';
export { latencyTable } from './latencies.ts';
export { type LiveSample, withPredictions } from './predict.ts';
export { type LiveSummary, liveSummary } from './summary.ts';
