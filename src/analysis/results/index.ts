/**
 * Reads stored results. location.ts opens them, simulations.ts finds the simulations in them, and rows.ts reads their
 * runs, which runs-table.ts joins into one table. play-again.ts verifies runs, and archive/ packs and unpacks them.
 */
export { type Difference, roundsOf } from './difference.ts';
export { graphOf, graphsOf } from './graphs.ts';
export { openResults, type ResultsLocation } from './location.ts';
export { playAgain } from './play-again.ts';
export { rebuiltGraph, summarizedGraph } from './rebuilt-graph.ts';
export { rebuildSimulation } from './rebuilt-simulation.ts';
export { readRecords, readRows } from './rows.ts';
export { csvLines, jsonLines, type RunsTable, runsTable, withMeasures } from './runs-table.ts';
export { drawSample } from './sample.ts';
export {
  findSimulations,
  finishedRuns,
  type SimulationFilter,
  type StoredSimulation,
} from './simulations.ts';
export type { StoredRun } from './stored-run.ts';
export { differingFields, type Fields, fieldsOf, textOf } from './tell-apart.ts';
