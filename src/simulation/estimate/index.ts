export type { Pods } from './cluster.ts';
export { keepsObjects } from './events.ts';
export type { Limits } from './fit.ts';
export { liveTimeText } from './live.ts';
export { type Needs, needsOf, type Way } from './needs.ts';
export {
  hostResources,
  liveResources,
  nodeOptions,
  type PodResources,
  runnerResources,
  workerResources,
} from './pods.ts';
export { modelOf, type RoundsEstimate } from './rounds.ts';
export { type SimulationSizes, sizesOf } from './sizes.ts';
export { namedViews } from './views.ts';
export { bytesText, coresText, countText, manyText, secondsText } from './words.ts';
export { measureSeconds } from './work.ts';
