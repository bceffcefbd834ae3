/**
 * One comparison behind `gossip run`, `compare`, `study` and the page.
 *
 * samples.ts collects the runs of one algorithm with one set of parameters on one graph. groups.ts groups samples by
 * their conditions and chooses the baseline of each group. contrast.ts pairs the runs of a sample with those of its
 * baseline, and tests the difference in one outcome.
 *
 * trend/ draws any outcome against any variable, and choice/ finds the cheapest combination that meets requirements.
 * Both identify samples by the variables of trend/variables.ts.
 *
 * The rest are views of these groups. summary-rows.ts has the rows of `gossip run`, and timed-summary.ts those in time.
 * comparison.ts adds ranks on each graph
 * and over series of graphs; texts/ turns it into sentences and tables, and message.ts into a response for the page.
 */

export { criteriaOf } from './choice/choice.ts';
export type { ComparedGraph, ComparedRow } from './compared-graph.ts';
export type { ComparedSeries } from './compared-series.ts';
export { type Comparison, type ComparisonRequest, compare, partsOf } from './comparison.ts';
export { baselineOf } from './groups.ts';
export { withoutLate } from './late-runs.ts';
export { mainOutcomes } from './main-outcomes.ts';
export { comparisonMessage, trendMessage } from './message.ts';
export {
  type DescribedSample,
  describeSample,
  parametersText,
  type Sample,
  type SampledSimulation,
  samplesOf,
  samplesPlanned,
  samplesPlayed,
} from './samples.ts';
export {
  type RunsSummary,
  roundsOf,
  type SummarizedRun,
  summarize,
  summarizedRun,
} from './summarize.ts';
export { type SummaryRow, summaryRows } from './summary-rows.ts';
export type { OutcomeColumn } from './texts/outcome-columns.ts';
export { timedSummary } from './timed-summary.ts';
export { hasFaultsFor, lackText, statisticOf } from './trend/statistic.ts';
export { layoutOf } from './trend/trend.ts';
