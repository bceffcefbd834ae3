import type { Strategy } from './strategy.ts';

/** What a node must know to weigh its neighbors. */
export type Knowledge = 'nothing' | 'its neighbors' | 'the whole graph';

/**
 * Returns what each node must know for a strategy. All measures except the degree are computed over the whole graph. A
 * strategy that learns knows what its neighbors tell it.
 */
export function knowledge({
  measures,
  learning,
}: Pick<Strategy, 'measures' | 'learning'>): Knowledge {
  if (measures.length === 0) return learning === undefined ? 'nothing' : 'its neighbors';
  return measures.every((measure) => measure === 'degree') ? 'its neighbors' : 'the whole graph';
}
