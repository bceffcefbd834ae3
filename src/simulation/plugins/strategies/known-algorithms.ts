import type { Strategies } from '../../../model/strategies/algorithms.ts';
import { type Knowledge, knowledge } from '../../../model/strategies/knowledge.ts';

/**
 * Returns a function that tells what nodes must know for an algorithm. It returns null for unknown names, such as a
 * custom strategy that is not loaded here.
 */
export function createKnowledge(
  strategies: Strategies,
): (algorithm: string) => Promise<Knowledge | null> {
  let names: ReadonlySet<string> | null = null;
  return async (algorithm) => {
    names ??= new Set(strategies.names());
    if (!names.has(algorithm)) return null;
    return knowledge((await strategies.load(algorithm)).strategy);
  };
}
