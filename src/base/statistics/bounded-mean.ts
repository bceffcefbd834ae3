/** Shares of the capital that are staked on each value, with the weights of these bets. The weights add up to 1. */
const BETS = [1, 0.9, 0.7, 0.5, 0.3, 0.15, 0.06, 0.02].map((stake, index) => ({
  stake,
  weight: index === 0 ? 0.3 : 0.1,
}));

/**
 * Tests whether the mean is below a limit, for any distribution whose values are at most `ceiling`. It is a test by
 * betting (I. Waudby-Smith and A. Ramdas, Journal of the Royal Statistical Society B 86, 2024): if the mean is at least
 * the limit, a bet on lower values is expected to gain nothing, so by Markov's inequality it multiplies the capital by
 * 1 / p with a probability of at most p. Unlike Student's t, it holds for rare events and for values that are all alike.
 *
 * @param ceiling above the limit
 * @returns the p-value, as a function of the number of values, if further values were distributed as these
 */
export function boundedMeanTest(
  values: readonly number[],
  limit: number,
  ceiling: number,
): (count: number) => number {
  const gains = values.map((value) => (limit - value) / (ceiling - limit));
  const growths = BETS.map(
    ({ stake }) => gains.reduce((sum, gain) => sum + Math.log1p(stake * gain), 0) / gains.length,
  );
  return (count) => {
    const capital = BETS.reduce(
      (sum, { weight }, bet) => sum + weight * Math.exp(count * growths[bet]),
      0,
    );
    return Math.min(1, 1 / capital);
  };
}
