/**
 * Reads stored results. location.ts opens a storage, simulations.ts finds the simulations in it, rows.ts reads their
 * runs, and runs-table.ts joins the runs into one table. `playAgain` verifies runs by repeating them, and archive/
 * packs and unpacks simulations.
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
