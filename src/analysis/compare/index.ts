/**
 * The analysis behind `gossip run`, `compare`, `study`, the library and the web UI. Each folder imports only those
 * before it:
 *
 *     data -> questions -> answers -> output
 *
 * data/ collects runs into samples, and estimates statistics from them. Its support/ looks for reasons to distrust a
 * value, kinds/ declares how round-based and timed simulations differ, and distinguish/ finds the variables in which
 * samples differ.
 *
 * questions/ has the four kinds of question: the summary (summary-rows.ts, timed-rows.ts), the ranking (groups.ts,
 * comparison.ts), the choice (choice/) and the trend (trend/). They share findings/: leads, failures and objections.
 *
 * answers/ turns the result of each into an `Answer` for people, and output/ into JSON, CSV and Protobuf messages.
 */

export { createComparisonAnswer, createComparisonAnswers } from './answers/comparison.ts';
export { withoutLate } from './data/late-runs.ts';
export { explainMissingOutcome, hasFaultsFor } from './data/missing-outcomes.ts';
export { parseStatistic, questionError } from './data/parse-statistic.ts';
export {
  buildCompletedSamples,
  buildPlannedSamples,
  buildSamples,
  type DescribedSample,
  parametersText,
  type Sample,
} from './data/samples.ts';
export { answerMessage, comparisonMessage, trendMessage } from './output/message.ts';
export { parseCriteria } from './questions/choice/choice.ts';
export type { ComparedGraph, ComparedRow } from './questions/compared-graph.ts';
export type { ComparedSeries } from './questions/compared-series.ts';
export {
  type Comparison,
  type ComparisonRequest,
  compare,
  splitByKind,
} from './questions/comparison.ts';
export { resolveBaseline } from './questions/groups.ts';
export {
  listRounds,
  type RunsSummary,
} from './questions/summarize.ts';
export { computeTrendLayout } from './questions/trend/trend.ts';
