import * as z from 'zod';
import { createMapSchema } from '../../../base/schema/index.ts';

const MAX_STRING_LENGTH = 10_000;
const MAX_PARAMETERS = 100;

/** The schema of an `Origin`, which describes how a graph was generated. It is stored in resources and manifests. */
export const originSpec = z.strictObject({
  family: z.string().max(MAX_STRING_LENGTH).describe('family of the graph'),
  parameters: createMapSchema(
    MAX_STRING_LENGTH,
    z.union([z.string().max(MAX_STRING_LENGTH), z.number(), z.boolean()]),
    MAX_PARAMETERS,
  ).describe('parameters of the family'),
  seed: z.int().min(0).max(Number.MAX_SAFE_INTEGER).describe('seed for all random choices'),
  connect: z
    .enum(['edges', 'largest', 'none'])
    .describe(
      'how a disconnected graph was handled: by adding edges, by keeping the largest connected component, or not at all',
    ),
  generator: z
    .int()
    .min(1)
    .max(1_000_000)
    .describe('version of the generators; a different version may produce a different graph'),
  near: z
    .strictObject({
      measure: z.string().max(MAX_STRING_LENGTH).describe('name of the measure'),
      value: z.number().describe('target value of the measure'),
      sha256: z
        .string()
        .max(64)
        .regex(/^[0-9a-f]{64}$/)
        .optional()
        .describe('for a custom measure, the SHA-256 of the file that defines it'),
    })
    .optional()
    .describe(
      'the measure and target value by which this graph was selected from several generated candidates',
    ),
});
