import { deriveKey, sequence } from '../../base/random/index.ts';
import { createParameterSchema } from '../parameters.ts';
import type { Measure, ParameterSchema, Parameters, Strategy } from '../strategy.ts';
import { MEASURES } from '../strategy.ts';

/** A test case: an example node and a set of parameter values. */
export interface StrategyCase {
  /** Describes the node and the parameters. */
  readonly name: string;
  readonly node: ExampleNode;
  readonly parameters: Parameters;
  /** The number of exchanges to simulate before calling `weigh`; 0 unless the strategy learns. */
  readonly exchanges: number;
}

/** Each test case for a learning strategy is run twice: without any exchanges, and after six exchanges. */
const EXCHANGES = [0, 6];

/**
 * Creates the test cases for a strategy. Every example node is tested with the default parameters, and with each
 * extreme value of each parameter. Only one parameter at a time is set to an extreme value.
 */
export function createStrategyCases(strategy: Strategy): StrategyCase[] {
  const schemas = Object.entries(strategy.parameters ?? {});
  const defaults = Object.fromEntries(schemas.map(([name, schema]) => [name, schema.default]));
  const changes = schemas.flatMap(([name, schema]) =>
    extremes(schema).map((value) => ({ [name]: value })),
  );
  return exampleNodes().flatMap((node) =>
    [{}, ...changes].flatMap((change) => {
      const parameters = { ...defaults, ...change };
      const words = Object.entries(parameters).map(([name, value]) => `${name} ${value}`);
      const counts = strategy.learning === undefined ? [0] : EXCHANGES;
      return counts.map((exchanges) => {
        const after = exchanges === 0 ? [] : [`after ${exchanges} exchanges`];
        return { name: [node.name, ...words, ...after].join(', '), node, parameters, exchanges };
      });
    }),
  );
}

/**
 * Returns the extreme values of a parameter, for testing. For a numeric parameter, these are its bounds and the values
 * just inside the bounds. A missing bound counts as plus or minus one million. For a string parameter, all allowed
 * values are returned.
 */
function extremes(schema: ParameterSchema): (number | string)[] {
  if (schema.type === 'string') return [...schema.enum];
  const low = schema.exclusiveMinimum ?? schema.minimum ?? -1e6;
  const high = schema.maximum ?? 1e6;
  const valid = createParameterSchema(schema);
  const candidates = [low, low + step(low), high - step(high), high];
  return candidates.filter((value) => valid.safeParse(value).success);
}

function step(bound: number): number {
  return 1e-9 * Math.max(1, Math.abs(bound));
}

/** A node to test strategies on. Each array has one entry per neighbor. */
interface ExampleNode {
  readonly name: string;
  readonly degree: number;
  readonly measures: Readonly<Record<Measure, Float64Array>>;
}

/**
 * The measures of one neighbor of an example node. The example node is assumed to be in community 0. Each value is
 * within the range documented on `Measure`.
 */
type Neighbor = Record<Measure, number>;

/**
 * Returns example nodes with random neighbors, followed by nodes whose neighbors have extreme measures. The result is
 * deterministic.
 */
function exampleNodes(): ExampleNode[] {
  const random = sequence(deriveKey([1]));
  return [
    ...[1, 2, 3, 17, 300].map((degree) =>
      node(`${degree} random neighbor${degree === 1 ? '' : 's'}`, degree, () => neighbor(random)),
    ),
    node("17 neighbors, all in the node's community", 17, () =>
      neighbor(random, { community: 0, sameCommunity: 1 }),
    ),
    node('17 neighbors, all in one other community', 17, () =>
      neighbor(random, { community: 3, sameCommunity: 0 }),
    ),
    node('3 neighbors whose measures are 0 or as low as possible', 3, () => ({
      degree: 1,
      sameCommunity: 0,
      community: 1,
      communityProbability: 1,
      betweenness: 0,
      eigenvector: 0,
      hubScore: 0,
      commonNeighbors: 0,
      plannedRounds: 0,
    })),
    node('3 neighbors with 10,000,000 neighbors each', 3, (k) => ({
      degree: 1e7,
      sameCommunity: k === 0 ? 1 : 0,
      community: k * 50_000,
      communityProbability: 1e-7,
      betweenness: 1,
      eigenvector: 1,
      hubScore: 1,
      commonNeighbors: 2,
      plannedRounds: k === 0 ? 2 ** 31 - 1 : 0,
    })),
  ];
}

function node(name: string, degree: number, make: (k: number) => Neighbor): ExampleNode {
  const neighbors = Array.from({ length: degree }, (_, k) => make(k));
  const columns = MEASURES.map((measure) => [
    measure,
    Float64Array.from(neighbors, (entry) => entry[measure]),
  ]);
  return { name, degree, measures: Object.fromEntries(columns) };
}

/**
 * Returns a neighbor with random measures. Betweenness and hub score are rounded to 4 decimals, as in the original
 * Python implementation, so that some neighbors get a value of exactly 0.
 */
function neighbor(random: () => number, fixed: Partial<Neighbor> = {}): Neighbor {
  const community = Math.floor(random() * 4);
  const degree = 1 + Math.floor(1 / (random() + 0.001));
  return {
    degree,
    community,
    sameCommunity: community === 0 ? 1 : 0,
    communityProbability: (1 + Math.floor(random() * degree)) / degree,
    betweenness: rounded(random() ** 8),
    eigenvector: random(),
    hubScore: rounded(random() / 1000),
    commonNeighbors: degree >> 2,
    plannedRounds: degree % 32,
    ...fixed,
  };
}

function rounded(value: number): number {
  return Math.round(value * 1e4) / 1e4;
}
