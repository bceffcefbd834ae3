import type { GraphSource } from '../../../graph/index.ts';

/**
 * Returns a function that computes its result only once for each source, since the simulations of a study share their
 * graphs. Callers must not change a result. Errors are not kept.
 */
export function oncePerSource<Result extends object>(
  compute: (source: GraphSource) => Result,
): (source: GraphSource) => Result {
  const known = new WeakMap<GraphSource, Result>();
  return (source) => {
    if (!known.has(source)) known.set(source, compute(source));
    return known.get(source)!;
  };
}
