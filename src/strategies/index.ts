/**
 * The strategy directory, and how a node picks its partners. Simulated nodes and node services share this code.
 *
 * builtin/ has a file for each strategy, and strategy.ts the interface that they and users' strategies implement.
 * algorithms.ts loads one by name, and weights.ts or learner.ts apply it to a graph. partners/ draws by those weights.
 * conformance/ checks custom code. files/ finds strategies on disk, and is the only part that browsers cannot load.
 */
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
