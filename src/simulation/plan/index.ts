export { type SimulationSpec, simulationSpec } from '../../model/settings.ts';
export { type Assignment, parseAssignment } from './assignment.ts';
export {
  claim,
  isSameSimulation,
  rejectNewerRules,
  withStoredCutOffRule,
} from './claim-manifest.ts';
export {
  alignPart,
  computeBlockSize,
  createManifest,
  type HistoryKind,
  type MeasuredGraph,
  resolveHistory,
  timestamp,
} from './create-manifest.ts';
export type { DeploymentSpec } from './deployment.ts';
export { drawSeed } from './draw-seed.ts';
export { prepareSimulatedGraph, type SimulatedGraph } from './graphs/connected-graph.ts';
export { type Connection, connectionText } from './graphs/connection.ts';
export { summarizeReadGraphs } from './graphs/read-summary.ts';
export {
  connectionOf,
  describeOutdated,
  endsCutOff,
  MAX_MANIFEST_BYTES,
  type Manifest,
  parseManifest,
  rulesOf,
  runsPerBlockOf,
  timedKindOf,
} from './manifest.ts';
export { drawMeasurement, isDrawnMeasurement } from './measurement.ts';
export type { Overrides } from './overrides.ts';
export {
  executionAt,
  indexOfRun,
  intersectParts,
  type Part,
  partOfAllRuns,
  partOfExecution,
  partOfGraph,
  partOfWorker,
  sizeOfPart,
} from './part.ts';
export {
  type PlannedGraph,
  plannedSetup,
  planOn,
  planSimulation,
  type SimulationPlan,
  withMeasurement,
  withRepetitions,
  withSeed,
} from './plan.ts';
export {
  type CustomCode,
  findBetweennessSample,
  findMissingCode,
  listCustomCode,
  planFromManifest,
  rejectUnavailableCode,
} from './plan-from-manifest.ts';
export {
  type PlannedSimulation,
  type Planning,
  planResources,
} from './plan-resources.ts';
export { isYaml, unusedReading } from './read-file.ts';
export {
  findFiles,
  type NamedBytes,
  openInMemory,
  parseResources,
  type Resources,
  readDocuments,
  readResources,
  rejectDuplicateNames,
} from './resources.ts';
export {
  concurrentRunsFor,
  MAX_CONCURRENT_RUNS,
  MIN_WORK_FOR_THREADS,
  processesFor,
  rejectTimedOnHosts,
  type Sharing,
} from './sharing.ts';
export {
  MAXIMUM_SEED,
  plainSimulation,
  type SimulationSource,
} from './simulation.ts';
export { simulationResource, splitResourceSpec } from './simulation-resource.ts';
