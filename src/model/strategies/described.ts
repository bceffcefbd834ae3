import type { MemoryKind } from '../index.ts';
import type { Strategies } from './algorithms.ts';
import type { ParameterSchema, Strategy } from './strategy.ts';

/** What a node must know to weigh its neighbors. */
export type Knowledge = 'nothing' | 'its neighbors' | 'the whole graph';

/**
 * Returns what each node must know for a strategy. All measures except the degree are computed over the whole graph. A
 * strategy that learns knows what its neighbors tell it, and one with edge attributes knows its edges to them.
 */
export function knowledge({
  measures,
  learning,
  edgeAttributes = [],
}: Pick<Strategy, 'measures' | 'learning' | 'edgeAttributes'>): Knowledge {
  if (measures.length === 0)
    return learning === undefined && edgeAttributes.length === 0 ? 'nothing' : 'its neighbors';
  return measures.every((measure) => measure === 'degree') ? 'its neighbors' : 'the whole graph';
}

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
