/**
 * The simulator: turns a user's request into stored results.
 *
 * - model/ says what nodes do, and engine/ simulates it. Both import none of the folders below.
 * - requests/ reads resources, validates a request, expands its lists, and writes it as YAML.
 * - networks/ resolves the graphs, nodes and latencies that a Simulation runs on.
 * - plan/ turns each Simulation into a plan, with all defaults resolved.
 * - studies/ reads and plans a study file, and generate/ makes the series of graphs that a study or a command asks for.
 * - manifests/ stores plans with their results, and rebuilds them from there.
 * - plugins/ loads the code that plans refer to, and programs/ wraps a user's program as a protocol.
 * - estimate/ predicts the time, memory and disk space that a plan needs.
 * - run/ splits a plan into runs and hands them to executors. Executors work in this thread, in worker threads, or on
 *   hosts that the caller provides.
 * - record/ turns each finished run into stored objects and a result row, in the formats of results/.
 * - pictures/ draws the rounds of a run.
 * - evidence/ decides whether runs have tested enough for a pass.
 * - checks/ judges the final state of a timed run, and fuzz/ searches for faults that make it fail.
 */

export { createRunRecord, toConfiguredAlgorithm } from './record/create-record.ts';
export {
  type Column,
  describeRuns,
  listLeadingColumns,
  mergeColumns,
} from './record/describe-runs.ts';
export { type CompletedRun, createRoundsRecorder, type RecordedRun } from './record/history.ts';
export { createDrawer, type Drawer } from './record/pictures.ts';
export { type RecordedExecution, recordedExecution } from './record/recorded-execution.ts';
export { createRecorder, readRow } from './record/recorder.ts';
export { formatExportCsv } from './record/rows.ts';
export { graphText, MAX_STORED_GRAPH_BYTES, readCode } from './record/sources.ts';
export { executeRun, type OnRound } from './run/executors/execute-run.ts';
export { createExecutor, type Executor, type RunSetup } from './run/executors/executor.ts';
export {
  type RecordingExecutor,
  type RecordingSetup,
  recordRounds,
} from './run/executors/recording-executor.ts';
export { announceBetweenness, createMeasurer, type Measurer } from './run/measures.ts';
export {
  type CompletedSimulation,
  countRuns,
  type FinishedSimulation,
  runSimulations,
  simulateRows,
} from './run/run.ts';
export { createRunSetup } from './run/run-setup.ts';
export { openDrawer } from './run/tasks.ts';
