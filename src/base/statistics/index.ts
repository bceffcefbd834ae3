export { binomialTail, quantileInterval, shareInterval } from './binomial.ts';
export { boundedMeanTest } from './bounded-mean.ts';
export { addTo, countIn, createHistogram, type Histogram, quantileOf } from './histogram.ts';
export { normalQuantile } from './normal.ts';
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
  FEWEST_FOR_INTERVAL,
  type Interval,
  mean,
  meanInterval,
  meanProbability,
  median,
  quantile,
  standardDeviation,
} from './summary.ts';
export { superiority } from './superiority.ts';
