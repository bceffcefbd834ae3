import type { Parameters } from './strategy.ts';

/** Returns the side that `factor` favors. Undefined if there is none, or if the weights are the same for both sides. */
export function findFavoredSide({ favor, factor, weightingParamA }: Parameters) {
  return factor === 1 || weightingParamA === 0 ? undefined : (favor as string | undefined);
}
