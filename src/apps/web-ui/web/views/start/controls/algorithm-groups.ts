import type { StrategyChoice } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';

type Choice = Pick<StrategyChoice, 'name' | 'summary' | 'knows'>;

/** The algorithms that share one strategy: the variant without memory, and the variants with memory. */
export interface AlgorithmGroup {
  readonly name: string;
  readonly summary: string;
  readonly knows: string;
  /** The algorithm name of each variant, or null if the variant does not exist. */
  readonly plain: string | null;
  readonly memory: string | null;
  readonly complexMemory: string | null;
}

/**
 * Groups algorithms that use the same strategy and differ only in their kind of memory. Preserves the order of the
 * input.
 */
export function algorithmGroups(strategies: readonly Choice[]): AlgorithmGroup[] {
  const names = new Set(strategies.map(({ name }) => name));
  const nameIfKnown = (name: string) => (names.has(name) ? name : null);
  return strategies
    .filter(({ name }) => !names.has(name.replace(/(_complex)?_memory$/, '')) || isPlain(name))
    .map(({ name, summary, knows }) => ({
      name,
      summary,
      knows,
      plain: name,
      memory: nameIfKnown(`${name}_memory`),
      complexMemory: nameIfKnown(`${name}_complex_memory`),
    }));
}

function isPlain(name: string): boolean {
  return !name.endsWith('_memory');
}
