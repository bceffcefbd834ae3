/**
 * Estimates the probability that a value from `below` is less than a value from `above`, counting ties as half (A.
 * Vargha and H. D. Delaney, A critique and improvement of the CL common language effect size statistics, Journal of
 * Educational and Behavioral Statistics 25, 2000). It equals U / (n m) of the Mann-Whitney test. Infinity is a valid
 * value.
 */
export function superiority(below: ArrayLike<number>, above: ArrayLike<number>): number {
  const others = Float64Array.from(above).sort();
  let smaller = 0;
  let equal = 0;
  let wins = 0;
  for (const value of Float64Array.from(below).sort()) {
    while (smaller < others.length && others[smaller] < value) smaller++;
    equal = Math.max(equal, smaller);
    while (equal < others.length && others[equal] === value) equal++;
    wins += others.length - equal + (equal - smaller) / 2;
  }
  return wins / others.length / below.length;
}
