export type { LoadedStrategy, Strategies } from './algorithms.ts';
export {
  createKnowledge,
  type DescribedStrategy,
  describeStrategy,
  type Knowledge,
  knowledge,
} from './described.ts';
export { namesOf, parseAlgorithmName } from './name.ts';
export { executions, zodOfParameter } from './parameters.ts';
export type { Measure, ParameterSchema, Parameters, Strategy, View } from './strategy.ts';
export type { NodeMeasures } from './view.ts';
export { weigh } from './weights.ts';
