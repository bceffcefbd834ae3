import type { CommunityLayout } from './sizes.ts';

/**
 * Returns how many neighbors each node has in its own community. Every node gets the same fraction of its degree,
 * unless its community is too small to supply that many neighbors. Within each community, the returned numbers add up
 * to an even number.
 *
 * @param ends the required sum of the returned numbers over all nodes
 * @param uniform a number in [0, 1), used as the random offset for rounding
 * @returns null if the communities have too few nodes
 */
export function insideDegrees(
  degrees: Uint32Array,
  layout: CommunityLayout,
  ends: number,
  uniform: number,
): Uint32Array | null {
  const maxInside = computeMaxInside(degrees, layout);
  const share = findShare(degrees, maxInside, ends);
  if (share === null) return null;
  const inside = new Uint32Array(degrees.length);
  let sum = uniform;
  for (let node = 0; node < degrees.length; node++) {
    const before = Math.floor(sum);
    sum += Math.min(maxInside[node], share * degrees[node]);
    inside[node] = Math.min(maxInside[node], Math.floor(sum) - before);
  }
  makeEven(inside, degrees, layout);
  return inside;
}

/** Returns the maximum number of neighbors that each node can have in its own community. */
function computeMaxInside(
  degrees: Uint32Array,
  { communities, starts }: CommunityLayout,
): Uint32Array {
  return degrees.map((degree, node) =>
    Math.min(degree, starts[communities[node] + 1] - starts[communities[node]] - 1),
  );
}

/**
 * Finds the fraction `share` for which min(share * degree, maxInside), summed over all nodes, equals `ends`. Returns
 * null if no fraction reaches that sum.
 */
function findShare(degrees: Uint32Array, maxInside: Uint32Array, ends: number): number | null {
  for (let share = 0; ; ) {
    let left = ends;
    let free = 0;
    for (let node = 0; node < degrees.length; node++) {
      if (share * degrees[node] >= maxInside[node]) left -= maxInside[node];
      else free += degrees[node];
    }
    if (free === 0) return left <= 0 ? share : null;
    if (left / free <= share) return share;
    share = left / free;
  }
}

/**
 * Makes the sum of `inside` even for each community, because every edge within a community has two endpoints there. In
 * a community with an odd sum, one node gains or loses a neighbor. Gains and losses alternate, so that the total stays
 * the same.
 *
 * @param inside each node's number of neighbors in its own community; modified in place
 */
export function makeEven(inside: Uint32Array, degrees: Uint32Array, layout: CommunityLayout): void {
  const { starts } = layout;
  const maxInside = computeMaxInside(degrees, layout);
  let added = 0;
  for (let community = 0; community + 1 < starts.length; community++) {
    const end = starts[community + 1];
    let odd = 0;
    for (let node = starts[community]; node < end; node++) odd ^= inside[node] & 1;
    if (odd === 0) continue;
    let chosen = starts[community];
    while (chosen < end && (added > 0 || inside[chosen] === maxInside[chosen])) chosen++;
    if (chosen < end) {
      inside[chosen]++;
      added++;
      continue;
    }
    chosen = starts[community];
    while (inside[chosen] === 0) chosen++;
    inside[chosen]--;
    added--;
  }
}
