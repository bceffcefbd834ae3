import * as z from 'zod';
import { VALIDATIONS } from '../../../base/schema/index.ts';

/** An OpenAPI schema in the form that CustomResourceDefinitions require (a structural schema). */
export type Structural = { [keyword: string]: unknown };

/** Keywords that zod writes but structural schemas do not allow. */
const DROPPED = ['$schema', 'default', 'anyOf', 'additionalProperties', 'properties', 'items'];
/** Contradictory constraints that forbid maps (`NO_MAP`) and lists (`NO_LIST`). */
const NO_MAP = { minProperties: 1, maxProperties: 0 };
const NO_LIST = { minItems: 1, maxItems: 0 };

/**
 * Converts a zod schema to a structural schema. Defaults are moved into the descriptions, because if the API server
 * filled them in, a stored resource would differ from the file that was applied.
 */
export function structural(schema: z.ZodType): Structural {
  return convert(z.toJSONSchema(schema, { io: 'input', target: 'openapi-3.0' }) as Structural);
}

function convert(schema: Structural): Structural {
  const rest = Object.entries(schema).filter(([keyword]) => !DROPPED.includes(keyword));
  const converted: Structural = Object.fromEntries(rest);
  const description = formatDescription(schema);
  if (description !== '') converted.description = description;
  // The format already implies the pattern.
  if (converted.format === 'date-time') delete converted.pattern;

  const { anyOf, properties, items, additionalProperties } = schema as {
    anyOf?: Structural[];
    properties?: Record<string, Structural>;
    items?: Structural;
    additionalProperties?: Structural | false;
  };
  if (anyOf !== undefined) Object.assign(converted, union(anyOf.map(convert)));
  if (items !== undefined) converted.items = convert(items);
  if (properties !== undefined) {
    const fields = Object.entries(properties);
    converted.properties = Object.fromEntries(
      fields.map(([name, field]) => [name, convert(field)]),
    );
  }
  // Omit `additionalProperties: false`, because the API server drops or rejects unknown fields anyway.
  if (typeof additionalProperties === 'object') {
    const values = convert(additionalProperties);
    converted.additionalProperties = values;
    // CEL rules cannot read maps whose values have no type.
    if (isUntyped(values)) delete converted[VALIDATIONS];
  }
  return converted;
}

function formatDescription({ description = '', default: value }: Structural): string {
  const hasDefault = value !== undefined && JSON.stringify(value) !== '{}';
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return [description, hasDefault ? `(default: ${text})` : ''].filter(Boolean).join(' ');
}

/**
 * Returns the schema for a union of types. Kubernetes has a dedicated schema only for "integer or string". Any other
 * union becomes an untyped schema with the merged keywords of its members. This works because a keyword such as
 * `minimum` constrains only values of one type. The exception is `enum`, which constrains values of all types and is
 * therefore omitted.
 */
function union(members: readonly Structural[]): Structural {
  const types = members.map(({ type }) => type);
  const { type: _, items: __, enum: ___, ...keywords } = Object.assign({}, ...members);
  if (types.every((type) => type === 'integer' || type === 'string')) {
    return { ...keywords, 'x-kubernetes-int-or-string': true };
  }
  return {
    ...keywords,
    ...(!types.includes('array') && NO_LIST),
    ...(!types.includes('object') && NO_MAP),
    'x-kubernetes-preserve-unknown-fields': true,
  };
}

/** Whether the schema has no type, or is a map or list of untyped elements. CEL rules cannot read such values. */
export function isUntyped(schema: Structural): boolean {
  const inner = (schema.additionalProperties ?? schema.items) as Structural | undefined;
  if (inner !== undefined) return isUntyped(inner);
  return schema.type === undefined && schema['x-kubernetes-int-or-string'] === undefined;
}
