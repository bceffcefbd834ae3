import {
  type GossipError,
  type Place,
  type Spelling,
  spellError,
} from '../../../../base/errors/index.ts';
import type { Problem as ProblemMessage } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { spellLabel } from '../../web/labels.ts';

/** An error in a request. */
export type Problem = Omit<ProblemMessage, '$typeName' | '$unknown'>;

/**
 * Converts an error to a list of problems: one for the error itself, and one for each additional error in
 * `error.others`.
 *
 * @param simulation the location of the Simulation resource. It is reported for any error that names a field but has no
 * location of its own.
 */
export function toProblems(
  error: GossipError,
  simulation: Place | string = error.place ?? '',
  spell: Spelling = spellLabel,
): Problem[] {
  const simulationPlace = typeof simulation === 'string' ? { file: simulation } : simulation;
  return [error, ...error.others].map((found) => {
    const { place, field } = found;
    const { words, message } = spellError(found, spell);
    if (field === null || place?.field !== undefined)
      return problem(place ?? { file: '' }, field, words);
    return problem(simulationPlace, field, place?.file === simulationPlace.file ? words : message);
  });
}

function problem({ file, line = 0 }: Place, field: string | null, text: string): Problem {
  return { file, line, field: field ?? '', text };
}

/** Creates a problem that concerns the whole request rather than one file. */
export function requestProblem(text: string): Problem {
  return { file: '', line: 0, field: '', text };
}
