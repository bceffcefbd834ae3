import * as z from 'zod';
import type { Strategy } from './strategy.ts';
import { MEASURES } from './strategy.ts';

const number = z.number('it must be a number');
const description = z.string('it must be a string');

const numberParameter = z
  .strictObject({
    type: z.literal('number'),
    description,
    default: number,
    minimum: number.optional(),
    maximum: number.optional(),
    exclusiveMinimum: number.optional(),
  })
  .refine(
    (p) =>
      p.default >= (p.minimum ?? -Infinity) &&
      p.default <= (p.maximum ?? Infinity) &&
      p.default > (p.exclusiveMinimum ?? -Infinity),
    { path: ['default'], error: 'it must be within the bounds of its parameter' },
  );

const words = z.array(z.string('it must be a string'), 'it must be a list of strings');

const wordParameter = z
  .strictObject({
    type: z.literal('string'),
    description,
    default: z.string('it must be a string'),
    enum: words.min(1, 'it must have at least one entry'),
  })
  .refine((p) => p.enum.includes(p.default), {
    path: ['default'],
    error: 'it must be one of the values in "enum"',
  });

const parameter = z.discriminatedUnion('type', [numberParameter, wordParameter], {
  error: (issue) =>
    issue.code === 'invalid_union' ? "it must be 'number' or 'string'" : 'it must be an object',
});

const parameterName = z
  .string()
  .regex(
    /^[a-z][A-Za-z0-9]{0,62}$/,
    'it must have only letters and digits, and begin with a lower case letter',
  )
  .refine(
    (name) => name !== 'priorPartnerFactor',
    'this name is reserved for algorithms with memory',
  );

/** The maximum number of values that a strategy can send per message, or store per node or per neighbor. */
const MAX_ARRAY_LENGTH = 16;

const count = z
  .int(`it must be an integer from 0 to ${MAX_ARRAY_LENGTH}`)
  .min(0, `it must be an integer from 0 to ${MAX_ARRAY_LENGTH}`)
  .max(MAX_ARRAY_LENGTH, `it must be an integer from 0 to ${MAX_ARRAY_LENGTH}`);

const hook = (parameters: string) =>
  z
    .custom(
      (value) => value === undefined || typeof value === 'function',
      `it must be a function (${parameters})`,
    )
    .optional();

const learning = z.object(
  {
    numbers: z.object(
      { told: count, node: count, neighbor: count },
      'it must be an object with the fields "told", "node" and "neighbor"',
    ),
    begin: hook('view, parameters'),
    tell: hook('view, parameters, told'),
    hear: hook('view, parameters, neighbor, told, valueAfter'),
  },
  'it must be an object with the fields "numbers", "begin", "tell" and "hear"',
);

function attributeNames(kindWithArticle: string, kind: string) {
  const message = `it must be the name of ${kindWithArticle} attribute`;
  return z
    .array(z.string(message).min(1, message), `it must be a list of ${kind} attributes`)
    .optional();
}

/** The schema of a strategy file's default export. */
export const strategyShape = z.object(
  {
    summary: z
      .string('it must be a single-line string')
      .regex(/^[^\r\n]+$/, 'it must be a single-line string'),
    parameters: z
      .record(parameterName, parameter, {
        error: (issue) => (issue.code === 'invalid_type' ? 'it must be an object' : undefined),
      })
      .optional(),
    measures: z.array(
      z.enum(MEASURES, `it must be one of ${MEASURES.join(', ')}`),
      'it must be a list of measures; use [] if the strategy reads no measures',
    ),
    weigh: z.custom(
      (value) => typeof value === 'function',
      'it must be a function (view, parameters, out)',
    ),
    attributes: attributeNames('a node', 'node'),
    edgeAttributes: attributeNames('an edge', 'edge'),
    learning: learning.optional(),
  },
  'it must be a strategy: an object with the fields "summary", "measures" and "weigh"',
);

/**
 * Returns a warning for each field whose value is ignored. `learning.picks` is not in the schema, because results that
 * were stored with another value must still verify.
 */
export function warnOfIgnoredFields({ learning }: Strategy): string[] {
  if (learning?.picks === undefined || learning.picks === 'highest') return [];
  return [
    "learning.picks is ignored, so partners are drawn by their weights: set it to 'highest' to call the highest weight, or remove it",
  ];
}
