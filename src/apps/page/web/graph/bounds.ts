/** Returns the least and the greatest coordinate. */
export function boundsOf(coordinates: ArrayLike<number>): [least: number, greatest: number] {
  let [least, greatest] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (let node = 0; node < coordinates.length; node++) {
    least = Math.min(least, coordinates[node]);
    greatest = Math.max(greatest, coordinates[node]);
  }
  return [least, greatest];
}
