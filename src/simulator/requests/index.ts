export type { DeploymentSpec } from './deployment.ts';
export { parseRequest, type Request, startWithValues } from './parse-request.ts';
export { isYaml, unusedReading } from './read-file.ts';
export { readTables } from './read-tables.ts';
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
  MAXIMUM_SEED,
  plainSimulation,
  type SimulationSource,
} from './simulation.ts';
export { simulationResource, splitResourceSpec } from './simulation-resource.ts';
