import { z } from 'zod';
import { GossipError, inputError, type Place } from '../../../base/errors/index.ts';
import {
  describe,
  familyNamed,
  type GraphNaming,
  type GraphRequest,
  generate,
  type generateSpec,
  requestFrom,
  type Size,
  sizeOf,
} from '../../generators/index.ts';
import type { GraphSource } from '../../source.ts';
import { fieldError, type Locate, placeOf } from '../field-error.ts';

/** The `spec.generate` of a Graph resource. */
type Asked = z.output<typeof generateSpec>;

/** The remaining memory budget for graphs requested by untrusted callers. */
export interface Room {
  bytes: number;
}

/**
 * Generates the graph that a resource requests, if it fits in the memory budget.
 *
 * @throws GossipError with the file, line and field
 */
export function makeAsked(
  asked: Asked,
  described: GraphNaming,
  locate: Locate,
  room: Room,
): GraphSource {
  const { file } = described;
  const request = checkRequest(asked, file, locate);
  const made = placed(placeOf(file, ['spec', 'generate'], locate), () => {
    takeRoom(room, sizeOf(request));
    return generate(request);
  });
  return describe(request, made, described);
}

/**
 * Estimates the size of the graph that a resource requests, without generating it.
 *
 * @throws GossipError as `makeAsked` does
 */
export function sizeOfAsked(asked: Asked, file: string, locate: Locate): Size {
  const request = checkRequest(asked, file, locate);
  return placed(placeOf(file, ['spec', 'generate'], locate), () => sizeOf(request));
}

/**
 * Validates the family's parameters in `spec.generate`, and returns the graph request.
 *
 * @throws GossipError with the field
 */
function checkRequest(asked: Asked, file: string, locate: Locate): GraphRequest {
  const request = requestFrom(asked);
  const { parameters } = familyNamed(request.family);
  const schema = z.object({ spec: z.object({ generate: parameters }) });
  const value = { spec: { generate: request.parameters } };
  const { error } = schema.safeParse(value);
  if (error !== undefined) throw fieldError(schema, error, value, file, locate);
  return request;
}

/** Makes the memory budget limit time as well: this many generator steps count as one byte. */
const STEPS_A_BYTE = 8;

/** Subtracts the cost of a graph from the budget, and throws if the budget is exceeded. */
function takeRoom(room: Room, { nodes, edges, steps = 0 }: Size): void {
  room.bytes -= 4 * nodes + 8 * edges + steps / STEPS_A_BYTE;
  if (room.bytes >= 0) return;
  throw inputError(
    `a graph of ${nodes} nodes and about ${Math.round(edges)} edges is too large to generate here: use gossip run`,
  );
}

/** Calls `read`, and rethrows any GossipError with `place` as its location. */
function placed<T>(place: Place, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    throw inputError(error.words, { place, cause: error });
  }
}
