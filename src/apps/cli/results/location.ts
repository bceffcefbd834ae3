import type { Command } from 'commander';
import {
  findSimulations,
  openResults,
  type ResultsLocation,
  type SimulationFilter,
  type StoredSimulation,
} from '../../../analysis/results/index.ts';
import { inputError } from '../../../base/errors/index.ts';
import { shellPath } from '../../../base/text/index.ts';
import { describeOutdated } from '../../../simulator/manifests/index.ts';
import { openStorage } from '../../../storage/index.ts';
import {
  describeAmbiguity,
  isEstablished,
  isIncludedInAll,
} from '../../../strategies/algorithms.ts';
import { isAllKeyword, resolveAlgorithmName } from '../../../strategies/index.ts';
import { listFlag } from '../flags/flags.ts';
import { withInterruption } from '../terminal/interruption.ts';
import { notice } from '../terminal/print.ts';

/** The description of the argument that names stored results. */
export const LOCATION_ARGUMENT =
  'results folder, s3://bucket[/prefix], or the subfolder of a single simulation';

/** Flags that select simulations. */
export interface ChoiceFlags {
  readonly simulation?: readonly string[];
  readonly algorithm?: readonly string[];
  /** Not all commands have this flag. */
  readonly graph?: readonly string[];
}

/** Adds the options that select simulations. */
export function choiceOptions(command: Command): Command {
  return command
    .option('--simulation <a,b,…>', 'only simulations with these names or folders', listFlag)
    .option('--strategy, --algorithm <a,b,…>', 'only these algorithms', listFlag);
}

/** Converts the flags to a filter for the simulations of a location. Throws GossipError `input` for an ambiguous name. */
export async function toSimulationFilter(
  { storage, folder }: ResultsLocation,
  { simulation, algorithm }: ChoiceFlags,
): Promise<SimulationFilter> {
  const filter = { folder, simulations: simulation ?? null, algorithms: algorithm ?? null };
  if (algorithm === undefined || algorithm.every(isEstablished)) return filter;
  // What other names mean depends on the stored algorithms, which may be custom ones. The caller reports problems.
  const names = new Set<string>();
  const all = new Set<string>();
  for await (const stored of findSimulations(storage, { ...filter, algorithms: null }, () => {})) {
    names.add(stored.algorithm);
    // Without a manifest, a name that the original does not have is taken for a custom one.
    if (isIncludedInAll(stored.algorithm, stored.manifest?.strategy !== null))
      all.add(stored.algorithm);
  }
  const known = [...names];
  const algorithms = algorithm.flatMap((name) => {
    if (isAllKeyword(name, known)) return [...all];
    const ambiguity = describeAmbiguity(name, known);
    if (ambiguity !== null) throw inputError(`--algorithm: ${ambiguity}`);
    return resolveAlgorithmName(name, known);
  });
  return { ...filter, algorithms };
}

/** Opens the results folder, bucket or simulation folder that an argument names. */
export function openLocation(where: string, signal: AbortSignal): Promise<ResultsLocation> {
  return openResults(where, (name) => openStorage(name, process.env, { notice, signal }));
}

/** Runs an action that stops gracefully on Ctrl-C, and passes its exit code to `done`. */
export async function runInterruptible(
  done: (code: number) => void,
  action: (signal: AbortSignal) => Promise<number>,
): Promise<void> {
  done(await withInterruption(action));
}

/**
 * Runs an action without handling Ctrl-C, so that Ctrl-C kills the process immediately, even if the output pipe is
 * blocked or a strategy never returns. Use this function only for actions that never leave partially written files
 * behind. Passes the action's exit code to `done`.
 */
export async function runStoppable(
  done: (code: number) => void,
  action: (signal: AbortSignal) => Promise<number>,
): Promise<void> {
  done(await action(new AbortController().signal));
}

/** Creates a counter for simulations that cannot be read. The counter prints each problem that is added. */
export function createProblemCounter() {
  const found = {
    count: 0,
    add({ message }: Error) {
      found.count++;
      notice(`skipped: ${message}`);
    },
  };
  return found;
}

/** Returns the error for a location in which no simulation matches the flags. */
export function createNotFoundError(
  { storage, folder }: ResultsLocation,
  flags: ChoiceFlags,
): Error {
  const where = folder === null ? storage.describe() : `${storage.describe()}/${folder}`;
  const { simulation, algorithm, graph } = flags;
  if (simulation === undefined && algorithm === undefined && graph === undefined) {
    return inputError(
      `there is no simulation in ${where}: pass the folder or s3://bucket that you gave to --results when you ran the simulation`,
    );
  }
  const names = simulation === undefined ? '' : ` ${simulation.join(' or ')}`;
  const algorithms = algorithm === undefined ? '' : ` with ${algorithm.join(' or ')}`;
  // If the folder is named `export` or `import`, prefix it with ./ so that the suggested command does not treat it as a
  // subcommand.
  const argument = shellPath(['export', 'import'].includes(where) ? `./${where}` : where);
  const graphs = graph === undefined ? '' : ` on the graph ${graph.join(' or ')}`;
  return inputError(
    `there is no simulation${names}${algorithms}${graphs} in ${where}; to list all simulations, run gossip results ${argument}`,
  );
}

/**
 * Returns the simulation with the given name or, if no name is given, the only simulation at the location. Throws
 * GossipError `input` unless exactly one simulation matches.
 */
export async function findSingleSimulation(
  location: ResultsLocation,
  name: string | undefined,
): Promise<StoredSimulation> {
  const found = await simulationsNamed(location, name);
  if (found.length === 1) return found[0];
  const folders = found.slice(0, 20).map(({ folder }) => folder);
  throw inputError(
    `there are ${found.length} simulations${name === undefined ? '' : ` with the name ${name}`} in ${location.storage.describe()}: specify one of these folders: ${folders.join(', ')}${found.length > 20 ? ' …' : ''}`,
  );
}

/**
 * Returns the simulations with the given name (default: all). Throws GossipError `input` if there is no match, or if a
 * simulation is invalid.
 */
export async function simulationsNamed(
  location: ResultsLocation,
  name: string | undefined,
): Promise<StoredSimulation[]> {
  const flags = name === undefined ? {} : { simulation: [name] };
  const found = await Array.fromAsync(
    findSimulations(location.storage, await toSimulationFilter(location, flags), (problem) => {
      throw problem;
    }),
  );
  if (found.length === 0) throw createNotFoundError(location, flags);
  return found;
}

/**
 * Yields the simulations that the flags select. At the end, prints a notice about any flag values that matched nothing.
 * Throws GossipError `input` if no simulation matched at all.
 */
export async function* chosenSimulations(
  location: ResultsLocation,
  flags: ChoiceFlags,
  failed: ReturnType<typeof createProblemCounter>,
): AsyncGenerator<StoredSimulation> {
  const { simulation, graph } = flags;
  const filter = await toSimulationFilter(location, flags);
  const algorithm = filter.algorithms ?? undefined;
  const found = { simulation: new Set(), algorithm: new Set(), graph: new Set() };
  for await (const stored of findSimulations(location.storage, filter, failed.add)) {
    if (graph !== undefined && !stored.graphs.some((name) => graph.includes(name))) continue;
    found.simulation.add(stored.name).add(stored.folder);
    found.algorithm.add(stored.algorithm);
    for (const name of stored.graphs) found.graph.add(name);
    const outdated = stored.manifest && describeOutdated(stored.manifest);
    if (outdated) notice(outdated);
    yield stored;
  }
  if (found.algorithm.size === 0) {
    if (failed.count === 0) throw createNotFoundError(location, flags);
    return;
  }
  for (const [flag, names = []] of Object.entries({ simulation, algorithm, graph })) {
    const missing = names.filter((name) => !found[flag as keyof typeof found].has(name));
    if (missing.length > 0) notice(`--${flag}: nothing matches ${missing.join(', ')}`);
  }
}
