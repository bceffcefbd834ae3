/**
 * The simulation layer: turns a user's request into stored results.
 *
 * plan/ validates Simulation resources and graphs, and turns them into plans; plugins/ loads the code that they refer
 * to. estimate/ predicts the time, memory and disk space that a plan needs. run/ splits a plan into runs and hands them
 * to executors, which work in this thread, in worker threads, or on hosts that the caller provides. record/ turns each
 * finished run into objects and a row, and writes them to storage/ (a folder or S3). pictures/ draws the rounds of a
 * run.
 */
export {
  type Column,
  describeRuns,
  firstColumnsOf,
  mergeColumns,
} from './record/describe-runs.ts';
export { createRoundsRecorder, type PlayedRun, type RecordedRun } from './record/history.ts';
export { createDrawer, type Drawer } from './record/pictures.ts';
export { playedAlgorithm, recordOf } from './record/record-of.ts';
export { type RecordedExecution, recordedExecution } from './record/recorded-execution.ts';
export { createRecorder, readRow } from './record/recorder.ts';
export { runsCsvOf } from './record/rows.ts';
export { graphText, readCode } from './record/sources.ts';
export { setupOf } from './run/interruptible-setup.ts';
export { announceBetweenness, createMeasurer, type Measurer } from './run/measures.ts';
export { type OnRound, playRun } from './run/players/play-run.ts';
export { createPlayer, type Player, type RunSetup } from './run/players/player.ts';
export {
  type RecordingPlayer,
  type RecordingSetup,
  recordRounds,
} from './run/players/recording-player.ts';
export {
  countRuns,
  type FinishedSimulation,
  type PlayedSimulation,
  playRows,
  runSimulations,
} from './run/run.ts';
export { drawerOf } from './run/tasks.ts';
