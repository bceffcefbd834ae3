import { inputError, nearest } from '../../base/errors/index.ts';
import type { MemoryKind } from '../index.ts';
import { builtinProtocols, type Protocols } from '../protocols/index.ts';
import { namesOf, parseAlgorithmName, quoted } from './name.ts';
import type { ParameterSchema, Strategy } from './strategy.ts';

/** The built-in strategies, in display order. */
export const BUILTIN = [
  'default',
  'weighted_factor',
  'community_probabilities',
  'betweenness_weighted',
  'eigenvector_weighted',
  'hub_score_weighted',
  'betweenness_community_probabilities',
  'eigenvector_community_probabilities',
  'hub_score_community_probabilities',
  'community_based',
  'community_label_propagation',
] as const;

/** The only built-in strategy that has no memory in the published system. */
const WITHOUT_MEMORY = 'community_based';

const priorPartnerFactor: ParameterSchema = {
  type: 'number',
  description: 'factor that the weight of a previous partner is multiplied by',
  default: 0.5,
  minimum: 0,
  maximum: 1,
};

/** A loaded algorithm: a strategy and the memory that its name asks for. */
export interface LoadedStrategy {
  /** The algorithm's name: the base name with the suffix of the memory. */
  readonly name: string;
  readonly base: string;
  readonly memory: MemoryKind;
  readonly strategy: Strategy;
  /** Path of the strategy's file. */
  readonly file: string;
  /** SHA-256 of that file, in hex. Null for a built-in strategy, which the version of gossip identifies. */
  readonly sha256: string | null;
  /** The strategy's parameters; with a memory also `priorPartnerFactor`. */
  readonly parameters: Readonly<Record<string, ParameterSchema>>;
}

/** The available strategies: the built-in ones and those in the user's folders. */
export interface Strategies {
  /** What nodes can tell each other. */
  readonly protocols: Protocols;
  /**
   * Returns all algorithm names: the built-in ones, then the user's in alphabetical order, each also with both
   * memories.
   */
  names(): string[];
  /**
   * Returns the path of an algorithm's file without running it.
   *
   * @throws GossipError if the algorithm does not exist
   */
  fileOf(name: string): string;
  /**
   * Loads an algorithm. Only files that existed when the strategies were opened can be loaded, so a name never becomes
   * a path.
   *
   * @param sha256 the expected LoadedStrategy.sha256; a file with another hash is not run. Without it, any file is
   * accepted
   * @throws GossipError if the algorithm does not exist, its file has another hash, or the file is not a strategy
   */
  load(name: string, sha256?: string | null): Promise<LoadedStrategy>;
}

/** The source of a strategy. */
export interface StrategyOrigin {
  /** Path of its file, or another name for messages. */
  readonly file: string;
  /** Loads the strategy with its SHA-256, as LoadedStrategy has it; `wanted` is the `sha256` of Strategies.load. */
  load(wanted?: string | null): Promise<Pick<LoadedStrategy, 'strategy' | 'sha256'>>;
}

/** Creates the algorithms of these strategies: each strategy without memory and with both memories. */
export function createStrategies(
  origins: ReadonlyMap<string, StrategyOrigin>,
  protocols: Protocols = builtinProtocols,
): Strategies {
  const bases = [...origins.keys()];
  const names = bases.flatMap((base) => namesOf(base, base !== WITHOUT_MEMORY));

  function originOf(name: string): StrategyOrigin {
    const { base } = parseAlgorithmName(name);
    const origin = origins.get(base);
    if (origin === undefined) throw unknown(name, bases, names);
    if (names.includes(name)) return origin;
    throw inputError(`${name}: ${base} has no version with memory; use ${base}`);
  }

  return {
    protocols,
    names: () => [...names],
    fileOf: (name) => originOf(name).file,

    async load(name, wanted) {
      const { file, load } = originOf(name);
      const { base, memory } = parseAlgorithmName(name);
      const { strategy, sha256 } = await load(wanted);
      if (sha256 === null && typeof wanted === 'string') {
        throw inputError(
          `${base} is a built-in strategy, but a file with SHA-256 ${wanted} is expected`,
        );
      }
      const parameters =
        memory === 'none' ? strategy.parameters : { ...strategy.parameters, priorPartnerFactor };
      return { name, base, memory, strategy, file, sha256, parameters };
    },
  };
}

function unknown(name: string, bases: readonly string[], names: readonly string[]): Error {
  const near = nearest(name, names);
  const meant = near === null ? '.' : `; did you mean ${near}?`;
  return inputError(
    `unknown algorithm ${quoted(name)}${meant} Available: ${bases.join(', ')}; all except ${WITHOUT_MEMORY} also with _memory or _complex_memory at the end`,
  );
}
