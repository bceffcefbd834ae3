import type { MemoryKind } from '../index.ts';
import type { Strategies } from './algorithms.ts';
import { type Knowledge, knowledge } from './knowledge.ts';
import type { ParameterSchema } from './strategy.ts';

/** The description of an algorithm. */
export interface DescribedStrategy {
  readonly name: string;
  /** What the algorithm does, including its memory. */
  readonly summary: string;
  readonly knows: Knowledge;
  readonly parameters: Readonly<Record<string, ParameterSchema>>;
  readonly memory: MemoryKind;
}

const REMEMBERS: Readonly<Record<MemoryKind, string>> = {
  none: '',
  plain: '; previous partners weigh less',
  complex: "; previous partners weigh less until the node's value changes",
};

/**
 * Describes an algorithm.
 *
 * @throws GossipError `input` if its file is not a strategy
 */
export async function describeStrategy(
  strategies: Pick<Strategies, 'load'>,
  name: string,
): Promise<DescribedStrategy> {
  const { strategy, parameters, memory } = await strategies.load(name);
  return {
    name,
    summary: strategy.summary + REMEMBERS[memory],
    knows: knowledge(strategy),
    parameters,
    memory,
  };
}
