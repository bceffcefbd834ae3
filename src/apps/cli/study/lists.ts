/** Schemas for the fields of a study, in which every value may also be a list or a range. */

import * as z from 'zod';
import { isList } from '../../../base/schema/index.ts';
import { AMOUNTS, findRoundsSchema } from '../../../model/faults/fault-spec.ts';
import { cartesianProduct, countCombinations } from '../../../simulation/plan/combinations.ts';
import { expandRange, MAX_VALUES } from '../flags/flags.ts';

type Values<T> = z.ZodType<readonly T[], unknown>;

const TOO_MANY = `it has more than ${MAX_VALUES} values: use fewer`;

/** Returns the schema of a field that takes one item or a list of items. Each item may expand to several values. */
function listSchema<T>(
  item: Values<T>,
  isSingle = (value: unknown) => !Array.isArray(value),
): Values<T> {
  const schema = z.unknown().transform((value, context): T[] => {
    const items = isSingle(value) ? [value] : (value as unknown[]);
    if (items.length === 0) context.addIssue('the list is empty: add at least one item');
    const all: T[] = [];
    for (const [index, element] of items.entries()) {
      all.push(...(parseAt(item, element, isSingle(value) ? [] : [index], context) ?? []));
      if (Math.max(all.length, index + 1) <= MAX_VALUES) continue;
      context.addIssue(TOO_MANY);
      break;
    }
    return all;
  });
  return withKnownFields(item, schema);
}

/**
 * Parses a nested value with `schema`. Any validation issues are added to the enclosing value's `context`, with `path`
 * prefixed to their paths.
 */
export function parseAt<T>(
  schema: z.ZodType<T>,
  input: unknown,
  path: readonly PropertyKey[],
  context: z.RefinementCtx,
): T | undefined {
  const { data, error } = schema.safeParse(input);
  for (const issue of error?.issues ?? []) {
    // If the user wrote a string as shorthand for a map, the map's fields do not appear in the file, so leave them out
    // of the issue's path.
    const inner = typeof input === 'string' ? [] : issue.path;
    context.issues.push({ ...issue, path: [...path, ...inner], input } as z.core.$ZodRawIssue);
  }
  return data;
}

/**
 * Gives `schema` an `unwrap()` method that returns `known`. Error messages about unknown fields use it to list the
 * valid fields.
 */
export function withKnownFields<S extends z.ZodType>(known: z.ZodType, schema: S): S {
  return Object.assign(schema, { unwrap: () => known });
}

/**
 * Returns the schema of a field that takes one value or a list. Its output is always a list.
 *
 * @param shorthand the field to set if an item is a plain string instead of a map
 */
export function oneOrMore<T>(item: z.ZodType<T>, shorthand?: string): Values<T> {
  const expandShorthand = (value: unknown) =>
    typeof value === 'string' && shorthand !== undefined ? { [shorthand]: value } : value;
  const listed = z.preprocess(expandShorthand, item).transform((value) => [value]);
  return listSchema(withKnownFields(item, listed));
}

/**
 * Returns the schema for a setting in a study, which can have several values. Parsing yields the list of those values.
 * Numeric settings also accept ranges. For a setting that is a map, each field can have several values, and the list
 * contains every combination of them. Defaults for the map's fields are not filled in here.
 *
 * @param mayBeZero whether to accept 0 even if `schema` rejects it
 */
export function sweepSchema<T>(schema: z.ZodType<T>, mayBeZero = false): Values<T> {
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodDefault)
    return sweepSchema(schema.unwrap() as z.ZodType<T>, mayBeZero).optional() as Values<T>;
  if (schema instanceof z.ZodObject) return listSchema(sweepMapSchema(schema)) as Values<T>;
  const rounds = findRoundsSchema(schema);
  const isNumber = (rounds ?? schema) instanceof z.ZodNumber;
  const item = z.unknown().transform((value, context): T[] => {
    const range = (isNumber ? expandRange(value) : null) ?? [value];
    const values = typeof range === 'string' ? [] : range;
    const wrong = values
      .map((candidate) =>
        candidate === 0 && isNumber && mayBeZero ? undefined : schema.safeParse(candidate).error,
      )
      .find((error) => error !== undefined);
    if (typeof range === 'string') context.addIssue(range);
    const isDuration = typeof value === 'string' && /^[\d.]+ ?\p{L}+$/u.test(value);
    // Normally the error describes only how to write a number of rounds. If the user wrote a duration or round 0, use
    // the full schema's message instead. That message explains how to write durations, and how to refer to the start of
    // a run.
    const form = isDuration || (value === 0 && rounds?.isInt) ? schema : (rounds ?? schema);
    if (wrong !== undefined)
      context.addIssue(describeExpectedForm(form, value) ?? wrong.issues[0].message);
    return values as T[];
  });
  // If a single value of the setting is itself a list, only a list of lists counts as several values.
  return isList(schema)
    ? listSchema(item, (value) => !Array.isArray(value) || !value.some(Array.isArray))
    : listSchema(item);
}

function sweepMapSchema({ shape }: z.ZodObject): Values<unknown> {
  const fields = Object.entries(shape).map(([name, field]) => [
    name,
    sweepSchema(field, AMOUNTS.includes(name)),
  ]);
  const form = `it must be a map such as {${fields[0][0]}: …}, with the fields ${Object.keys(shape).join(', ')}`;
  const map = z.strictObject(Object.fromEntries(fields) as Record<string, Values<unknown>>, form);
  const combined = map.transform((lists, context) => {
    if (countCombinations(lists) <= MAX_VALUES) return cartesianProduct(lists);
    context.addIssue(TOO_MANY);
    return [];
  });
  return withKnownFields(map, combined);
}

/**
 * Returns an error message that describes the values that a schema accepts. Returns null if the schema's own error
 * message is already good enough.
 */
function describeExpectedForm(schema: z.ZodType, value: unknown): string | null {
  const asList =
    typeof value === 'string' && /^[^,]{1,40}(,[^,]{1,40}){1,9}$/.test(value)
      ? `; write a list as [${value.split(/ *, */).join(', ')}]`
      : '';
  if (schema instanceof z.ZodEnum) return `it must be one of ${schema.options.join(', ')}${asList}`;
  if (schema instanceof z.ZodBoolean) return `it must be true or false${asList}`;
  if (schema instanceof z.ZodString && typeof value !== 'string') return 'it must be a name';
  if (!(schema instanceof z.ZodNumber)) return null;
  const { minValue: min, maxValue: max, isInt } = schema;
  const accepts = (bound: number | null) => schema.safeParse(bound).success;
  const isBounded = max! < Number.MAX_SAFE_INTEGER;
  const bounds = [
    `${accepts(min) ? (isBounded ? 'from' : 'of at least') : 'above'} ${min}`,
    ...(isBounded
      ? [
          `${accepts(min) ? (accepts(max) ? 'to' : 'to below') : accepts(max) ? 'and at most' : 'and below'} ${max}`,
        ]
      : []),
  ];
  const several = isInt
    ? 'a list such as [1, 2] or a range such as 1..3'
    : 'a list of such numbers in square brackets';
  return `it must be ${isInt ? 'an integer' : 'a number'} ${bounds.join(' ')}${asList || `, or ${several}`}`;
}
