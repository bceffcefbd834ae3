/** The 95 % confidence set of a true rank; 1 is the fastest. */
export interface Ranks {
  readonly first: number;
  readonly last: number;
}

/**
 * Returns the possible ranks of each item: after all that are significantly faster, before all that are significantly
 * slower. Each is a 95 % confidence set if `isFaster` tests at the level 0.05 / (count - 1) (M. Mogstad, J. Romano,
 * A. Shaikh and D. Wilhelm, Inference for ranks, Review of Economic Studies 91, 2024).
 *
 * @param isFaster whether `one` is significantly faster than `other`; `one` always has the lower mean
 */
export function ranksOf(count: number, isFaster: (one: number, other: number) => boolean): Ranks[] {
  const ranks = Array.from({ length: count }, () => ({ first: 1, last: count }));
  for (let one = 0; one < count; one++) {
    for (let other = one + 1; other < count; other++) {
      if (!isFaster(one, other)) continue;
      ranks[one].last--;
      ranks[other].first++;
    }
  }
  return ranks;
}

/** Returns the items, given in the order of their means, for which no other item is significantly faster. */
export function leadersOf(
  some: readonly number[],
  isFaster: (one: number, other: number) => boolean,
): number[] {
  return some.filter((other) => !some.some((one) => one < other && isFaster(one, other)));
}
