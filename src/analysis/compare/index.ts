export { isPlain, PLAIN_TEXTS } from './behavior-texts.ts';
export type { ComparedGraph, ComparedRow } from './compared-graph.ts';
export type { ComparedSeries } from './compared-series.ts';
export { type Comparison, compare } from './comparison.ts';
export { baselineOf } from './default-baseline.ts';
export { comparisonMessage } from './message.ts';
export { parametersText } from './parameters-text.ts';
export { report } from './report.ts';
export type { ReportRow } from './report-row.ts';
export type { DescribedSample, Sample } from './sample.ts';
export { describeSample, type SampledSimulation, samplesOf } from './samples-of.ts';
export {
  type RunsSummary,
  roundsOf,
  type SummarizedRun,
  summarize,
  summarizedRun,
} from './summarize.ts';
export { endText } from './texts/behavior-names.ts';
