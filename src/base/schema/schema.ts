import * as z from 'zod';

/**
 * A validation rule that JSON Schema cannot express. Each rule is written twice: as a function for this program
 * (`holds`), and as an expression for Kubernetes API servers (`cel`).
 */
export interface Rule<T> {
  /** The error message. The name of the field is prepended to it. */
  readonly message: string;
  holds(value: T): boolean;
  /**
   * The rule in Kubernetes' Common Expression Language (CEL). Null if the rule involves a field without a fixed type,
   * because CEL cannot access such fields.
   */
  readonly cel: string | null;
  /** Path of the invalid field relative to the schema, such as a.b. */
  readonly field?: string;
}

/** The JSON Schema keyword under which Kubernetes API servers expect CEL validation rules. */
export const VALIDATIONS = 'x-kubernetes-validations';

/** Returns a schema for a map with at most `maxEntries` entries, and keys with at most `maxKeyLength` characters. */
export function createMapSchema<V extends z.ZodType>(
  maxKeyLength: number,
  value: V,
  maxEntries: number,
) {
  const isSmall = (map: object) => Object.keys(map).length <= maxEntries;
  const keysFit = (map: object) => Object.keys(map).every((key) => key.length <= maxKeyLength);
  const message = `a key has at most ${maxKeyLength} characters`;
  return z
    .record(z.string(), value)
    .refine(isSmall, `more than ${maxEntries} entries`)
    .refine(keysFit, message)
    .meta({
      maxProperties: maxEntries,
      [VALIDATIONS]: [{ rule: `self.all(key, size(key) <= ${maxKeyLength})`, message }],
    });
}

/**
 * Returns a schema for a list whose validation stops at the first invalid item. An untrusted list may have millions of
 * invalid items, and zod would create a message for each.
 */
export function createListSchema<T extends z.ZodType>(item: T) {
  return z.array(z.unknown()).transform((items, context): z.output<T>[] => {
    const read: z.output<T>[] = [];
    for (const [index, input] of items.entries()) {
      const { data, error } = item.safeParse(input);
      if (error !== undefined) {
        const [{ path, message }] = error.issues;
        context.issues.push({ code: 'custom', input, message, path: [index, ...path] });
        return z.NEVER;
      }
      read.push(data);
    }
    return read;
  });
}

/**
 * Returns a list schema that also accepts a single value and wraps that value in a one-element list. The generated JSON
 * Schema still allows only a list, because a Kubernetes API server cannot validate list items if the field may also
 * have another type.
 */
export function orOne<List extends z.ZodArray>(list: List) {
  const asList = (value: unknown) =>
    value === undefined || value === null || Array.isArray(value) ? value : [value];
  return z.preprocess(asList, list);
}

/** Checks whether a schema was made by `orOne`. */
export function isList(schema: z.ZodType): boolean {
  return schema instanceof z.ZodPipe && schema.out instanceof z.ZodArray;
}

/** Adds rules to a schema and to the JSON Schema that is generated from it. */
export function withRules<S extends z.ZodType>(schema: S, rules: readonly Rule<z.output<S>>[]): S {
  let ruled = schema;
  for (const { holds, message, field } of rules) {
    ruled = ruled.refine(holds, { error: message, path: field?.split('.') ?? [] }) as S;
  }
  const { [VALIDATIONS]: before = [], ...meta } = schema.meta() ?? {};
  const validations = rules
    .filter(({ cel }) => cel !== null)
    .map(({ cel, message, field }) => ({
      rule: cel,
      message,
      ...(field !== undefined && { fieldPath: `.${field}` }),
    }));
  return ruled.meta({ ...meta, [VALIDATIONS]: [...(before as object[]), ...validations] });
}

/**
 * Returns a copy of the record with its keys sorted by UTF-16 code units. The Kubernetes API server also sorts the keys
 * of maps.
 */
export function byName<T>(record: Readonly<Record<string, T>>): Record<string, T> {
  return Object.fromEntries(Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/**
 * Parse options that turn off zod's JIT compilation. Use them for a schema that validates only a few values, because
 * compiling the schema would take longer than the validation itself.
 */
export const UNCOMPILED = { jitless: true } as const;
