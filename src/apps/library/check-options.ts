import * as z from 'zod';
import { inputError, nearest } from '../../base/errors/index.ts';
import { isRecord, toRecord } from '../../base/schema/record.ts';
import { nameProblem } from '../../graph/formats/name.ts';
import { namesWhere } from '../../model/settings.ts';

/**
 * The names of the options that map directly to fields of a Simulation's spec. Their values, which are single values or
 * lists, are validated by the schema of the spec.
 */
export const FIELDS = namesWhere(({ isInLibrary }) => isInLibrary !== false).filter(
  (name) => name !== 'algorithm' && name !== 'parameters',
);

const isSignal = (value: unknown) => typeof toRecord(value).throwIfAborted === 'function';
const optionalRecord = z.custom(isRecord, 'it must be an object').optional();
const others = z.object(
  {
    algorithm: z
      .union([z.string(), z.array(z.string())], 'it must be a name or a list of names')
      .refine((names) => names.length > 0, 'it must name an algorithm')
      .optional(),
    strategies: optionalRecord,
    protocols: optionalRecord,
    parameters: optionalRecord,
    values: z
      .union(
        [z.string(), optionalRecord],
        'it must be the name of a node attribute, or an object with a number for each node',
      )
      .optional(),
    sample: z.int('it must be an integer').min(1, 'it must be at least 1').optional(),
    name: z.string('it must be a string').optional(),
    rounds: z.boolean('it must be true or false').optional(),
    signal: z.custom(isSignal, 'it must be an AbortSignal').optional(),
  },
  'the options must be an object',
);

/**
 * Validates the options. Throws GossipError `input` if an option is unknown or has an invalid value. The values of
 * options that are Simulation fields are not checked here.
 *
 * @param further the schemas of additional options that are specific to the caller
 */
export function checkOptions(options: object, further: z.ZodRawShape = {}): void {
  const schema = others.extend(further);
  const known: string[] = [...new Set([...FIELDS, ...Object.keys(schema.shape)])];
  const unknown = Object.keys(toRecord(options)).find((name) => !known.includes(name));
  if (unknown === 'live') {
    throw inputError(
      'live: the function "simulate" works only in memory, but live runs need hosts: remove this option, or use the command gossip run --live --on processes',
    );
  }
  if (unknown !== undefined) {
    const near = nearest(unknown, known);
    const hint = near === null ? `the options are ${known.join(', ')}` : `did you mean ${near}?`;
    throw inputError(`${unknown}: there is no such option: ${hint}`);
  }
  const { error } = schema.safeParse(options);
  if (error === undefined) return;
  const { path, message } = error.issues[0];
  throw inputError([...path.slice(0, 1), message].join(': '));
}

/** Throws GossipError `input` if the name is not valid for a simulation or a graph. */
export function validateName(name: string): void {
  const problem = nameProblem(name);
  if (problem !== null) throw inputError(`name: ${JSON.stringify(name)} ${problem}`);
}
