/** `gossip/strategies`: the types of custom strategies, and the names that earlier releases also had. */
import { BUILTIN, type LoadedStrategy } from '../strategies/algorithms.ts';
import type { StrategyFile } from '../strategies/file.ts';
import * as current from '../strategies/index.ts';

export {
  /** @deprecated Use `gossip strategies check`. */
  CHECK_LIMIT,
} from '../program/check-code.ts';
export type {
  /** @deprecated Pass the name to `simulate` of `gossip`. */
  LoadedStrategy,
} from '../strategies/algorithms.ts';
export {
  /** @deprecated Use `gossip strategies check`. */
  checkStrategy,
  /** @deprecated Use `gossip strategies check`. */
  type Finding,
} from '../strategies/conformance.ts';
export type {
  /** @deprecated Import the file, and pass its strategy to `simulate` of `gossip`. */
  StrategyFile,
} from '../strategies/file.ts';
export {
  /** @deprecated Use `gossip strategies check`. */
  checkStrategyFile,
  /** @deprecated Internal to gossip; there is no replacement. */
  createKnowledge,
  /** @deprecated Use `gossip strategies`. */
  type DescribedStrategy,
  /** @deprecated Use `gossip strategies`. */
  type Knowledge,
} from '../strategies/index.ts';
export {
  /** @deprecated Pass the name to `simulate` of `gossip`. */
  type AlgorithmName,
  /** @deprecated Use `gossip strategies`. */
  namesOf,
  /** @deprecated Pass the name to `simulate` of `gossip`. */
  parseAlgorithmName,
} from '../strategies/name.ts';
export {
  /** @deprecated Pass the parameters to `simulate` of `gossip`. */
  checkParameters,
  /** @deprecated Pass the parameters to `simulate` of `gossip`. */
  executions,
  /** @deprecated Pass the parameters to `simulate` of `gossip`. */
  type Parameterized,
  /** @deprecated Pass the parameters to `simulate` of `gossip`. */
  typedParameters,
  /** @deprecated Pass the parameters to `simulate` of `gossip`. */
  unknownParameter,
  /** @deprecated Pass the parameters to `simulate` of `gossip`. */
  valueOfText,
  /** @deprecated Pass the parameters to `simulate` of `gossip`. */
  zodOfParameter,
} from '../strategies/parameters.ts';
export * from '../strategies/strategy.ts';

/** Built-in strategies after the first ten. They may learn, so they fail on a view that an earlier program makes. */
const LATER: readonly string[] = BUILTIN.slice(10);

/** The SHA-256 that a file must have. A number is ignored: it is the index that `files.map(load)` passes. */
type Wanted = string | number | null;

/**
 * The built-in strategies and those in the user's folders.
 *
 * @deprecated Pass a name or a strategy to `simulate` of `gossip`.
 */
export interface Strategies {
  /** Returns the 28 algorithms of the published system, then the user's. */
  names(): string[];
  /** Loads an algorithm. */
  load(name: string, sha256?: Wanted): Promise<LoadedStrategy>;
}

/**
 * Finds the strategies. A file's code runs only when the strategy is loaded.
 *
 * @deprecated Pass a name or a strategy to `simulate` of `gossip`.
 */
export function openStrategies(
  directories: readonly string[] = [],
): Strategies & Pick<current.Strategies, 'fileOf'> {
  const { names, fileOf, load } = current.openStrategies(directories);
  return {
    names: () => names().filter((name) => !LATER.includes(current.parseAlgorithmName(name).base)),
    fileOf,
    load: (name, sha256) => load(name, hashOf(sha256)),
  };
}

/**
 * Loads the strategy in a file (.ts, .js or .mjs) and runs its code.
 *
 * @deprecated Import the file, and pass its strategy to `simulate` of `gossip`.
 */
export function loadStrategyFile(file: string, sha256?: Wanted): Promise<StrategyFile> {
  return current.loadStrategyFile(file, hashOf(sha256));
}

/**
 * Describes an algorithm.
 *
 * @deprecated Use `gossip strategies`.
 */
export const describeStrategy: (
  strategies: Strategies,
  name: string,
) => Promise<current.DescribedStrategy> = current.describeStrategy;

/**
 * Returns what each node must know for these measures.
 *
 * @deprecated Use `gossip strategies`.
 */
export function knowledge(measures: readonly current.Measure[]): current.Knowledge {
  return current.knowledge({ measures });
}

function hashOf(wanted?: Wanted): string | null | undefined {
  return typeof wanted === 'number' ? undefined : wanted;
}
