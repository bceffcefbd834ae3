/**
 * The analysis pipeline behind `gossip run`, `compare`, `study`, the library and the web UI:
 *
 *     samples -> distinguish -> estimate -> question -> Answer
 *
 * samples.ts collects the runs of one algorithm with one set of parameters on one graph. distinguish/ finds the
 * variables in which samples differ. estimate.ts computes a statistic from their runs. kinds/ declares the differences
 * between round-based and timed simulations.
 *
 * There are four kinds of question: the summary (summary-rows.ts, timed-rows.ts), the ranking (groups.ts,
 * comparison.ts), the trend (trend/) and the choice (choice/). support/ raises an objection to any conclusion that the
 * runs do not support. answers/ turns each result into findings and an `Answer`, and json.ts, csv.ts and
 * message.ts turn it into machine-readable output.
 */

export { createComparisonAnswer, createComparisonAnswers } from './answers/comparison.ts';
export { parseCriteria } from './choice/choice.ts';
export type { ComparedGraph, ComparedRow } from './compared-graph.ts';
export type { ComparedSeries } from './compared-series.ts';
export { type Comparison, type ComparisonRequest, compare, splitByKind } from './comparison.ts';
export { resolveBaseline } from './groups.ts';
export { withoutLate } from './late-runs.ts';
export { answerMessage, comparisonMessage, trendMessage } from './message.ts';
export {
  buildCompletedSamples,
  buildPlannedSamples,
  buildSamples,
  type DescribedSample,
  parametersText,
  type Sample,
} from './samples.ts';
export { explainMissingOutcome, hasFaultsFor, parseStatistic, questionError } from './statistic.ts';
export {
  type RunsSummary,
  roundsOf,
  summarize,
} from './summarize.ts';
export { computeTrendLayout } from './trend/trend.ts';
