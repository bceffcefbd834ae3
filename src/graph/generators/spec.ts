import * as z from 'zod';
import { FAMILIES } from './families/index.ts';
import type { FamilyParameters, GraphRequest } from './generate.ts';
import { getParameterTraits, MAX_TEXT_LENGTH, type ParameterType } from './parameters.ts';

const names = Object.keys(FAMILIES) as [string, ...string[]];

/** Schemas that accept any value of a type. The family's own schema checks the value. */
const ANY: Readonly<Record<ParameterType, z.ZodType>> = {
  integer: z.int().min(0).max(Number.MAX_SAFE_INTEGER),
  real: z.number(),
  boolean: z.boolean(),
  text: z.string().max(MAX_TEXT_LENGTH),
};

/**
 * The parameters of all families, merged by name. If families use the same name with different meanings, the
 * description lists every meaning.
 */
const parameters: Record<string, z.ZodType> = {};
const types: Record<string, ParameterType> = {};
for (const family of names) {
  for (const [name, schema] of Object.entries(FAMILIES[family].parameters.shape)) {
    const { type, description } = getParameterTraits(schema);
    // A parameter may be an integer in one family and a real number in another.
    if (types[name] !== 'real') types[name] = type;
    const before = parameters[name]?.description?.split('; or ') ?? [];
    const all = [...new Set([...before, description])].join('; or ');
    parameters[name] = ANY[types[name]].optional().describe(all);
  }
}

/** `spec.generate` of a Graph resource: a family, its parameters, and a seed. */
export const generateSpec = z.strictObject({
  family: z.enum(names, `it must be one of ${names.join(', ')}`).describe('family of the graph'),
  seed: z
    .int('it must be an integer from 0 to 2^53 - 1')
    .min(0)
    .max(Number.MAX_SAFE_INTEGER)
    .default(0)
    .describe('seed for all random choices; the same seed gives the same graph'),
  connect: z
    .enum(['edges', 'none'], 'it must be "edges" or "none"')
    .default('edges')
    .describe(
      'how to handle a disconnected graph: "edges" (join its connected components with random edges) or "none" (leave it as it is)',
    ),
  ...parameters,
});

/** Converts `spec.generate` into a request. */
export function requestFrom(spec: z.output<typeof generateSpec>): GraphRequest {
  const { family, seed, connect, ...given } = spec;
  return { family, seed, connect, parameters: given as FamilyParameters };
}
