export { isEstablished, type LoadedStrategy, type Strategies } from './algorithms.ts';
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
export { createParameterSchema, executions } from './parameters.ts';
export type { Measure, ParameterSchema, Parameters, Strategy, View } from './strategy.ts';
export type { NodeMeasures } from './view.ts';
export { weigh } from './weights.ts';
