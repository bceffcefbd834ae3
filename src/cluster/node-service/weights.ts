import { GossipError, inputError } from '../../base/errors/index.ts';
import { quoteInput } from '../../base/schema/index.ts';
import type { MemoryKind } from '../../model/index.ts';
import {
  createParameterSchema,
  executions,
  type LoadedStrategy,
  type Measure,
  type Parameters,
  type View,
} from '../../model/strategies/index.ts';
import { openStrategies } from '../../simulation/plugins/index.ts';
import { type NodeEnvironment, VARIABLE_OF_MEASURE } from './environment.ts';

/** The partner selection weights that an algorithm gives to the neighbors of one node. */
export interface NodeWeights {
  readonly memory: MemoryKind;
  /** The parameter combinations to sweep, in the order in which they are run. */
  readonly executions: readonly Parameters[];
  /**
   * Returns the neighbors' weights for one parameter combination. Returns null if the algorithm uses uniform weights at
   * every node of the graph. It is not enough that this node's own weights are uniform.
   */
  weigh(execution: number): Float64Array | null;
}

/** The swept parameters and their environment variables. The last parameter varies fastest. */
const SWEPT = [
  ['factor', 'FACTOR'],
  ['priorPartnerFactor', 'PRIOR_PARTNER_FACTOR'],
  ['weightingParamA', 'WEIGHTING_PARAM_A'],
] as const;

/**
 * Loads a node's algorithm, and validates it by computing the neighbors' weights for every parameter combination.
 *
 * @throws GossipError that names the invalid variable
 */
export async function loadWeights(
  environment: NodeEnvironment,
  warn: (text: string) => void,
): Promise<NodeWeights> {
  const algorithm = await withVariablePrefix('ALGORITHM', () =>
    openStrategies(environment.strategyDirectories).load(environment.algorithm),
  );
  const { strategy } = algorithm;
  if (strategy.learning !== undefined) {
    throw inputError(
      `ALGORITHM ${algorithm.name} learns from exchanges, which published nodes (nodes that speak the original Python protocol) cannot do: simulate it with gossip run instead`,
    );
  }
  if (strategy.attributes?.length || strategy.edgeAttributes?.length) {
    throw inputError(
      `ALGORITHM ${algorithm.name} reads attributes of nodes or edges, which published nodes (nodes that speak the original Python protocol) do not have: simulate it with gossip run instead`,
    );
  }
  const measures = measuresFor(algorithm, environment);
  const combinations = listParameterCombinations(algorithm, environment);
  if (algorithm.parameters.favor !== undefined && environment.favor === undefined) {
    warn(
      'FAVOR is not set, so the parameter "factor" favors partners inside the community; to favor partners outside the community, as the originally published runs did, set FAVOR=outside',
    );
  }
  const degree = environment.neighbors.length;
  const view = { degree, measures } as View;

  function weigh(execution: number): Float64Array | null {
    const weights = new Float64Array(degree);
    strategy.weigh(view, combinations[execution], weights);
    const invalidIndex = weights.findIndex((weight) => !(weight >= 0 && weight < Infinity));
    if (invalidIndex !== -1) {
      throw inputError(
        `ALGORITHM ${algorithm.name} gives the neighbor ${environment.neighbors[invalidIndex]} the weight ${weights[invalidIndex]}: a weight must be finite and not negative (run "gossip strategies check" to test the strategy further)`,
      );
    }
    const [first] = weights;
    const isUniform = first > 0 && weights.every((weight) => weight === first);
    return isUniform && strategy.measures.length === 0 ? null : weights;
  }

  for (const execution of combinations.keys()) weigh(execution);
  return { memory: algorithm.memory, executions: combinations, weigh };
}

function measuresFor(
  { name, strategy }: LoadedStrategy,
  environment: NodeEnvironment,
): Readonly<Record<Measure, Float64Array>> {
  const measures: Partial<Record<Measure, Float64Array>> = {};
  for (const measure of strategy.measures) {
    const list = environment.measures[measure];
    if (list === undefined) {
      const variable = VARIABLE_OF_MEASURE[measure];
      throw inputError(
        measure === 'sameCommunity'
          ? `${variable} is missing: ALGORITHM ${name} needs the names of the neighbors in this node's community (set it to an empty string if there are none)`
          : `${variable} is missing or empty: ALGORITHM ${name} needs a number for each of the ${environment.neighbors.length} neighbors`,
      );
    }
    measures[measure] = list;
  }
  return measures as Record<Measure, Float64Array>;
}

function listParameterCombinations(
  algorithm: LoadedStrategy,
  { sweeps, favor }: NodeEnvironment,
): Parameters[] {
  const lists: Record<string, readonly (number | string)[]> = {};
  for (const [parameter, variable] of SWEPT) {
    if (algorithm.parameters[parameter] === undefined) continue;
    const list = sweeps[parameter];
    if (list === undefined) {
      throw inputError(
        `${variable} is missing or empty: ALGORITHM ${algorithm.name} needs one number, or several to sweep, separated by commas`,
      );
    }
    lists[parameter] = [...list];
    for (const value of list) check(algorithm, parameter, variable, value);
  }
  if (favor !== undefined && algorithm.parameters.favor !== undefined) {
    check(algorithm, 'favor', 'FAVOR', favor);
    lists.favor = [favor];
  }
  return executions(algorithm, lists);
}

function check(
  { parameters }: LoadedStrategy,
  parameter: string,
  variable: string,
  value: number | string,
): void {
  const result = createParameterSchema(parameters[parameter]).safeParse(value);
  if (result.success) return;
  const given = typeof value === 'number' ? value : value === '' ? 'empty' : quoteInput(value);
  throw inputError(`${variable} is ${given}: ${result.error.issues[0].message}`);
}

async function withVariablePrefix<T>(variable: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    throw new GossipError(error.code, `${variable}: ${error.message}`, { cause: error });
  }
}
