export type { Metric } from './metric.ts';
export { metricsText } from './metrics-text.ts';
