/**
 * Returns the names that people know latency and node tables by, keyed by their names in results, such as
 * table:3fa9c1d2. A table is named after its file, followed by its hash if another table's file has the same name.
 *
 * @param all for each simulation, the file of each of its tables
 */
export function nameTables(
  all: readonly (Readonly<Record<string, string>> | undefined)[],
): Map<string, string> {
  const files = new Map(all.flatMap((tables) => Object.entries(tables ?? {})));
  const names = [...files.values()];
  return new Map(
    Array.from(files, ([table, file]) => [
      table,
      names.indexOf(file) === names.lastIndexOf(file)
        ? file
        : `${file} ${table.replace('table:', '#')}`,
    ]),
  );
}
