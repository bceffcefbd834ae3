export { clusterDomain, createLookup } from './kubernetes/assignment/cluster-names.ts';
export { runnerMetrics } from './kubernetes/assignment/metrics.ts';
export { type PlayedAssignment, playAssignment } from './kubernetes/assignment/play-assignment.ts';
export {
  createProgressKeeper,
  type ProgressKeeper,
  type StorageTrouble,
} from './kubernetes/assignment/progress.ts';
export { openHosts, stopHosts } from './processes/addresses.ts';
export { type ProcessSettings, refuseOnProcesses } from './processes/process-settings.ts';
