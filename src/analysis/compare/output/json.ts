/** Formats results as the JSON that commands print. */
import { isMessage, render, type Spelling } from '../../../base/errors/index.ts';
import { isObject } from '../../../base/schema/record.ts';

/**
 * Fields that are used only to build answers. They are omitted from the JSON output, so they can change without
 * breaking users.
 */
const INTERNAL = new Set([
  'earlierRounds',
  'estimates',
  'faultSpec',
  'inputs',
  'sample',
  'samples',
  'summary',
]);

/** Formats a comparison, or the rows of `gossip run`, as indented JSON with only the public fields. */
export function formatResultJson(result: object, spell: Spelling): string {
  const replace = (field: string, value: unknown) =>
    isMessage(value) ? render(value, spell) : omitInternalFields(field, value);
  return JSON.stringify(result, replace, 2);
}

function omitInternalFields(field: string, value: unknown): unknown {
  if (!isObject(value)) return value;
  // Omit the protocol's description, which every row would otherwise repeat.
  if (field === 'timedKind') return { ...value, description: undefined };
  if (field === 'trend') return { ...value, conclusions: undefined, objectionNotes: undefined };
  if (!['rows', 'candidates'].includes(field) || !Array.isArray(value)) return value;
  // The rows of an answer's tables are arrays of cells and have no fields to remove.
  if (Array.isArray(value[0])) return value;
  return value.map((row) =>
    Object.fromEntries(Object.entries(row).filter(([name]) => !INTERNAL.has(name))),
  );
}
