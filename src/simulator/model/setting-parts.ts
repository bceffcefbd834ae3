/** Declares how the parts of settings are presented, such as `faults.crash.at` and `interest.k`. */

import * as z from 'zod';
import type { FormTexts } from './setting-texts.ts';

/** The texts of a part of a setting. */
export interface PartTexts<Value = never> extends FormTexts {
  /** Its description in the CRD and in JSON schemas. */
  readonly help: string;
  /**
   * What a title says about a field of a fault, such as "of 10 %". The phrases of a fault follow its name, in the order
   * of its fields. A field that is false has none. Default: the field's name and value.
   */
  readonly phrase?: (value: Value) => string;
}

// These are no metadata of zod, which would copy them into every JSON schema.
const textsBySchema = new WeakMap<z.ZodType, PartTexts>();

/** Returns a copy of a schema with these texts. Call it last: `.optional()` and the like return a schema without them. */
export function describePart<Schema extends z.ZodType>(
  schema: Schema,
  texts: PartTexts<NonNullable<z.output<Schema>>>,
): Schema {
  const described = schema.describe(texts.help);
  textsBySchema.set(described, texts);
  return described;
}

/** Returns the texts that `describePart` gave to a schema. */
export function textsOfPart(schema: z.ZodType): PartTexts | undefined {
  return textsBySchema.get(schema);
}

/** Returns the schemas of the fields of an object, which may be optional. Any other value has no parts. */
export function partsOf(schema: z.ZodType): Readonly<Record<string, z.ZodType>> {
  const values = schema instanceof z.ZodOptional ? schema.unwrap() : schema;
  return values instanceof z.ZodObject ? values.shape : {};
}
