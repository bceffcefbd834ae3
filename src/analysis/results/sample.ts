/** A random sample of items in their original order, and the total number of items that it was drawn from. */
export interface Reservoir<T> {
  readonly items: readonly T[];
  readonly of: number;
}

/**
 * Draws a uniform random sample of `count` items, or returns all items if there are fewer. Keeps only the sample in
 * memory (Vitter's algorithm R, 1985).
 *
 * @param draw returns random numbers in [0, 1)
 */
export async function drawSample<T>(
  items: AsyncIterable<T>,
  count: number,
  draw: () => number,
): Promise<Reservoir<T>> {
  const reservoir: { index: number; item: T }[] = [];
  let of = 0;
  for await (const item of items) {
    const slot = of < count ? of : Math.floor(draw() * (of + 1));
    if (slot < count) reservoir[slot] = { index: of, item };
    of++;
  }
  return { items: reservoir.sort((a, b) => a.index - b.index).map(({ item }) => item), of };
}
