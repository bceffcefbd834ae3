import { parseNumber } from '../../../../../base/text/index.ts';
import { splitValues } from '../../../../../simulator/model/notation/lists.ts';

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
  readonly 'x-all'?: readonly string[];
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
 * Returns the fields that a form can show: strings, numbers, booleans, enums and the schedule of faults. Nested fields
 * are flattened to dotted names, such as "faults.loss", and apply where their parent does.
 */
export function formFields(schemas: Schemas, parent: FieldSchema = {}): Schemas {
  const all = Object.entries(schemas).flatMap(([name, own]): [string, FieldSchema][] => {
    if ((own.type === 'array' && name !== 'schedule') || NOT_IN_FORM.includes(name)) return [];
    const schema = { ...parent, ...own };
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

/**
 * Converts the text of a field to its values: "0.25, 50 %" has two. Text that is no value of the field's type is kept,
 * so that `parseRequest` expands it if it is a range, and reports it otherwise.
 */
export function parseValues(schema: FieldSchema, text: string): unknown[] {
  const isNumber = schema.type === 'number' || schema.type === 'integer';
  // Other values can contain spaces, as in "50 ms".
  const splitWords = (item: string) => (isNumber || schema.enum ? item.split(/[;\s]+/) : item);
  const items = schema['x-list']
    ? splitValues(text.replaceAll(/\s+%/g, '%')).flatMap(splitWords)
    : [text];
  return items
    .map((item) => item.trim())
    .filter((item) => item !== '')
    .map((item) => {
      if (schema.type === 'boolean') return item === 'true';
      // A share can be given in percent.
      const isShare = (schema.maximum ?? schema.exclusiveMaximum) === 1;
      const number = parseNumber(isShare ? item.replace(/ ?%$/, 'e-2') : item);
      return isNumber ? (number ?? item) : item;
    });
}
