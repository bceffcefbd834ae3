export { binomialTail, quantileInterval, shareInterval } from './binomial.ts';
export { boundedMeanTest } from './bounded-mean.ts';
export {
  countDelays,
  countIn,
  createDelayRecorder,
  type Delays,
  delayQuantile,
  formatDelays,
  parseDelays,
  poolDelays,
  surroundingEdges,
} from './delays.ts';
export {
  createHistogram,
  type Histogram,
  histogramQuantile,
  mergeHistogram,
  recordInHistogram,
} from './histogram.ts';
export {
  delayQuantileInterval,
  type LateCount,
  lateShareInterval,
  minRunsForQuantile,
  type ShareTest,
  testLateShare,
} from './late-share.ts';
export { rateInterval } from './rate.ts';
export {
  pairedMeans,
  ratioInterval,
  ratioProbability,
  runsNeeded,
  sameRatioProbability,
  separateMeans,
  type TwoMeans,
} from './ratio-test.ts';
export { studentProbability, studentQuantile } from './student.ts';
export {
  differenceInterval,
  type Interval,
  MIN_VALUES_FOR_INTERVAL,
  mean,
  meanInterval,
  meanProbability,
  median,
  quantile,
  standardDeviation,
} from './summary.ts';
export { superiority } from './superiority.ts';
