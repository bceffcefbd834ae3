import { inputError } from '../base/errors/index.ts';
import { nearest } from '../base/text/index.ts';
import type { MemoryKind } from './partners/memory.ts';

/** A parsed algorithm name: the base name of the strategy's file, and the kind of memory. */
export interface AlgorithmName {
  readonly base: string;
  readonly memory: MemoryKind;
}

const SUFFIXES: readonly (readonly [suffix: string, memory: MemoryKind])[] = [
  ['_complex_memory', 'complex'],
  ['_memory', 'plain'],
];

/**
 * Splits a name such as `weighted_factor_complex_memory` into its parts. Does not check that the algorithm exists.
 *
 * @throws GossipError if the name is invalid
 */
export function parseAlgorithmName(name: string): AlgorithmName {
  const [suffix, memory] = SUFFIXES.find(([ending]) => name.endsWith(ending)) ?? ['', 'none'];
  const base = name.slice(0, name.length - suffix.length);
  if (!isBaseName(base)) {
    throw inputError(
      `${quoted(name)} is not a valid algorithm name. Use up to 63 lower case letters, digits and _, beginning with a letter. The name may have one suffix, _memory or _complex_memory, but it must not end in _complex`,
    );
  }
  return { base, memory };
}

/** Returns the algorithm names for a strategy, one per kind of memory, starting with the name without memory. */
export function listAlgorithmNames(base: string, withMemory = true): string[] {
  return withMemory ? [base, `${base}_memory`, `${base}_complex_memory`] : [base];
}

/**
 * Returns whether a name (without the file extension) is valid for a strategy file. Names that end in `_complex` are
 * rejected because they would be ambiguous: `x_complex_memory` could mean `x_complex` with plain memory, or `x` with
 * complex memory.
 */
export function isBaseName(base: string): boolean {
  return /^[a-z][a-z0-9_]{0,62}$/.test(base) && !/(_memory|_complex)$/.test(base);
}

/** Removes what does not distinguish names: case, hyphens and underscores. */
export function foldName(name: string): string {
  return name.toLowerCase().replace(/[-_]/g, '');
}

/** Returns the folded names of an algorithm. The original Python implementation calls `default` Baseline. */
export function listSpellings(algorithm: string): string[] {
  const isDefault = listAlgorithmNames('default').includes(algorithm);
  const aliases = isDefault ? [algorithm.replace('default', 'baseline')] : [];
  return [algorithm, ...aliases].map(foldName);
}

/** Returns the algorithms among `names` that a user may mean by `given`. An exact name means only itself. */
export function matchAlgorithmNames(given: string, names: readonly string[]): string[] {
  if (names.includes(given)) return [given];
  return names.filter((name) => listSpellings(name).includes(foldName(given)));
}

/**
 * Returns the canonical name for a spelling such as `WeightedFactor`. An unknown or ambiguous spelling is returned
 * unchanged, so that the code that looks it up reports it.
 */
export function resolveAlgorithmName(given: string, names: readonly string[]): string {
  const matches = matchAlgorithmNames(given, names);
  return matches.length === 1 ? matches[0] : given;
}

/** Returns the algorithm that `given` is probably a typo of, or null. */
export function findNearestAlgorithm(given: string, names: readonly string[]): string | null {
  const spelling = nearest(foldName(given), names.flatMap(listSpellings));
  return names.find((name) => spelling !== null && listSpellings(name).includes(spelling)) ?? null;
}

/** Whether `given` is the keyword `all`. A custom strategy of that name takes precedence. */
export function isAllKeyword(given: string, names: readonly string[]): boolean {
  return foldName(given) === 'all' && !names.includes('all') && !names.includes(given);
}

/** Quotes and shortens an untrusted name for a message. */
export function quoted(name: string): string {
  return JSON.stringify(name.length > 80 ? `${name.slice(0, 80)}…` : name);
}
