import { bytesToHex } from '@noble/hashes/utils.js';
import { GossipError, inputError, msg, withPlace } from '../base/errors/index.ts';
import { fingerprint } from '../base/plugins/hashes.ts';
import { createSha256 } from '../base/runtime/sha256.ts';
import { parseDecimal } from '../base/schema/index.ts';
import type { Graph } from '../graph/index.ts';
import type { Algorithms, LoadedStrategy } from '../strategies/algorithms.ts';
import { createLearnerFactory } from '../strategies/learner.ts';
import { resolveAlgorithmName } from '../strategies/name.ts';
import { createParameterSchema, executions } from '../strategies/parameters.ts';
import type { Learner } from '../strategies/partners/learner.ts';
import type { MemoryKind } from '../strategies/partners/memory.ts';
import { warnOfIgnoredFields } from '../strategies/shape.ts';
import type { ParameterSchema, Parameters, View } from '../strategies/strategy.ts';
import { diagnoseHook } from '../strategies/undeclared.ts';
import { parseNodeNumber } from '../transport/names.ts';
import { warnOfTimetable } from './clock/period.ts';
import { formatInput, listProblems, type NodeSettings } from './settings.ts';

/** The partner selection weights that an algorithm gives to the neighbors of one node. */
export interface RowWeights {
  readonly memory: MemoryKind;
  /** The parameter combinations to sweep, in the order in which they are run. */
  readonly executions: readonly Parameters[];
  /**
   * Returns the neighbors' weights for one parameter combination. Returns null if the algorithm uses uniform weights at
   * every node of the graph. It is not enough that this node's own weights are uniform.
   *
   * @param areAllUniform whether the other nodes' weights are uniform. Default: true if the strategy reads no measures
   */
  weigh(execution: number, areAllUniform?: boolean): Float64Array | null;
  /** Creates the state of a strategy that learns, for one parameter combination and `createRow`. Otherwise null. */
  readonly createLearner: ((execution: number, row: Graph) => Learner) | null;
  /** The ids of the node and its neighbors. Undefined unless the strategy learns. */
  readonly numbers?: readonly number[];
}

/** The algorithm of a node, with the weights for the neighbors of its settings. */
export interface NodeWeights extends RowWeights {
  /** The canonical name of the algorithm. */
  readonly algorithm: string;
  /** The hash of the strategy's files; null unless they are custom. */
  readonly codeHash: string | null;
  /** See `NodeState`. */
  readonly learningHash: string;
  /** Whether the strategy reads measures. Only the neighbors of the settings have them. */
  readonly needsMeasures: boolean;
  /** Returns the weights for other neighbors. If the strategy fails for them, that is logged, and they are uniform. */
  forNeighbors(names: readonly string[]): RowWeights;
}

/**
 * Loads a node's algorithm, and validates it by computing the neighbors' weights for every parameter combination.
 *
 * @param openStrategies returns the strategies that the node may use
 * @throws GossipError that names each option that the algorithm misses or rejects
 */
export async function loadWeights(
  settings: NodeSettings,
  openStrategies: () => Algorithms,
): Promise<NodeWeights> {
  const { neighbors, parameters = {}, nameOption, log } = settings;
  const algorithm = await withPrefix(nameOption('algorithm'), () => {
    const { names, load } = openStrategies();
    return load(resolveAlgorithmName(settings.algorithm, names()));
  });
  const { strategy } = algorithm;
  const subject = `${nameOption('algorithm')} ${algorithm.name}`;
  if (strategy.learning?.numbers.told) {
    throw inputError(
      `${subject} adds data to messages, but node services send only their values: simulate it with gossip run instead`,
    );
  }
  if (strategy.attributes?.length || strategy.edgeAttributes?.length) {
    throw inputError(
      `${subject} reads attributes of nodes or edges, which node services do not have: simulate it with gossip run instead`,
    );
  }
  if (strategy.measures.length > 0 && settings.seeds.length > 0) {
    throw inputError(
      `${subject} needs measures of a graph, which members of ${nameOption('join')} do not have: choose default, overdue or untold`,
    );
  }
  const lists = Object.fromEntries(
    Object.entries(parameters).map(([name, value]) => [
      name,
      [value ?? []].flat().map((item) => toDeclaredType(item, algorithm.parameters[name])),
    ]),
  );
  const numbers =
    strategy.learning && (settings.numbers ?? parseNumbers(settings) ?? hashNames(settings));
  const problems = [
    ...findMissingMeasures(algorithm, settings),
    ...findInvalidParameters(algorithm, lists, settings),
  ];
  if (strategy.learning && !numbers) {
    problems.push(
      `${nameOption('numbers')} is missing, and the names do not all end in a different -n<number>: ${subject} needs the numeric id of this node and then of each neighbor, to know who takes its turn first`,
    );
  }
  if (problems.length > 0) throw listProblems(problems);
  const combinations = executions(algorithm, lists);
  if (algorithm.parameters.favor !== undefined && parameters.favor === undefined) {
    log(
      `${nameOption('parameters.favor')} is not set, so the parameter "factor" favors partners inside the community; to favor partners outside it, as the originally published runs did, set it to outside`,
    );
  }
  if (settings.period !== undefined) {
    for (const warning of warnOfTimetable(subject, strategy)) log(warning);
    if (combinations.length > 1)
      log(
        `${subject} has ${combinations.length} combinations of parameters, but a node with ${nameOption('period')} stays with one: give each parameter one value`,
      );
  }
  for (const warning of warnOfIgnoredFields(strategy)) log(`${subject}: ${warning}`);
  const weighRow = (row: Row) => weighNeighbors(algorithm, combinations, row, subject);
  const names = neighbors.map(({ name }) => name);
  const slots = new Map(names.map((name, slot) => [name, slot]));
  const measures = strategy.measures.map((measure) => settings.measures![measure]!);
  const first = weighRow({ names, numbers, measures });
  for (const execution of combinations.keys()) first.weigh(execution);

  function forNeighbors(names: readonly string[]): RowWeights {
    const numberOf = (name: string) =>
      slots.has(name) ? numbers![slots.get(name)! + 1] : hashName(name);
    const row = weighRow({
      names,
      numbers: numbers && [numbers[0], ...names.map(numberOf)],
      measures: measures.map((list) => names.map((name) => list[slots.get(name)!])),
    });
    try {
      row.weigh(0);
      return row;
    } catch (error) {
      log(`${subject} failed for the current neighbors`, { problem: `${error}` });
      return { ...row, weigh: () => null };
    }
  }

  return {
    ...first,
    algorithm: algorithm.name,
    codeHash: fingerprint(algorithm),
    learningHash: numbers ? hashLearningInputs(numbers, measures) : '',
    needsMeasures: measures.length > 0,
    forNeighbors,
  };
}

/** Some neighbors, with what `hashLearningInputs` takes. */
interface Row {
  readonly names: readonly string[];
  readonly numbers?: readonly number[];
  readonly measures: readonly (readonly number[])[];
}

function weighNeighbors(
  { strategy, memory }: LoadedStrategy,
  combinations: readonly Parameters[],
  { names, numbers, measures: lists }: Row,
  subject: string,
): RowWeights {
  const degree = names.length;
  const measures = Object.fromEntries(
    strategy.measures.map((measure, index) => [measure, Float64Array.from(lists[index])]),
  );
  const view = { degree, measures, attributes: {}, edgeAttributes: {} } as View;

  function weigh(
    execution: number,
    areAllUniform = strategy.measures.length === 0,
  ): Float64Array | null {
    if (strategy.learning !== undefined || degree === 0) return null;
    const weights = new Float64Array(degree);
    const values = combinations[execution];
    try {
      strategy.weigh(view, values, weights);
    } catch (error) {
      throw diagnoseHook(error, 'weigh', strategy.weigh.bind(strategy), view, values, weights);
    }
    const invalidIndex = weights.findIndex((weight) => !(weight >= 0 && weight < Infinity));
    if (invalidIndex !== -1) {
      throw inputError(
        `${subject} gives the neighbor ${names[invalidIndex]} the weight ${weights[invalidIndex]}: a weight must be finite and not negative (run "gossip strategies check" to test the strategy further)`,
      );
    }
    const [first] = weights;
    const isUniform = first > 0 && weights.every((weight) => weight === first);
    return isUniform && areAllUniform ? null : weights;
  }

  function createLearner(execution: number, row: Graph): Learner {
    const origin = {
      parameters: combinations[execution],
      measures,
      attributes: {},
      numbers: Float64Array.from(numbers!),
    };
    return createLearnerFactory(strategy, origin)(row);
  }

  return {
    memory,
    executions: combinations,
    weigh,
    numbers,
    createLearner: numbers ? createLearner : null,
  };
}

/**
 * Returns `NodeState.learningHash`.
 *
 * @param numbers the ids of the node and of its neighbors
 * @param measures those that the strategy declares, in its order, each with one number per neighbor
 */
export function hashLearningInputs(
  numbers: readonly number[],
  measures: readonly Iterable<number>[],
): string {
  const hash = createSha256();
  hash.update(JSON.stringify([numbers, ...measures.map((measure) => [...measure])]));
  return bytesToHex(hash.digest());
}

/** Returns the ids of a node and its neighbors from names such as sim-n5, unless some lack one or share one. */
function parseNumbers({ name, neighbors }: NodeSettings): number[] | undefined {
  const numbers = [{ name }, ...neighbors].flatMap((node) => parseNodeNumber(node.name) ?? []);
  return new Set(numbers).size === neighbors.length + 1 ? numbers : undefined;
}

/** Derives ids from the names if the node has a period. No order of turns exists then, so ids only break ties. */
function hashNames({ name, neighbors, period }: NodeSettings): number[] | undefined {
  if (period === undefined) return undefined;
  return [{ name }, ...neighbors].map((node) => hashName(node.name));
}

/** Returns the first 48 bits of the SHA-256 of a node's name. */
export function hashName(name: string): number {
  const hash = createSha256();
  hash.update(name);
  // 48 bits make a safe integer, and two names are unlikely to share it.
  return Number.parseInt(bytesToHex(hash.digest()).slice(0, 12), 16);
}

/** Variables hold text, and only the strategy knows which of its parameters are numbers. */
function toDeclaredType(value: number | string, schema?: ParameterSchema): number | string {
  const number = parseDecimal(`${value}`);
  return schema?.type === 'number' && !Number.isNaN(number) ? number : value;
}

function* findMissingMeasures(
  { name, strategy }: LoadedStrategy,
  { measures = {}, neighbors, nameOption }: NodeSettings,
): Generator<string> {
  for (const measure of strategy.measures) {
    if (measures[measure] !== undefined) continue;
    const needed =
      measure === 'sameCommunity'
        ? "to know which neighbors are in this node's community, even if none is"
        : `a number for each neighbor (${neighbors.length} here)`;
    yield `${nameOption(`measures.${measure}`)} is missing: ${nameOption('algorithm')} ${name} needs ${needed}`;
  }
}

function* findInvalidParameters(
  { parameters }: LoadedStrategy,
  lists: Readonly<Record<string, readonly (number | string)[]>>,
  { nameOption }: NodeSettings,
): Generator<string> {
  for (const [name, schema] of Object.entries(parameters)) {
    for (const value of lists[name] ?? []) {
      const { error } = createParameterSchema(schema).safeParse(value);
      if (error)
        yield `${nameOption(`parameters.${name}`)} is ${formatInput(value)}: ${error.issues[0].message}`;
    }
  }
}

async function withPrefix<T>(option: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    throw new GossipError(error.code, msg`${option}: ${withPlace(error)}`, { cause: error });
  }
}
