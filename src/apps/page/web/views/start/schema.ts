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
}

export type Schemas = Readonly<Record<string, FieldSchema>>;

/** Returns the properties of an object's JSON schema, by name. Returns none if the text is not such a schema. */
export function propertiesOf(schema: string): Schemas {
  try {
    const { properties } = JSON.parse(schema);
    const known = Object.entries(properties ?? {}).filter(([, one]) => one instanceof Object);
    return Object.fromEntries(known) as Schemas;
  } catch {
    return {};
  }
}

/** Deepest field in the form: "faults.crash.at". */
const DEEPEST = 3;

/**
 * Returns the fields that a form can show: texts, numbers and selections. Fields of an object have its name before theirs,
 * such as "faults.loss".
 */
export function formFields(schemas: Schemas, depth = 1): Schemas {
  const all = Object.entries(schemas).flatMap(([name, schema]): [string, FieldSchema][] => {
    if (schema.type === 'array') return [];
    if (schema.type !== 'object') return [[name, schema]];
    const below = depth < DEEPEST ? formFields(schema.properties ?? {}, depth + 1) : {};
    return Object.entries(below).map(([inner, one]) => [`${name}.${inner}`, one]);
  });
  return Object.fromEntries(all);
}

/** Labels of fields whose names are not clear enough. */
const LABELS: Readonly<Record<string, string>> = {
  start: 'Start values',
  source: 'Informed node',
  weightingParamA: 'Weighting parameter a',
};

/** Returns the label of a field: "Prior partner factor" for "priorPartnerFactor". */
export function labelOf(name: string): string {
  if (Object.hasOwn(LABELS, name)) return LABELS[name];
  const words = name.replaceAll(/([a-z])([A-Z])/g, '$1 $2').replaceAll(/[_.]/g, ' ');
  return words.charAt(0).toUpperCase() + words.slice(1).toLowerCase();
}

/** Describes the bounds of a number: "at least 0 and at most 1". */
export function boundsOf(schema: FieldSchema): string {
  const { minimum, maximum, exclusiveMinimum, exclusiveMaximum } = schema;
  const bounds = [
    minimum === undefined ? '' : `at least ${minimum}`,
    exclusiveMinimum === undefined ? '' : `greater than ${exclusiveMinimum}`,
    maximum === undefined ? '' : `at most ${maximum}`,
    exclusiveMaximum === undefined ? '' : `less than ${exclusiveMaximum}`,
  ];
  return bounds.filter(Boolean).join(' and ');
}
