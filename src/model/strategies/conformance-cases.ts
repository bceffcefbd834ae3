import { deriveKey, sequence } from '../../base/random/index.ts';
import { createParameterSchema } from './parameters.ts';
import {
  MEASURES,
  type Measure,
  type ParameterSchema,
  type Parameters,
  type Strategy,
} from './strategy.ts';

/** A test case: an example node and a set of parameter values. */
export interface StrategyCase {
  /** Describes the node and the parameters. */
  readonly name: string;
  readonly node: ExampleNode;
  readonly parameters: Parameters;
  /** The number of exchanges to simulate before calling `weigh`; 0 unless the strategy learns. */
  readonly exchanges: number;
}

/** The numbers of exchanges with which learning strategies are tested. */
const EXCHANGES = [0, 6];

/**
 * Creates the test cases: every example node with the default parameters, and with each parameter in turn set to each
 * of its extreme values.
 */
export function createStrategyCases(strategy: Strategy): StrategyCase[] {
  const defaults = Object.fromEntries(
    Object.entries(strategy.parameters).map(([name, schema]) => [name, schema.default]),
  );
  const changes = Object.entries(strategy.parameters).flatMap(([name, schema]) =>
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
 * Returns the extreme values of a parameter. For a number, these are its bounds (plus or minus one million if
 * unbounded) and the values just inside them. For a string, they are all allowed values.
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

/** The measures of one neighbor of a node in community 0, within the ranges documented on `Measure`. */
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
    })),
    node('3 neighbors with 10,000,000 neighbors each', 3, (k) => ({
      degree: 1e7,
      sameCommunity: k === 0 ? 1 : 0,
      community: k * 50_000,
      communityProbability: 1e-7,
      betweenness: 1,
      eigenvector: 1,
      hubScore: 1,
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
 * Returns a random neighbor. Some measures are rounded to 4 decimals, as in the original Python implementation, so that
 * a few of them are 0.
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
    ...fixed,
  };
}

function rounded(value: number): number {
  return Math.round(value * 1e4) / 1e4;
}
