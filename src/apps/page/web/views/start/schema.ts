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
  /** Marks a field that applies only to timed simulations, which the form cannot start. */
  readonly 'x-in-time'?: true;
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

/** The maximum nesting depth of a form field, as in "faults.churn.session.mean". */
const MAX_DEPTH = 4;
/**
 * Fields that the form omits. `nodeTable` does not fit into a single-line input. `where` selects nodes by their
 * attributes, and the form does not show node attributes.
 */
const NOT_IN_FORM = ['nodeTable', 'where'];

/**
 * Returns the fields that a form can show: strings, numbers, booleans and enums. Nested fields are flattened to dotted
 * names, such as "faults.loss".
 */
export function formFields(schemas: Schemas, depth = 1): Schemas {
  const all = Object.entries(schemas).flatMap(([name, schema]): [string, FieldSchema][] => {
    if (schema.type === 'array' || schema['x-in-time'] || NOT_IN_FORM.includes(name)) return [];
    if (schema.type !== 'object') return [[name, schema]];
    const nested = depth < MAX_DEPTH ? formFields(schema.properties ?? {}, depth + 1) : {};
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

/** A parsed value, or the reason why the input is invalid. */
type Parsed<T> = { readonly value: T } | { readonly problem: string };

/** The maximum number of values in a parameter sweep. The Simulation spec has the same limit. */
const MAX_LIST_LENGTH = 1000;

/** Parses the text of a field according to its schema. */
export function parseValue(schema: FieldSchema, text: string): Parsed<number | string | boolean> {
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
      // Node ids can be numbers or strings.
      return { value: isInteger(trimmed) ? Number(trimmed) : trimmed };
  }
}

/** Parses a list of parameter values to sweep, such as "0.25, 0.5". A single value yields a list with one element. */
export function parseList(schema: FieldSchema, text: string): Parsed<(number | string)[]> {
  const items = text.split(/[,;\s]+/).filter(Boolean);
  if (items.length > MAX_LIST_LENGTH)
    return { problem: `Too many values (${items.length}). Enter at most ${MAX_LIST_LENGTH}.` };
  const values: (number | string)[] = [];
  for (const item of items) {
    const parsed = parseValue(schema, item);
    if ('problem' in parsed) {
      return {
        problem: items.length === 1 ? parsed.problem : `${truncateItem(item)}: ${parsed.problem}`,
      };
    }
    values.push(parsed.value as number | string);
  }
  const duplicate = values.find((value, index) => values.indexOf(value) !== index);
  return duplicate === undefined ? { value: values } : { problem: `${duplicate} is given twice.` };
}

function parseNumber(schema: FieldSchema, text: string): Parsed<number> {
  const { type, minimum, maximum, exclusiveMinimum, exclusiveMaximum } = schema;
  const value = Number(text);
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
