import * as z from 'zod';
import { roundTo } from '../measures/round.ts';

/** Maximum number of edges in a graph, because edge endpoints have 32-bit indices. */
export const MAX_EDGES = 2 ** 31 - 1;
/** Maximum number of nodes in a graph, because nodes have 32-bit indices. */
export const MAX_NODES = 2 ** 32 - 2;

/** Creates an integer parameter with bounds. */
export function integer(minimum: number, description: string, maximum = MAX_NODES) {
  return z
    .int(`it must be an integer from ${minimum} to ${maximum}`)
    .gte(minimum, `it must be at least ${minimum}`)
    .lte(maximum, `it must be at most ${maximum}`)
    .describe(description);
}

/** Creates a real parameter with bounds. */
export function real(minimum: number, maximum: number, description: string) {
  return z
    .number('it must be a number')
    .gte(minimum, `it must be at least ${minimum}`)
    .lte(maximum, `it must be at most ${maximum}`)
    .describe(description);
}

/** Maximum length of a text parameter. Resources and manifests have the same limit. */
export const MAX_TEXT_LENGTH = 10_000;

/**
 * Creates a text parameter.
 *
 * @param example a valid value, shown as an example in error messages
 */
export function text(example: string, description: string) {
  return z
    .string(`it must be a string such as ${example}`)
    .max(MAX_TEXT_LENGTH, `it must have at most ${MAX_TEXT_LENGTH} characters`)
    .describe(description);
}

/** Creates the parameter for the number of nodes. */
export function nodeCount(minimum = 1, maximum = MAX_NODES) {
  return integer(minimum, 'number of nodes', maximum);
}

/** Creates a parameter that is a probability. */
export function probability(description: string) {
  return real(0, 1, description);
}

/** The type of a parameter, as help and schemas show it. */
export type ParameterType = 'integer' | 'real' | 'boolean' | 'text';

/** The information about a parameter that is shown in help. */
interface Traits {
  readonly type: ParameterType;
  readonly description: string;
  readonly isNeeded: boolean;
  /** The default, if there is one. */
  readonly fallback?: unknown;
}

/** Reads the traits of a parameter from its schema. */
export function getParameterTraits(schema: z.ZodType): Traits {
  const { def, description = '' } = schema as unknown as Described;
  if (def.innerType !== undefined) {
    const inner = getParameterTraits(def.innerType);
    return {
      ...inner,
      description: description || inner.description,
      isNeeded: false,
      fallback: def.defaultValue,
    };
  }
  const isInteger = (schema as z.ZodNumber).isInt === true;
  const type = { number: isInteger ? 'integer' : 'real', boolean: 'boolean' }[def.type] ?? 'text';
  return { type: type as ParameterType, description, isNeeded: true };
}

interface Described {
  readonly description?: string;
  readonly def: {
    readonly type: string;
    readonly innerType?: z.ZodType;
    readonly defaultValue?: unknown;
  };
}

/**
 * Formats a real parameter for a graph name as the original Python implementation does: with 1 to 4 decimals, such as
 * 1.0.
 */
export function formatReal(value: number): string {
  const rounded = roundTo(value, 4);
  return Number.isInteger(rounded) ? `${rounded}.0` : `${rounded}`;
}
