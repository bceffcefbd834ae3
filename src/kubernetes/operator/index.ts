/**
 * The operator, which runs Simulations in a Kubernetes cluster.
 *
 * The code in lead/ elects a leader, which watches Simulations and reconciles them one at a time. decide/ contains a
 * pure function that maps the observed state of a Simulation to the actions to take. That function may first ask for
 * more information from the cluster: accept/ validates a new Simulation, and diagnose/ finds out why pods are not
 * running. objects/ creates the Jobs that run the pods, along with their Secret, Service and NetworkPolicy.
 */
export { readGraphs } from './accept/read-graphs.ts';
export { graphIndexOf } from './jobs.ts';
export { createObjectNames, JOB_INDEX, JOB_NAME, LABELS, MANAGER } from './names.ts';
export { runOperator } from './operator.ts';
export type { ParsedSimulation } from './simulation.ts';
export { parseRawSimulation } from './simulation.ts';
export type { SimulationStatus } from './status.ts';
