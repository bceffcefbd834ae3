import * as z from 'zod';
import { inputError } from '../../base/errors/index.ts';
import { isRecord, toRecord } from '../../base/schema/record.ts';
import { nameProblem } from '../../graph/formats/name.ts';
import { namesWhere } from '../../simulator/model/settings.ts';

/** The settings that the library has as options. */
export const LIBRARY_SETTINGS = namesWhere(({ isInLibrary }) => isInLibrary !== false);

const isSignal = (value: unknown) => typeof toRecord(value).throwIfAborted === 'function';
const optionalRecord = z.custom(isRecord, 'it must be an object').optional();
const others = z.object(
  {
    strategies: optionalRecord,
    protocols: optionalRecord,
    values: z
      .union(
        [z.string(), optionalRecord],
        'it must be the name of a node attribute, or an object with a number for each node',
      )
      .optional(),
    sample: z.int('it must be an integer').min(1, 'it must be at least 1').optional(),
    rounds: z.boolean('it must be true or false').optional(),
    signal: z.custom(isSignal, 'it must be an AbortSignal').optional(),
  },
  'the options must be an object',
);

/**
 * Validates the options that are no settings of a request, and returns the names of all options.
 *
 * @param further the schemas of additional options that are specific to the caller
 * @throws GossipError `input` if one has an invalid value
 */
export function checkOptions(options: object, further: z.ZodRawShape = {}): string[] {
  const schema = others.extend(further);
  const { error } = schema.safeParse(options);
  if (error === undefined) return [...LIBRARY_SETTINGS, 'name', ...Object.keys(schema.shape)];
  const { path, message } = error.issues[0];
  throw inputError([...path.slice(0, 1), message].join(': '));
}

/** Throws GossipError `input` if the name is not valid for a simulation or a graph. */
export function validateName(name: string): void {
  const problem = nameProblem(name);
  if (problem !== null) throw inputError(`name: ${JSON.stringify(name)} ${problem}`);
}
