/**
 * The betting strategies that `boundedMeanTest` averages over. `stake` is the fraction of the current capital that a
 * strategy bets on each sample value. `weight` is the strategy's weight in the average. The weights sum to 1.
 */
const BETS = [1, 0.9, 0.7, 0.5, 0.3, 0.15, 0.06, 0.02].map((stake, index) => ({
  stake,
  weight: index === 0 ? 0.3 : 0.1,
}));

/**
 * Tests whether the true mean is below `limit`, for any distribution whose values are at most `ceiling`. Unlike
 * Student's t test, this test remains valid for rare events and for samples whose values are all equal.
 *
 * The method is testing by betting (I. Waudby-Smith and A. Ramdas, Journal of the Royal Statistical Society B 86,
 * 2024). An imaginary gambler bets that each value is below the limit. If the true mean is at least the limit, these
 * bets have no expected gain. By Markov's inequality, the gambler's capital then grows by a factor of 1 / p with a
 * probability of at most p. The inverse of the growth is therefore a p-value.
 *
 * @param ceiling an upper bound of the values. It must be greater than `limit`
 * @returns a function that maps a sample size to the p-value. For sizes beyond `values.length`, it assumes that the
 * additional values are distributed like `values`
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
