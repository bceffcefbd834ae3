import type { GraphSource } from '../../graph/index.ts';

/**
 * Memoizes a function per graph source, because the simulations of a study share their graphs. Callers must not modify
 * the results. Errors are not cached.
 */
export function oncePerSource<Result>(
  compute: (source: GraphSource) => Result,
): (source: GraphSource) => Result {
  const known = new WeakMap<GraphSource, Result>();
  return (source) => {
    if (!known.has(source)) known.set(source, compute(source));
    return known.get(source)!;
  };
}
