export { type SimulationSpec, simulationSpec } from '../../model/settings.ts';
export { type Assignment, parseAssignment } from './assignment.ts';
export { claim, isSameSimulation, refuseOtherRules, withStoredEnds } from './claim-manifest.ts';
export type { DeploymentSpec } from './deployment.ts';
export { drawSeed } from './draw-seed.ts';
export { type Connection, connectionText } from './graphs/connection.ts';
export { type PlayedGraph, playedGraph } from './graphs/parts.ts';
export { readLines } from './graphs/read-lines.ts';
export {
  connectionOf,
  describeOutdated,
  endsCutOff,
  LARGEST_MANIFEST,
  type Manifest,
  parseManifest,
  rulesOf,
  runsPerBlockOf,
  timedKindOf,
} from './manifest.ts';
export {
  alignPart,
  blockSizeOf,
  type HistoryKind,
  historyOf,
  type MeasuredGraph,
  manifestOf,
  timestamp,
} from './manifest-of.ts';
export { drawMeasurement, isDrawnMeasurement } from './measurement.ts';
export { withoutOrderNotice } from './notices.ts';
export type { Overrides } from './overrides.ts';
export {
  executionAt,
  overlapOf,
  type Part,
  partOfExecution,
  partOfGraph,
  placeOfRun,
  shareOf,
  sizeOfPart,
  wholeOf,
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
  customCodeOf,
  missingCodeOf,
  planOfManifest,
  refuseUnnamedCode,
  sampleOf,
} from './plan-of-manifest.ts';
export {
  type PlannedSimulation,
  type Planning,
  planResources,
} from './plan-resources.ts';
export { isYaml, unusedReading } from './read-file.ts';
export {
  findFiles,
  type NamedBytes,
  parseResources,
  type Resources,
  readDocuments,
  readResources,
  refuseDoubles,
} from './resources.ts';
export {
  EXCHANGES_AN_EVENT,
  FEW_EXCHANGES,
  processesFor,
  RUNS_AT_ONCE,
  refuseTimeOnHosts,
  runsFor,
  type Sharing,
} from './sharing.ts';
export {
  MAXIMUM_SEED,
  partsOf,
  plainSimulation,
  type SimulationSource,
  simulationResource,
} from './simulation.ts';
