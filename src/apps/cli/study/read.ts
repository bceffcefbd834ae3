import { basename } from 'node:path';
import { inputError, type Place } from '../../../base/errors/index.ts';
import { fieldError, nameFromFile, nameProblem, placeOf } from '../../../graph/formats/index.ts';
import { readDocuments } from '../../../simulation/plan/index.ts';
import { type StudySpec, studySpec } from './spec.ts';

/** A study as read from its file. */
export interface Study {
  readonly name: string;
  readonly file: string;
  readonly spec: StudySpec;
}

/** Reads a study file. Throws GossipError `input` with the file, line and field of the problem. */
export async function readStudy(file: string): Promise<Study> {
  const [{ value, locate }, ...more] = await readDocuments(file);
  const place = placeOf(file, [], locate);
  if (more.length > 0)
    throw inputError('the file has several documents: a study must be the only one', { place });
  if (typeof value !== 'object' || Array.isArray(value) || 'apiVersion' in value!) {
    throw inputError(
      'this is not a study, which has fields such as graphs and algorithm; create one with gossip study init, or run Simulations with gossip run',
      { place },
    );
  }
  const parsed = studySpec.safeParse(value);
  if (!parsed.success) throw fieldError(studySpec, parsed.error, value, file, locate);
  const { name = nameFromFile(basename(file)) } = parsed.data;
  const problem = nameProblem(name);
  if (problem === null) {
    const field = placeOf(file, ['communities'], locate);
    return { name, file, spec: withPlanted(parsed.data, field) };
  }
  throw inputError(`${JSON.stringify(name)} ${problem}`, {
    place: placeOf(file, ['name'], locate),
  });
}

/** Selects planted communities if a graph has a file with communities, as gossip run --communities FILE does. */
function withPlanted(spec: StudySpec, place: Place): StudySpec {
  const { graphs, communities = ['planted'] } = spec;
  if (graphs.every((one) => one.communities === undefined)) return spec;
  if (communities.includes('planted')) return { ...spec, communities };
  throw inputError(
    'a graph has a file with communities, which only planted uses: set communities: planted, or remove the file',
    { place },
  );
}
