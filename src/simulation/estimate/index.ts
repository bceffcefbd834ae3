export { chooseDeployment } from './choose-deployment.ts';
export type { Pods } from './cluster.ts';
export { keepsObjects } from './events.ts';
export type { Limits } from './fit.ts';
export { bytesText, coresText, countText, secondsText } from './format.ts';
export { liveTimeText } from './live.ts';
export { type ExecutionTarget, estimateNeeds, type Needs } from './needs.ts';
export {
  hostResources,
  liveResources,
  nodeOptions,
  type PodResources,
  runnerResources,
  workerResources,
} from './pods.ts';
export { modelGraphRounds, type RoundsEstimate } from './rounds.ts';
export { computeSimulationSizes, hasUnknownQueues, type SimulationSizes } from './sizes.ts';
export { measureSlowdown } from './slowdown.ts';
export { scaleTime } from './time.ts';
export { namedViews } from './views.ts';
export { measureSeconds } from './work.ts';
