/**
 * Reads stored results. location.ts opens a storage, simulations.ts finds the simulations in it, rows.ts reads their
 * runs, and runs-table.ts joins the runs into one table. `repeatRuns` verifies runs by repeating them, and archive/
 * packs and unpacks simulations.
 */
export { formatDifference, matchesStored, parseRounds } from './difference.ts';
export { collectFields, formatFields } from './fields.ts';
export { loadManifestGraph, loadManifestGraphs } from './graphs.ts';
export { openResults, type ResultsLocation } from './location.ts';
export { rebuildGraph, summarizedGraph } from './rebuilt-graph.ts';
export { type RebuildOptions, rebuildSimulation } from './rebuilt-simulation.ts';
export { compareLastRun, repeatRuns } from './repeat-runs.ts';
export { readRecords, readRows } from './rows.ts';
export { csvLines, jsonLines, type RunsTable, runsTable, withMeasures } from './runs-table.ts';
export { drawSample } from './sample.ts';
export {
  findSimulations,
  finishedRuns,
  hasManifest,
  type SimulationFilter,
  type SimulationWithManifest,
  type StoredSimulation,
} from './simulations.ts';
export type { StoredRun } from './stored-run.ts';
