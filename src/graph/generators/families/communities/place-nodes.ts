import { integer, type Key } from '../../../../base/random/index.ts';
import type { Layout } from './sizes.ts';

/**
 * Assigns nodes to communities that have more nodes than the node has neighbors there. All valid assignments are
 * equally likely.
 *
 * @param inside the number of neighbors that each node has in its community
 * @returns the node for each place, with the communities' places one after the other; null if there is no valid
 * assignment
 */
export function placeNodes(
  inside: Uint32Array,
  { starts }: Layout,
  { k0, k1 }: Key,
): Uint32Array | null {
  const sizeOf = (community: number) => starts[community + 1] - starts[community];
  const bySize = Uint32Array.from({ length: starts.length - 1 }, (_, i) => i).sort(
    (a, b) => sizeOf(b) - sizeOf(a) || a - b,
  );
  const nodeAt = new Uint32Array(inside.length);
  /** Free places in communities that are large enough. */
  const free = new Uint32Array(inside.length);
  let count = 0;
  let opened = 0;
  for (const node of descending(inside)) {
    for (; opened < bySize.length && sizeOf(bySize[opened]) > inside[node]; opened++) {
      const community = bySize[opened];
      for (let place = starts[community]; place < starts[community + 1]; place++)
        free[count++] = place;
    }
    if (count === 0) return null;
    const drawn = integer(k0, k1, node, count);
    nodeAt[free[drawn]] = node;
    free[drawn] = free[--count];
  }
  return nodeAt;
}

/** Returns the indices of the values, in descending order of the values. */
function descending(values: Uint32Array): Uint32Array {
  const most = values.reduce((greatest, value) => Math.max(greatest, value), 0);
  /** The place of the next index for each value. */
  const next = new Uint32Array(most + 2);
  for (const value of values) next[most - value + 1]++;
  for (let i = 1; i < next.length; i++) next[i] += next[i - 1];
  const order = new Uint32Array(values.length);
  for (let i = 0; i < values.length; i++) order[next[most - values[i]]++] = i;
  return order;
}
