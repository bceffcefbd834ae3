/**
 * The operator, which plays Simulations in a cluster.
 *
 * lead/ elects a leader, which watches Simulations and reconciles one at a time. decide/ is a pure function from an
 * observation to a decision. It may first need a lookup: accept/ checks a new Simulation, and diagnose/ finds out why
 * pods do not run. objects/ makes the pods, through Jobs, with their Secret, Service and NetworkPolicy.
 */
export { readGraphs } from './accept/read-graphs.ts';
export { graphOf } from './jobs.ts';
export { JOB_INDEX, JOB_NAME, LABELS, MANAGER, namesOf } from './names.ts';
export { runOperator } from './operator.ts';
export type { ParsedSimulation } from './simulation.ts';
export { parseRawSimulation } from './simulation.ts';
export type { SimulationStatus } from './status.ts';
