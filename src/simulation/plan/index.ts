export { type SimulationSpec, simulationSpec } from '../../model/settings.ts';
export { type Assignment, parseAssignment } from './assignment.ts';
export { at } from './at.ts';
export { alignPart, blockSizeOf } from './block-size.ts';
export type { DeploymentSpec } from './deployment.ts';
export { drawSeed } from './draw-seed.ts';
export { type HistoryKind, historyOf } from './history.ts';
export { claim, isSameSimulation, refuseOtherRules } from './make-manifest.ts';
export {
  LARGEST_MANIFEST,
  type Manifest,
  parseManifest,
  rulesOf,
  runsPerBlockOf,
} from './manifest.ts';
export { type MeasuredGraph, manifestOf } from './manifest-of.ts';
export { type CustomCode, customCodeOf, missingCodeOf } from './model/custom-code.ts';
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
  withRepetitions,
  withSeed,
} from './plan.ts';
export { planOfManifest, refuseUnnamedCode, sampleOf } from './plan-of-manifest.ts';
export { type PlannedSimulation, planResources } from './plan-resources.ts';
export { readDocuments } from './read-documents.ts';
export { isYaml } from './read-file.ts';
export {
  type NamedBytes,
  parseResources,
  readResources,
  refuseDoubles,
} from './resources.ts';
export { FEW_EXCHANGES, processesFor, RUNS_AT_ONCE, runsFor, type Sharing } from './sharing.ts';
export {
  MAXIMUM_SEED,
  partsOf,
  plainSimulation,
  type SimulationSource,
  simulationResource,
} from './simulation.ts';
export { timestamp } from './timestamp.ts';
