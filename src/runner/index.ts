export { clusterDomain, createLookup } from './assigned/cluster-names.ts';
export { runnerMetrics } from './assigned/metrics.ts';
export { type PlayedAssignment, playAssignment } from './assigned/play-assignment.ts';
export {
  createProgressKeeper,
  type ProgressKeeper,
  type StorageTrouble,
} from './assigned/progress.ts';
export { type KeepingPlayer, type KeptSetup, keepRounds } from './keeping-player.ts';
export { announceBetweenness, createMeasurer, type Measurer } from './measures.ts';
export { playRows } from './play-rows.ts';
export { openHosts, stopHosts } from './players/addresses.ts';
export { type OnRound, playRun } from './players/play-run.ts';
export { createPlayer, type Player, type RunSetup } from './players/player.ts';
export { type ProcessSettings, refuseOnProcesses } from './players/process-settings.ts';
export { type Column, describeRuns, mergeColumns } from './record/describe-runs.ts';
export { createRoundsKeeper, type KeptRun } from './record/kept-rounds.ts';
export { readRow } from './record/kept-runs.ts';
export { createDrawer, type Drawer } from './record/pictures.ts';
export { createRecorder } from './record/record.ts';
export { playedAlgorithm, recordOf } from './record/record-of.ts';
export { type RecordedExecution, recordedExecution } from './record/recorded.ts';
export { runsCsvOf } from './record/rows.ts';
export { graphText, readCode } from './record/sources.ts';
export {
  countRuns,
  type FinishedSimulation,
  type PlayedSimulation,
  runSimulations,
} from './run.ts';
export { setupOf } from './run-setup.ts';
export { drawerOf } from './tasks.ts';
export { tryRounds } from './trial.ts';
export type { NodeMeasures } from './view.ts';
export { weigh } from './weights.ts';
