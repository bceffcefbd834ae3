import { inputError } from '../../base/errors/index.ts';
import type { MemoryKind } from '../index.ts';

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

/** Quotes and shortens an untrusted name for a message. */
export function quoted(name: string): string {
  return JSON.stringify(name.length > 80 ? `${name.slice(0, 80)}…` : name);
}
