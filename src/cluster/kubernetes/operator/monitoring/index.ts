export { createLongestQueued } from './longest-queued.ts';
export { createMetrics, type LeaderFigures } from './metrics.ts';
export { serveMetrics } from './serve-metrics.ts';
export { type StateTrace, traceStates } from './trace-states.ts';
