/** Returns the values of all nodes as CSV records, with a header. */
export function valueRecords(
  names: readonly string[],
  values: ArrayLike<number>,
): (string | number)[][] {
  return [['node', 'value'], ...names.map((name, node) => [name, values[node]])];
}
