/** Checks whether all rows with the same cause have the same value. If so, their names need only state the cause. */
export function isDetermined<Row>(
  rows: readonly Row[],
  readValue: (row: Row) => unknown,
  readCause: (row: Row) => string,
): boolean {
  const groups = [...Map.groupBy(rows, readCause).values()];
  return groups.every((group) => new Set(group.map(readValue)).size === 1);
}
