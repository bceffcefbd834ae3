/** Results as the commands print them for programs. */

/** The fields that answers are built from. They are not released, so they can change. */
const INTERNAL = new Set(['estimates', 'sample', 'summary']);

/** Returns a comparison or the rows of `gossip run` as indented JSON, with their released fields. */
export function jsonOf(result: object): string {
  return JSON.stringify(result, releasedField, 2);
}

function releasedField(field: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  // Each row would repeat the paragraphs that its protocol has about itself.
  if (field === 'timedKind') return { ...value, description: undefined };
  if (field !== 'rows' || !Array.isArray(value)) return value;
  // The rows of an answer's tables are lists of cells.
  if (Array.isArray(value[0])) return value;
  return value.map((row) =>
    Object.fromEntries(Object.entries(row).filter(([name]) => !INTERNAL.has(name))),
  );
}
