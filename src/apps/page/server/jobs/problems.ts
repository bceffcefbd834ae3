import type { GossipError, Place } from '../../../../base/errors/index.ts';
import type { Problem as ProblemMessage } from '../../../../base/gen/gossip/v1/simulation_pb.ts';

/** An error in a request. */
export type Problem = Omit<ProblemMessage, '$typeName' | '$unknown'>;

/**
 * Converts an error, and the errors collected in it, to problems.
 *
 * @param simulation the place of the Simulation, which is used for fields without a place
 */
export function problemsOf(error: GossipError, simulation: Place | string = ''): Problem[] {
  const own = typeof simulation === 'string' ? { file: simulation } : simulation;
  return [error, ...error.others].map(({ place, field, words, message }) => {
    if (field === null || place?.field !== undefined)
      return problem(place ?? { file: '' }, field, words);
    return problem(own, field, place?.file === own.file ? words : message);
  });
}

function problem({ file, line = 0 }: Place, field: string | null, text: string): Problem {
  return { file, line, field: field ?? '', text };
}

/** Creates a problem that belongs to no file. */
export function ofRequest(text: string): Problem {
  return { file: '', line: 0, field: '', text };
}
