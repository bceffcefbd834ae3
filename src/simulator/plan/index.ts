export { drawMeasurement, isDrawnMeasurement } from './measurement.ts';
export { fileOrderNotices, findFileOrderGraphs } from './notices.ts';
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
  type SimulationPlan,
  withMeasurement,
  withOneDraw,
  withRepetitions,
  withSeed,
} from './plan.ts';
export {
  type PlanInput,
  type PlannedSimulation,
  type Planning,
  planResources,
  type SimulationRequest,
} from './plan-resources.ts';
export { summarizeReadGraphs } from './read-summary.ts';
export {
  concurrentRunsFor,
  MAX_CONCURRENT_RUNS,
  MIN_WORK_FOR_THREADS,
  processesFor,
  rejectUnsplittable,
  type Sharing,
} from './sharing.ts';
