/**
 * Binary search: returns the first index from `start` to `end` - 1 whose value is greater than `value`, or `end` if
 * there is none.
 *
 * @param ascending must be sorted between `start` and `end`
 */
export function firstAbove(
  ascending: ArrayLike<number>,
  value: number,
  start: number,
  end: number,
): number {
  while (start < end) {
    const middle = start + ((end - start) >>> 1);
    if (ascending[middle] > value) end = middle;
    else start = middle + 1;
  }
  return start;
}

/** Like `firstAbove`, but returns the first index whose value is at least `value`. All values must be integers. */
export function firstFrom(
  ascending: Uint32Array | Float64Array,
  value: number,
  start: number,
  end: number,
): number {
  return firstAbove(ascending, value - 1, start, end);
}
