import { dirname, isAbsolute, join } from 'node:path';
import {
  collectErrors,
  type GossipError,
  inputError,
  type Message,
  render,
  spellError,
  spellYaml,
} from '../../base/errors/index.ts';
import { type Locate, locateField, pickReading } from '../../graph/formats/index.ts';
import { getFamily } from '../../graph/generators/index.ts';
import { type GraphSource, spellSource } from '../../graph/index.ts';
import { readNodeData } from '../../graph/node-data/index.ts';
import { createGraphRequests, makeGraphs, validateGraphName } from '../generate/graphs.ts';
import type { GivenParameters } from '../generate/parameter-sets.ts';
import { readResources, rejectDuplicateNames } from '../requests/index.ts';
import type { GeneratedGraphs, Study, StudyGraphs } from './spec.ts';

/**
 * Reads and generates the graphs of a study. Paths are relative to the folder of the study.
 *
 * @param tables the result of `listTableFiles`
 * @param errors receives an error for each graph that cannot be loaded; such graphs are omitted from the result
 */
export async function loadStudyGraphs(
  { file, spec }: Omit<Study, 'name'>,
  tables: readonly string[],
  locate: Locate,
  errors: GossipError[],
  notice: (text: Message) => void,
): Promise<readonly GraphSource[]> {
  const all: GraphSource[] = [];
  const before = errors.length;
  async function attempt(path: readonly (string | number)[], make: () => unknown) {
    const found: GossipError[] = [];
    await collectErrors(found, make);
    const place = locateField(file, path, locate);
    for (const error of found)
      errors.push(inputError(spellError(error, spellYaml).message, { place }));
  }
  for (const [index, { generate, ...entry }] of spec.graphs.entries()) {
    await attempt(['graphs', index, ...(generate ? ['generate'] : [])], async () =>
      all.push(
        ...(await (generate
          ? generateGraphs(generate)
          : read(entry, tables, dirname(file), notice))),
      ),
    );
  }
  await attempt(['graphs'], () => {
    rejectDuplicateNames(all);
    if (spec.graphs.length > 0 && all.length === 0 && errors.length === before)
      throw inputError('these files contain no graph');
  });
  return all;
}

/** Reads the graphs of a file or folder, and adds the communities and start values that the study specifies. */
async function read(
  { file = '', communities, values, ...fields }: StudyGraphs,
  tables: readonly string[],
  folder: string,
  notice: (text: Message) => void,
): Promise<readonly GraphSource[]> {
  const { graphs, simulations, warnings } = await readResources(
    [pathFrom(folder, file)],
    pickReading(fields),
    [...tables, communities ?? [], values ?? []].flat().map((path) => pathFrom(folder, path)),
  );
  for (const warning of warnings) notice(render(warning, spellYaml));
  if (simulations.length > 0) {
    const names = simulations.map(({ name }) => name).join(', ');
    notice(
      `ignored the Simulations ${names}: a study reads only the graphs from the files that it lists`,
    );
  }
  const complete = await readNodeData(
    { communities, values },
    {
      pathOf: (text) => pathFrom(folder, text),
      missing: (kind, text) =>
        `${kind}: ${text} is neither a file (${pathFrom(folder, text)}) nor a node attribute`,
      notice,
    },
  );
  return graphs.map((graph) => spellSource(complete(graph), spellYaml));
}

/**
 * Resolves a path against a folder. If the folder is relative, the result stays relative, because manifests contain the
 * path and must be identical on all machines.
 */
export function pathFrom(folder: string, path: string): string {
  return isAbsolute(path) ? path : join(folder, path);
}

async function generateGraphs({
  family,
  ...request
}: GeneratedGraphs): Promise<readonly GraphSource[]> {
  const { seed, count, near, connect, name, values, ...parameters } = request;
  validateGraphName(name);
  const known = Object.keys(getFamily(family).parameters.shape);
  const given = Object.entries(parameters).filter(([, value]) => value !== undefined);
  const wrong = given.find(([field]) => !known.includes(field));
  if (wrong !== undefined) {
    throw inputError(`${family} has no parameter ${wrong[0]}; choose from ${known.join(', ')}`);
  }
  const texts: GivenParameters = Object.fromEntries(
    given.map(([field, value]) => [field, String(value)]),
  );
  const chosen = await createGraphRequests(family, texts, {
    count: `${count}`,
    near,
    seed,
    connect,
  });
  return Array.from(
    makeGraphs(chosen.requests, { name, values }, chosen.near),
    ({ source }) => source,
  );
}
