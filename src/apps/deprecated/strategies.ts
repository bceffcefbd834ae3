/** `gossip/strategies`: the types for custom strategies, and the deprecated exports of earlier releases. */
import { loadPluginFile } from '../../base/plugins/index.ts';
import {
  isIncludedInAll,
  type LoadedStrategy,
  STRATEGY,
} from '../../model/strategies/algorithms.ts';
import type { StrategyFinding } from '../../model/strategies/conformance.ts';
import * as current from '../../model/strategies/index.ts';
import * as files from '../../simulation/plugins/index.ts';

export {
  /** @deprecated Run the command `gossip strategies check` instead. */
  CHECK_TIMEOUT_SECONDS as CHECK_LIMIT,
} from '../../base/plugins/check.ts';
export type {
  /** @deprecated Pass the algorithm's name to `simulate` from the package `gossip`. */
  LoadedStrategy,
} from '../../model/strategies/algorithms.ts';
export {
  /** @deprecated Run the command `gossip strategies check` instead. */
  checkStrategy,
  /** @deprecated Run the command `gossip strategies check` instead. */
  type StrategyFinding as Finding,
} from '../../model/strategies/conformance.ts';
export {
  /** @deprecated Pass the algorithm's name to `simulate` from the package `gossip`. */
  type AlgorithmName,
  /** @deprecated Run the command `gossip strategies` instead. */
  listAlgorithmNames as namesOf,
  /** @deprecated Pass the algorithm's name to `simulate` from the package `gossip`. */
  parseAlgorithmName,
} from '../../model/strategies/name.ts';
export {
  /** @deprecated Pass the parameters to `simulate` from `gossip`. */
  checkParameters,
  /** @deprecated Pass the parameters to `simulate` from `gossip`. */
  createParameterSchema as zodOfParameter,
  /** @deprecated Pass the parameters to `simulate` from `gossip`. */
  executions,
  /** @deprecated Pass the parameters to `simulate` from `gossip`. */
  type Parameterized,
  /** @deprecated Pass the parameters to `simulate` from `gossip`. */
  parseParameterValue as valueOfText,
  /** @deprecated Pass the parameters to `simulate` from `gossip`. */
  typedParameters,
  /** @deprecated Pass the parameters to `simulate` from `gossip`. */
  unknownParameter,
} from '../../model/strategies/parameters.ts';
export * from '../../model/strategies/strategy.ts';

/** @deprecated Run the command `gossip strategies check` instead. */
export async function checkStrategyFile(
  file: string,
  limit?: number,
): Promise<readonly StrategyFinding[]> {
  return (await files.checkStrategyFile(file, limit)).findings;
}

/**
 * The expected SHA-256 of a file. A number is accepted but ignored, because `files.map(load)` passes the array index as
 * this argument.
 */
type Wanted = string | number | null;

/**
 * The built-in strategies and the custom strategies in the user's folders.
 *
 * @deprecated Pass a name or a strategy to `simulate` from `gossip`.
 */
export interface Strategies {
  /** Returns the names of the 28 algorithms of the original Python implementation, then the custom algorithms. */
  names(): string[];
  /** Loads an algorithm. */
  load(name: string, sha256?: Wanted): Promise<LoadedStrategy>;
}

/**
 * Returns an object that lists and loads the built-in and custom strategies. The code in a strategy file runs only when
 * that strategy is loaded.
 *
 * @deprecated Pass a name or a strategy to `simulate` from `gossip`.
 */
export function openStrategies(
  directories: readonly string[] = [],
): Strategies & Pick<current.Strategies, 'fileOf'> {
  const { names, isCustom, fileOf, load } = files.openStrategies(directories);
  return {
    // Later built-in strategies may learn during a run, so they would fail on a view that an older program constructs.
    names: () => names().filter((name) => isIncludedInAll(name, isCustom(name))),
    fileOf,
    load: (name, sha256) => load(name, toExpectedHash(sha256)),
  };
}

/**
 * A strategy together with the SHA-256 of its file, in hex. The hash does not cover the files that this file imports.
 *
 * @deprecated Import the file, and pass its strategy to `simulate` from `gossip`.
 */
export interface StrategyFile {
  readonly strategy: current.Strategy;
  readonly sha256: string;
}

/**
 * Loads the strategy in a file (.ts, .js or .mjs) and runs its code.
 *
 * @deprecated Import the file, and pass its strategy to `simulate` from `gossip`.
 */
export async function loadStrategyFile(file: string, sha256?: Wanted): Promise<StrategyFile> {
  const loaded = await loadPluginFile(STRATEGY, file, toExpectedHash(sha256));
  return { strategy: loaded.code, sha256: loaded.sha256 };
}

/**
 * What a node must know in order to weight its neighbors. Anything beyond its neighbors counts as the whole graph.
 *
 * @deprecated Run the command `gossip strategies` instead.
 */
export type Knowledge = 'nothing' | 'its neighbors' | 'the whole graph';

/**
 * The description of an algorithm.
 *
 * @deprecated Run the command `gossip strategies` instead.
 */
export interface DescribedStrategy extends current.DescribedStrategy {
  readonly knows: Knowledge;
}

/**
 * Describes an algorithm.
 *
 * @deprecated Run the command `gossip strategies` instead.
 */
export async function describeStrategy(
  strategies: Strategies,
  name: string,
): Promise<DescribedStrategy> {
  const load = (algorithm: string) => strategies.load(algorithm);
  const described = await current.describeStrategy({ load }, name);
  return { ...described, knows: toReleasedKnowledge(described.knows) };
}

/**
 * Returns a function that says what a node must know to run an algorithm, or null for an unknown name.
 *
 * @deprecated Internal to gossip; there is no replacement.
 */
export function createKnowledge(
  strategies: Strategies,
): (algorithm: string) => Promise<Knowledge | null> {
  return async (algorithm) =>
    strategies.names().includes(algorithm)
      ? (await describeStrategy(strategies, algorithm)).knows
      : null;
}

/**
 * Returns how much of the graph a node must know to compute these measures: nothing, its neighbors, or the whole graph.
 *
 * @deprecated Run the command `gossip strategies` instead.
 */
export function knowledge(measures: readonly current.Measure[]): Knowledge {
  return toReleasedKnowledge(current.knowledge({ measures }));
}

/** Programs may rely on the three released values, for example as the keys of a table. */
function toReleasedKnowledge(level: current.Knowledge): Knowledge {
  return level === 'nothing' || level === 'its neighbors' ? level : 'the whole graph';
}

function toExpectedHash(wanted?: Wanted): string | null | undefined {
  return typeof wanted === 'number' ? undefined : wanted;
}
