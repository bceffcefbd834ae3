import { inputError } from '../../base/errors/index.ts';

/** Returns the index of the default baseline among several algorithms: `default`, or else the first. */
export function defaultBaseline(algorithms: readonly string[]): number {
  return Math.max(0, algorithms.indexOf('default'));
}

/**
 * Returns the algorithm that the others are compared with: the given one, or else `default`, or else the first.
 * @throws GossipError `input` if no plan has the given algorithm
 */
export function baselineOf(
  plans: readonly { readonly algorithm: { readonly name: string } }[],
  named?: string,
): string {
  const names = [...new Set(plans.map(({ algorithm }) => algorithm.name))];
  if (named === undefined) return names[defaultBaseline(names)];
  if (names.includes(named)) return named;
  throw inputError(
    `--baseline ${named}: the comparison does not include this algorithm; choose one of ${names.join(', ')}`,
  );
}
