import { inputError } from '../../base/errors/index.ts';
import type { CodeHashes } from '../../base/plugins/hashes.ts';
import {
  createRegistry,
  type PluginKind,
  type Registry,
  suggestion,
} from '../../base/plugins/registry.ts';
import type { MemoryKind } from '../index.ts';
import { createProtocols, type Protocols } from '../protocols/protocols.ts';
import { BUILTIN_STRATEGIES } from './builtin-strategies.gen.ts';
import { isBaseName, listAlgorithmNames, parseAlgorithmName, quoted } from './name.ts';
import { strategyShape } from './shape.ts';
import type { ParameterSchema, Strategy } from './strategy.ts';

const BUILTIN_NAMES = Object.keys(BUILTIN_STRATEGIES);

/** The plugin definition for strategies. */
export const STRATEGY: PluginKind<Strategy> = {
  noun: 'strategy',
  builtin: BUILTIN_STRATEGIES,
  // edge_weighted and every strategy after it, so that a new file never breaks a user's strategy of the same name.
  replaceable: BUILTIN_NAMES.slice(BUILTIN_NAMES.indexOf('edge_weighted')),
  shape: strategyShape,
  isName: isBaseName,
  nameRule:
    'has up to 63 lower case letters, digits and _, begins with a letter, and does not end in _memory or _complex',
  whyReserved: (name) =>
    /^[a-z][a-z0-9_]*_(memory|complex)$/.test(name)
      ? "a strategy's name cannot end in _memory or _complex. The versions with memory are created automatically, so remove the suffix"
      : null,
};

/** The only built-in strategy that has no memory variants in the original Python implementation. */
const WITHOUT_MEMORY = 'community_based';

const priorPartnerFactor: ParameterSchema = {
  type: 'number',
  description: 'factor that multiplies the weight of a previous partner',
  default: 0.5,
  minimum: 0,
  maximum: 1,
};

/** A loaded algorithm: a strategy, plus the kind of memory that the algorithm's name selects. */
export interface LoadedStrategy extends CodeHashes {
  /** The algorithm's name: the strategy's base name plus the memory suffix, if any. */
  readonly name: string;
  readonly base: string;
  readonly memory: MemoryKind;
  readonly strategy: Strategy;
  /** Path of the strategy's file. */
  readonly file: string;
  /** The strategy's parameters, plus `priorPartnerFactor` if the algorithm has memory. */
  readonly parameters: Readonly<Record<string, ParameterSchema>>;
}

/**
 * The available algorithms. Each built-in or custom strategy provides up to three algorithms: one without memory, one
 * with plain memory, and one with complex memory.
 */
export interface Strategies extends Registry<LoadedStrategy> {
  /** The available protocols. */
  readonly protocols: Protocols;
}

/** Creates the set of algorithms from the strategies in a registry (default: the built-in strategies). */
export function createStrategies(
  registry = createRegistry(STRATEGY),
  protocols: Protocols = createProtocols(),
): Strategies {
  const bases = registry.names();
  const names = bases.flatMap((base) => listAlgorithmNames(base, base !== WITHOUT_MEMORY));

  function parseKnown(name: string) {
    const { base, memory } = parseAlgorithmName(name);
    if (names.includes(name)) return { base, memory };
    throw inputError(
      bases.includes(base)
        ? `${name}: ${base} has no version with memory; use ${base}`
        : `unknown algorithm ${quoted(name)}${suggestion(name, names)} Available: ${bases.join(', ')}; all except ${WITHOUT_MEMORY} also accept the suffix _memory or _complex_memory`,
    );
  }

  return {
    protocols,
    names: () => [...names],
    isCustom: (name) => names.includes(name) && registry.isCustom(parseKnown(name).base),
    fileOf: (name) => registry.fileOf(parseKnown(name).base),
    async load(name, wanted) {
      const { base, memory } = parseKnown(name);
      const { code: strategy, ...origin } = await registry.load(base, wanted);
      const parameters =
        memory === 'none' ? strategy.parameters : { ...strategy.parameters, priorPartnerFactor };
      return { name, base, memory, strategy, ...origin, parameters };
    },
  };
}
