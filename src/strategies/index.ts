export { isEstablished, type LoadedStrategy } from './algorithms.ts';
export {
  createKnowledgeLookup,
  type DescribedStrategy,
  describeStrategy,
  type Knowledge,
  type KnowledgeLookup,
  knowledge,
} from './describe-strategy.ts';
export {
  isAllKeyword,
  listAlgorithmNames,
  parseAlgorithmName,
  resolveAlgorithmName,
} from './name.ts';
export { executions } from './parameters.ts';
export type { Measure, ParameterSchema, Parameters, Strategy } from './strategy.ts';
export type { NodeMeasures } from './view.ts';
export { weigh } from './weights.ts';
