/**
 * Compares live measurements with their predictions. predict.ts simulates each live run in the event engine, summary.ts
 * pairs the measured and predicted values, and answer.ts turns the result into an `Answer`. latencies.ts exports the
 * measured latencies for use with the setting `latency`.
 */

export { lateSentences, liveAnswer, liveCells } from './answer.ts';
export { latencyTable } from './latencies.ts';
export { type LiveSample, withPredictions } from './predict.ts';
export { type LiveSummary, liveSummary } from './summary.ts';
