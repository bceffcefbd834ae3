import { inputError, type Message, msg, setting } from '../base/errors/index.ts';
import { type CodeHashes, fingerprint } from '../base/plugins/hashes.ts';
import {
  type CodeOrigin,
  createRegistry,
  type PluginKind,
  type Registry,
} from '../base/plugins/registry.ts';
import {
  ESTABLISHED_STRATEGIES,
  ORIGINAL_STRATEGIES,
  RESERVED_STRATEGIES,
  WITHOUT_MEMORY,
} from './builtin-names.ts';
import { BUILTIN_STRATEGIES } from './builtin-strategies.gen.ts';
import {
  findNearestAlgorithm,
  foldName,
  isAllKeyword,
  isBaseName,
  listAlgorithmNames,
  matchAlgorithmNames,
  parseAlgorithmName,
  quoted,
} from './name.ts';
import type { MemoryKind } from './partners/memory.ts';
import { strategyShape } from './shape.ts';
import type { ParameterSchema, Strategy } from './strategy.ts';

/** The plugin definition for strategies. */
export const STRATEGY: PluginKind<Strategy> = {
  noun: 'strategy',
  builtin: BUILTIN_STRATEGIES,
  // All but the reserved names, so that a new file never breaks a user's strategy of the same name.
  replaceable: Object.keys(BUILTIN_STRATEGIES).filter(
    (name) => !RESERVED_STRATEGIES.includes(name),
  ),
  givesWay: (builtin, custom) => !isEstablished(builtin) && foldName(builtin) === foldName(custom),
  shape: strategyShape,
  isName: isBaseName,
  nameRule:
    'has up to 63 lower case letters, digits and _, begins with a letter, and does not end in _memory or _complex',
  whyReserved: (name) =>
    /^[a-z][a-z0-9_]*_(memory|complex)$/.test(name)
      ? "a strategy's name cannot end in _memory or _complex. The versions with memory are created automatically, so remove the suffix"
      : null,
};

/** The parameter that memory adds to a strategy. */
export const priorPartnerFactor: ParameterSchema = {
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

/** Returns what another thread or a host needs to load the same strategy. */
export function toCodeOrigin({ base, file, sha256, imports }: LoadedStrategy): CodeOrigin {
  return {
    name: base,
    file: sha256 === null ? null : file,
    sha256: fingerprint({ sha256, imports }),
  };
}

/**
 * The available algorithms. Each built-in or custom strategy provides up to three algorithms: one without memory, one
 * with plain memory, and one with complex memory.
 */
export type Algorithms = Registry<LoadedStrategy>;

/** Matches the path of a script, and captures its folder and its base name. */
const SCRIPT_PATH = /^(?:(.{1,500})[\\/])?([^\\/]{1,100})\.(?:ts|m?js)$/;

/** Creates the set of algorithms from the strategies in a registry (default: the built-in strategies). */
export function createAlgorithms(registry = createRegistry(STRATEGY)): Algorithms {
  const bases = registry.names();
  const names = bases.flatMap((base) =>
    listAlgorithmNames(base, registry.isCustom(base) || !WITHOUT_MEMORY.has(base)),
  );

  function parseKnown(name: string) {
    if (names.includes(name)) return parseAlgorithmName(name);
    const [, folder = '.', file] = SCRIPT_PATH.exec(name) ?? [];
    if (file !== undefined) throw inputError(describePath(name, folder, file));
    const why = registry.explainMissing?.(name.replace(/([_-]?complex)?[_-]?memory$/i, ''));
    if (why) throw inputError(`unknown algorithm ${quoted(name)}: ${why}`);
    if (/^[\w-]{1,80}$/.test(name)) throw inputError(describeUnknownAlgorithm(name, bases, names));
    // This throws for any other unknown name.
    return parseAlgorithmName(name);
  }

  return {
    names: () => [...names],
    isCustom: (name) => names.includes(name) && registry.isCustom(parseKnown(name).base),
    fileOf: (name) => registry.fileOf(parseKnown(name).base),
    async load(name, wanted) {
      // Built-in code is still there if it has given way to a custom strategy.
      const isBuiltin = wanted === null && belongsTo(name, Object.keys(BUILTIN_STRATEGIES));
      const { base, memory } = isBuiltin ? parseAlgorithmName(name) : parseKnown(name);
      const { code: strategy, ...origin } = await registry.load(base, wanted);
      const parameters = {
        ...strategy.parameters,
        ...(memory !== 'none' && { priorPartnerFactor }),
      };
      return { name, base, memory, strategy, ...origin, parameters };
    },
  };
}

/** Whether the keyword `all` includes an algorithm: those of the original Python implementation, and custom ones. */
export function isIncludedInAll(name: string, isCustom: boolean): boolean {
  return isCustom || belongsTo(name, ORIGINAL_STRATEGIES);
}

/** Whether a name is that of a built-in algorithm, and never stands for a custom one in another spelling. */
export function isEstablished(name: string): boolean {
  return belongsTo(name, ESTABLISHED_STRATEGIES);
}

function belongsTo(name: string, bases: readonly string[]): boolean {
  return bases.some((base) => listAlgorithmNames(base, !WITHOUT_MEMORY.has(base)).includes(name));
}

/** Returns the error message for a spelling that several algorithms share, or null if `given` is not one. */
export function describeAmbiguity(given: string, names: readonly string[]): string | null {
  const matches = matchAlgorithmNames(given, names);
  if (matches.length < 2) return null;
  return `the algorithm ${quoted(given)} is ambiguous: write ${matches.join(' or ')}`;
}

function describePath(path: string, folder: string, base: string): Message {
  const name = base.toLowerCase().replace(/[^a-z0-9]+/g, '_');
  const rename = name === base ? '' : `give the file the base name ${name}, `;
  return msg`${quoted(path)} is a path, but an algorithm is chosen by name: ${rename}load the strategies of the folder ${folder} with ${setting('strategies')}, and use ${setting({ algorithm: name })}`;
}

function describeUnknownAlgorithm(
  name: string,
  bases: readonly string[],
  names: readonly string[],
): string {
  if (isAllKeyword(name, names))
    return `${quoted(name)} stands for several algorithms, but only one can run here: name one, such as default, or run them all with "gossip run --algorithm all"`;
  const ambiguity = describeAmbiguity(name, names);
  if (ambiguity !== null) return ambiguity;
  const suffix = listAlgorithmNames('').find(
    (ending) => ending && foldName(ending) === foldName(name),
  );
  if (suffix !== undefined)
    return `${quoted(name)} is not an algorithm, but a suffix that adds memory to a strategy: use a name such as default${suffix} or weighted_factor${suffix}`;
  const withoutMemory = bases.filter((base) => !names.includes(`${base}_memory`));
  const meant = withoutMemory.find(
    (base) => matchAlgorithmNames(name, listAlgorithmNames(base).slice(1)).length > 0,
  );
  if (meant !== undefined)
    return `${name}: ${meant} has no version with memory (${WITHOUT_MEMORY.get(meant)}); use ${meant}`;
  const near = findNearestAlgorithm(name, names);
  return `unknown algorithm ${quoted(name)}${near === null ? '.' : `; did you mean ${near}?`} Available: ${bases.join(', ')}; all except ${withoutMemory.join(', ')} also accept the suffix _memory or _complex_memory`;
}
