import * as z from 'zod';
import { fieldError } from './field-error.ts';
import { INPUT_FORMATS, type Reading, SEPARATORS } from './reading.ts';

const MAX_COLUMNS = 10_000;
const MAX_ITEMS = 100;
const MAX_SKIPPED = 1_000_000;
const MAX_STRING_LENGTH = 1000;

const cell = z.union([z.int(), z.string().max(MAX_STRING_LENGTH)], 'it must be a name or a number');

/** The schema of a list, which may also be a comma-separated string such as "2,3", as in a CLI flag. */
const items = z
  .union(
    [z.int(), z.string().max(MAX_STRING_LENGTH), z.array(cell).max(MAX_ITEMS)],
    `it must be a list of at most ${MAX_ITEMS} items, such as "a,b" or [a, b]`,
  )
  .transform((value) =>
    Array.isArray(value) ? value : `${value}`.split(',').map((item) => item.trim()),
  );

const COLUMN = `a column must be a name, or a number from 1 to ${MAX_COLUMNS}`;
const parseColumn = (value: string | number) =>
  /^-?\d+$/.test(`${value}`) ? Number(value) : value;
const isColumn = (value: string | number) =>
  typeof value === 'string' ? value !== '' : value >= 1 && value <= MAX_COLUMNS;
const SEPARATOR_CHOICES = `${Object.keys(SEPARATORS).join(', ')}, or one ASCII character other than a double quote or a digit`;
const SKIPPED = `it must be an integer from 0 to ${MAX_SKIPPED}`;
const yesOrNo = z.boolean('it must be true or false');

/**
 * The schema of a user-supplied `Reading`. The CLI flags, the fields of resources and studies, and the web UI's form
 * are derived from it.
 */
export const readingSpec = z.strictObject(
  {
    inputFormat: z
      .enum(INPUT_FORMATS, `it must be one of ${INPUT_FORMATS.join(', ')}`)
      .optional()
      .describe('format of the file'),
    columns: items
      .transform((all) => all.map(parseColumn))
      .refine((all) => all.every(isColumn), COLUMN)
      .refine(
        (all) => all.length >= 2 && all.length <= MAX_ITEMS && new Set(all).size === all.length,
        `it must name 2 to ${MAX_ITEMS} different columns, such as "2,3" or "from,to"`,
      )
      .optional()
      .describe(
        'columns that contain the nodes, by name or by number (starting at 1), such as 2,3; with more than two columns, the node in the first of them is connected to the node in each of the others',
      ),
    header: yesOrNo.optional().describe('whether the first row has the names of the columns'),
    skipLines: z
      .int(SKIPPED)
      .min(0, SKIPPED)
      .max(MAX_SKIPPED, SKIPPED)
      .optional()
      .describe('number of lines to skip at the beginning, such as a title'),
    separator: z
      .string()
      .max(MAX_STRING_LENGTH)
      .refine(
        (text) => Object.hasOwn(SEPARATORS, text) || /^[\t !#-/:-~]$/.test(text),
        `it must be ${SEPARATOR_CHOICES}`,
      )
      .optional()
      .describe(`cell separator: ${SEPARATOR_CHOICES}`),
    comments: yesOrNo
      .optional()
      .describe('whether a word such as #ann begins a comment instead of being a node label'),
    missing: items
      .transform((all) => all.map(String))
      .refine((all) => all.length > 0, 'it must list at least one value, or be "none"')
      .refine((all) => all.length <= MAX_ITEMS, `it must list at most ${MAX_ITEMS} values`)
      .optional()
      .describe(
        'cell values that stand for a missing node, or for no edge in an adjacency matrix, such as "NA,-1"; set it to "none" to take every value as it is',
      ),
    direction: z
      .enum(['any', 'mutual'], 'it must be "any" or "mutual"')
      .optional()
      .describe(
        'which directed arcs become edges: "any" (all arcs) or "mutual" (only arcs that are listed in both directions)',
      ),
    weight: cell
      .transform(parseColumn)
      .refine(isColumn, COLUMN)
      .optional()
      .describe(
        'column or attribute with the edge weights; the special value "count" weights each edge by the number of times it is listed',
      ),
  },
  { error: ({ code }) => (code === 'invalid_type' ? 'it must be an object' : undefined) },
) satisfies z.ZodType<Reading>;

/** The names of the fields of a Reading. */
export const READING_FIELDS = Object.keys(readingSpec.shape) as (keyof Reading)[];

/** Returns the `Reading` fields of an object, omitting those that are undefined. */
export function pickReading(fields: Reading): Reading {
  const given = READING_FIELDS.filter((field) => fields[field] !== undefined);
  return Object.fromEntries(given.map((field) => [field, fields[field]]));
}

/** Validates a `Reading`. Throws GossipError `input` with the invalid field. */
export function parseReading(value: unknown, place: string): Reading {
  const { data, error } = readingSpec.safeParse(value);
  if (error === undefined) return pickReading(data);
  throw fieldError(readingSpec, error, value, place, () => undefined);
}

/**
 * Validates a `Reading` whose fields are all strings, as they are in flags and forms. Throws the same errors as
 * `parseReading`.
 */
export function parseReadingTexts(texts: Readonly<Record<string, string>>, place: string): Reading {
  const typed = Object.entries(texts).map(([field, text]) => {
    if (isSwitch(field) && /^(true|false)$/.test(text)) return [field, text === 'true'];
    return [field, field === 'skipLines' && /^\d+$/.test(text) ? Number(text) : text];
  });
  return parseReading(Object.fromEntries(typed), place);
}

/** Checks whether a field of a `Reading` is a boolean. */
export function isSwitch(field: string): boolean {
  return readingSpec.shape[field as keyof Reading]?.unwrap() === yesOrNo;
}
