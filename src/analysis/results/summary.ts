import * as z from 'zod';
import { inputError } from '../../base/errors/index.ts';
import type { PartialRunRow } from '../../simulator/results/index.ts';
import type { StoredRun } from './stored-run.ts';

/**
 * A numeric parameter, written as a number or as a string. Both are accepted because the original Python implementation
 * writes two of its parameters as strings and one as a number.
 */
const parameter = z
  .union([z.number(), z.string().regex(/^[-+.\deE]{1,40}$/)])
  .transform((value, context) => {
    const number = Number(value);
    if (!Number.isFinite(number)) context.addIssue('it must be a finite number');
    return number;
  })
  .optional();

/** The fields that are read from a `<simulation>_summary.json`. Additional fields are allowed. */
const summary = z.looseObject({
  timestamp: z.string().max(100),
  num_rounds: z.int().min(0),
  algorithm: z.string().max(1000),
  adj_list: z.string().optional(),
  factor: parameter,
  prior_partner_factor: parameter,
  weighting_param_a: parameter,
  graph_metadata: z.record(z.string(), z.unknown()).optional(),
});

/** The summary of a run, written by Gossip or by the original Python implementation. */
export type StoredSummary = Readonly<z.infer<typeof summary>>;

/**
 * Parses a `<simulation>_summary.json`. `place` names the file in messages.
 * @throws GossipError `input` that names the invalid field
 */
export function parseSummary(bytes: Uint8Array, place: string): StoredSummary {
  let json: unknown;
  try {
    json = JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(bytes));
  } catch (error) {
    throw inputError(`${place} is not JSON: ${(error as Error).message}`, { cause: error });
  }
  const result = summary.safeParse(json);
  if (result.success) return result.data;
  const { path, message } = result.error.issues[0];
  throw inputError(`${place} is not a valid run summary: ${path.join('.')}: ${message}`);
}

/**
 * Returns the row of a run that only has a summary. The run counts as converged, because the original Python
 * implementation has no round limit.
 */
export function rowOfSummary(run: StoredRun, summary: StoredSummary): PartialRunRow {
  return {
    simulation: run.simulation,
    graph: run.graph,
    algorithm: summary.algorithm,
    factor: summary.factor ?? null,
    prior_partner_factor: summary.prior_partner_factor ?? null,
    weighting_param_a: summary.weighting_param_a ?? null,
    execution: run.execution,
    run: run.run,
    seed: null,
    num_rounds: summary.num_rounds,
    converged: true,
    value: null,
    exchanges: null,
    useful: null,
    t50: null,
    t90: null,
    t99: null,
    max_load: null,
  };
}
