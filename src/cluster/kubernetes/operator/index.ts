export { readGraphs } from './accept/read-graphs.ts';
export { graphOf } from './jobs.ts';
export { GRAPH, type GraphObject, SIMULATION, type Simulation } from './kinds.ts';
export { JOB_INDEX, JOB_NAME, LABELS, MANAGER, namesOf } from './names.ts';
export type { SeenSimulation } from './observation.ts';
export { runOperator } from './operator.ts';
export { seenSimulation } from './seen-simulation.ts';
export type { SimulationStatus } from './status.ts';
