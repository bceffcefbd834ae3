import * as z from 'zod';
import { GossipError, inputError, type Place } from '../../../base/errors/index.ts';
import {
  estimateGraphSize,
  type GraphNaming,
  type GraphRequest,
  generate,
  type generateSpec,
  getFamily,
  requestFrom,
  type Size,
  toGraphSource,
} from '../../generators/index.ts';
import type { GraphSource } from '../../source.ts';
import { fieldError, type Locate, locateField } from '../field-error.ts';

/** The `spec.generate` of a Graph resource. */
type GenerateSpec = z.output<typeof generateSpec>;

/** The remaining memory budget for graphs requested by untrusted callers. */
export interface MemoryBudget {
  bytes: number;
}

/**
 * Generates the graph that a resource requests, if it fits in the memory budget.
 *
 * @throws GossipError with the file, line and field
 */
export function generateRequestedGraph(
  generateFields: GenerateSpec,
  described: GraphNaming,
  locate: Locate,
  budget: MemoryBudget,
): GraphSource {
  const { file } = described;
  const request = checkRequest(generateFields, file, locate);
  const made = withErrorPlace(locateField(file, ['spec', 'generate'], locate), () => {
    chargeBudget(budget, estimateGraphSize(request));
    return generate(request);
  });
  return toGraphSource(request, made, described);
}

/**
 * Estimates the size of the graph that a resource requests, without generating it.
 *
 * @throws GossipError as `generateRequestedGraph` does
 */
export function estimateRequestedSize(
  generateFields: GenerateSpec,
  file: string,
  locate: Locate,
): Size {
  const request = checkRequest(generateFields, file, locate);
  return withErrorPlace(locateField(file, ['spec', 'generate'], locate), () =>
    estimateGraphSize(request),
  );
}

/**
 * Validates the family's parameters in `spec.generate`, and returns the graph request.
 *
 * @throws GossipError with the field
 */
function checkRequest(generateFields: GenerateSpec, file: string, locate: Locate): GraphRequest {
  const request = requestFrom(generateFields);
  const { parameters } = getFamily(request.family);
  const schema = z.object({ spec: z.object({ generate: parameters }) });
  const value = { spec: { generate: request.parameters } };
  const { error } = schema.safeParse(value);
  if (error !== undefined) throw fieldError(schema, error, value, file, locate);
  return request;
}

/**
 * The number of generator steps that are charged to the memory budget as one byte. This way, the budget also limits
 * generation time.
 */
const STEPS_PER_BYTE = 8;

/** Subtracts the cost of a graph from the budget, and throws if the budget is exceeded. */
function chargeBudget(budget: MemoryBudget, { nodes, edges, steps = 0 }: Size): void {
  budget.bytes -= 4 * nodes + 8 * edges + steps / STEPS_PER_BYTE;
  if (budget.bytes >= 0) return;
  throw inputError(
    `a graph of ${nodes} nodes and about ${Math.round(edges)} edges is too large to generate here: use the "gossip run" command instead`,
  );
}

/** Calls `read`, and rethrows any GossipError with `place` as its location. */
function withErrorPlace<T>(place: Place, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    throw inputError(error.text, { place, cause: error });
  }
}
