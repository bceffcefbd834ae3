import { AMOUNTS } from '../../../../../model/faults/amounts.ts';
import { expandRange } from '../../../../../simulation/requests/lists.ts';

/** The parts of a JSON schema that form fields are generated from. */
export interface FieldSchema {
  readonly type?: string;
  readonly description?: string;
  readonly default?: unknown;
  readonly enum?: readonly string[];
  readonly minimum?: number;
  readonly maximum?: number;
  readonly exclusiveMinimum?: number;
  readonly exclusiveMaximum?: number;
  readonly maxLength?: number;
  readonly properties?: Schemas;
  /** The annotations are those of ListStrategiesResponse.spec_schema. */
  readonly 'x-in-time'?: boolean;
  readonly 'x-modes'?: readonly ('rounds' | 'exchanges' | 'broadcasts')[];
  readonly 'x-list'?: boolean;
  readonly 'x-dimension'?: 'duration' | 'size' | 'rate';
  readonly 'x-duration'?: boolean;
  readonly 'x-default'?: unknown;
}

export type Schemas = Readonly<Record<string, FieldSchema>>;

/**
 * Parses the JSON schema of an object and returns its properties by name. Returns an empty object if the string is not
 * such a schema.
 */
export function parseSchemaProperties(schema: string): Schemas {
  try {
    const { properties } = JSON.parse(schema);
    const known = Object.entries(properties ?? {}).filter(
      ([, property]) => property instanceof Object,
    );
    return Object.fromEntries(known) as Schemas;
  } catch {
    return {};
  }
}

/** Fields that the form omits: it has other controls for the first three, and it cannot start live runs. */
const NOT_IN_FORM = ['algorithm', 'favor', 'regions', 'live', 'measurement'];

/**
 * Returns the fields that a form can show: strings, numbers, booleans and enums. Nested fields are flattened to dotted
 * names, such as "faults.loss", and apply where their parent does.
 */
export function formFields(schemas: Schemas, parent: FieldSchema = {}): Schemas {
  const all = Object.entries(schemas).flatMap(([name, own]): [string, FieldSchema][] => {
    if (own.type === 'array' || NOT_IN_FORM.includes(name)) return [];
    // In a list of faults, the size 0 is the control.
    const isAmount = parent['x-list'] && AMOUNTS.includes(name);
    const schema = {
      ...parent,
      ...own,
      ...(isAmount && { minimum: 0, exclusiveMinimum: undefined }),
    };
    if (schema.type !== 'object') return [[name, schema]];
    const nested = formFields(schema.properties ?? {}, {
      'x-modes': schema['x-modes'],
      'x-in-time': schema['x-in-time'],
      // A clock's rate may be the name of an attribute that contains a comma.
      'x-list': name !== 'clock' && schema['x-list'],
    });
    return Object.entries(nested).map(([inner, innerSchema]) => [`${name}.${inner}`, innerSchema]);
  });
  return Object.fromEntries(all);
}

/** Describes the bounds of a number: "at least 0 and at most 1". */
export function describeSchemaBounds(schema: FieldSchema): string {
  const { minimum, maximum, exclusiveMinimum, exclusiveMaximum } = schema;
  const bounds = [
    minimum === undefined ? '' : `at least ${minimum}`,
    exclusiveMinimum === undefined ? '' : `greater than ${exclusiveMinimum}`,
    maximum === undefined ? '' : `at most ${maximum}`,
    exclusiveMaximum === undefined ? '' : `less than ${exclusiveMaximum}`,
  ];
  return bounds.filter(Boolean).join(' and ');
}

/** The value of a field. */
export type Value = number | string | boolean;

/** A parsed value, or the reason why the input is invalid. */
type Parsed<T> = { readonly value: T } | { readonly problem: string };

/** The maximum number of values in a parameter sweep. The Simulation spec has the same limit. */
const MAX_LIST_LENGTH = 1000;

/** Parses the text of a field according to its schema. */
export function parseValue(schema: FieldSchema, text: string): Parsed<Value> {
  const trimmed = text.trim();
  if (schema.enum !== undefined) {
    return schema.enum.includes(trimmed)
      ? { value: trimmed }
      : { problem: `Must be ${schema.enum.join(' or ')}.` };
  }
  switch (schema.type) {
    case 'boolean':
      return { value: trimmed === 'true' };
    case 'integer':
    case 'number':
      return parseNumber(schema, trimmed);
    default:
      return { value: trimmed };
  }
}

/** Parses a list of values, such as "0.25, 0.5" or "1..3". A single value yields a list with one element. */
export function parseList(schema: FieldSchema, text: string): Parsed<Value[]> {
  // Other values can contain spaces, as in "50 ms".
  const hasWords =
    schema.enum !== undefined || schema.type === 'number' || schema.type === 'integer';
  const items = text
    .replaceAll(/\s+%/g, '%')
    .split(hasWords ? /[,;\s]+/ : ',')
    .filter((item) => item.trim() !== '')
    .flatMap((item) => {
      const range = hasWords && expandRange(item);
      return Array.isArray(range) ? range.map(String) : item;
    });
  if (items.length > MAX_LIST_LENGTH)
    return { problem: `Too many values (${items.length}). Enter at most ${MAX_LIST_LENGTH}.` };
  const values: Value[] = [];
  for (const item of items) {
    const parsed = parseValue(schema, item);
    if ('problem' in parsed) {
      return {
        problem: items.length === 1 ? parsed.problem : `${truncateItem(item)}: ${parsed.problem}`,
      };
    }
    values.push(parsed.value);
  }
  const duplicate = values.find((value, index) => values.indexOf(value) !== index);
  return duplicate === undefined ? { value: values } : { problem: `${duplicate} is given twice.` };
}

function parseNumber(schema: FieldSchema, text: string): Parsed<number> {
  const { type, minimum, maximum, exclusiveMinimum, exclusiveMaximum } = schema;
  // A share can be given in percent.
  const isPercent = (maximum ?? exclusiveMaximum) === 1 && /^[\d.]+ ?%$/.test(text);
  const value = Number(isPercent ? text.replace(/ ?%/, 'e-2') : text);
  const kind = type === 'integer' ? 'a whole number' : 'a number';
  const hasValidType = type === 'integer' ? isInteger(text) : text !== '' && Number.isFinite(value);
  const fits =
    value >= (minimum ?? -Infinity) &&
    value <= (maximum ?? Infinity) &&
    value > (exclusiveMinimum ?? -Infinity) &&
    value < (exclusiveMaximum ?? Infinity);
  if (hasValidType && fits) return { value };
  const bounds = describeSchemaBounds(schema);
  return { problem: `Must be ${bounds === '' ? kind : `${kind}, ${bounds}`}.` };
}

function isInteger(text: string): boolean {
  return /^-?\d{1,16}$/.test(text) && Number.isSafeInteger(Number(text));
}

function truncateItem(item: string): string {
  return item.length > 30 ? `${item.slice(0, 30)}…` : item;
}
