/**
 * The bets that the test combines. `stake` is the share of the capital that is bet on each value, and `weight` is the
 * bet's weight in the mixture. The weights sum to 1.
 */
const BETS = [1, 0.9, 0.7, 0.5, 0.3, 0.15, 0.06, 0.02].map((stake, index) => ({
  stake,
  weight: index === 0 ? 0.3 : 0.1,
}));

/**
 * Tests whether the mean is below a limit, for any distribution whose values are at most `ceiling`. This is a test by
 * betting (I. Waudby-Smith and A. Ramdas, Journal of the Royal Statistical Society B 86, 2024): if the mean is at least
 * the limit, a bet on lower values has no expected gain, so by Markov's inequality it multiplies the capital by 1 / p
 * with a probability of at most p. Unlike Student's t test, it remains valid for rare events and for samples whose
 * values are all equal.
 *
 * @param ceiling an upper bound of the values; must be greater than `limit`
 * @returns a function from the sample size to the p-value, assuming that further values are distributed like `values`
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
