import { readFile, realpath } from 'node:fs/promises';
import { basename, dirname, join, posix, resolve } from 'node:path';
import { loadManifestGraphs } from '../../../analysis/results/index.ts';
import { inputError } from '../../../base/errors/index.ts';
import { recordInput } from '../../../base/runtime/input-files.ts';
import { pickReading } from '../../../graph/formats/index.ts';
import {
  type Manifest,
  parseManifest,
  planFromManifest,
  rejectNewerRules,
  rejectUnavailableCode,
} from '../../../simulator/manifests/index.ts';
import {
  drawMeasurement,
  type SimulationPlan,
  summarizeReadGraphs,
  withMeasurement,
} from '../../../simulator/plan/index.ts';
import type { Storage } from '../../../storage/index.ts';
import { isFolder, openStorage } from '../../../storage/open.ts';
import { openCustomCode } from '../flags/named-code.ts';
import { type RunFlags, simulationFlags } from '../flags/run-flags.ts';
import { notice, printRead } from '../terminal/print.ts';
import { checkExecutables } from './executables.ts';
import { checkLivePlans } from './live.ts';

/** A simulation to repeat. Unless it is live, its results will be byte-identical to the original results. */
export interface Repetition {
  readonly plan: SimulationPlan;
  readonly manifest: Manifest;
}

/**
 * Reads a manifest and its graphs. Looks for each graph in the given paths, then in the results next to the manifest,
 * then in the file that the manifest names.
 *
 * @throws GossipError `input` if a graph or custom code has changed since the manifest was written. The message names
 * what has changed.
 */
export async function loadRepetition(
  file: string,
  paths: readonly string[],
  flags: RunFlags,
): Promise<Repetition> {
  const [other] = simulationFlags(flags);
  if (other !== undefined) {
    throw inputError(
      `${other} cannot be combined with --from: the manifest defines the whole simulation; remove the flag, or add it to the original command`,
    );
  }
  const place = dirname(isFolder(file) ? resolve(file) : file);
  const results = await openStorage(dirname(place), process.env, { notice });
  const bytes = await (isFolder(file) ? readManifestFile(file) : readManifestObject(file, results));
  const manifest = parseManifest(bytes, file);
  rejectNewerRules(manifest, file);
  const strategies = openCustomCode(flags);
  rejectUnavailableCode(manifest, strategies, dirname(file));
  const graphs = await loadManifestGraphs(results, basename(place), manifest, {
    paths,
    reading: pickReading(flags),
    notice,
    onRead: (read) => printRead(summarizeReadGraphs(read)),
  });
  const isGiven = (path: string) =>
    paths.some((givenPath) => resolve(path).startsWith(resolve(givenPath)));
  if (paths.length > 0 && !graphs.some((graph) => isGiven(graph.file))) {
    throw inputError(
      `${paths.join(', ')}: contains none of the graphs of ${file}; omit this argument to use the graphs stored with the results`,
    );
  }
  const plan = await planFromManifest(manifest, file, graphs, strategies);
  checkExecutables([plan], flags);
  checkLivePlans([plan], flags);
  return { plan, manifest };
}

/**
 * Decides where to store the results when a live simulation is repeated from its manifest, and whether this starts a
 * new measurement (a set of live runs with its own id). If the results go to the manifest's own folder, which is the
 * default, the existing measurement continues. In any other location, a new measurement starts, because two sets of
 * live runs must not share an id.
 */
export async function resolveMeasurement(
  file: string,
  plan: SimulationPlan,
  given: string | undefined,
): Promise<{ plan: SimulationPlan; results: string | undefined; isNew: boolean }> {
  const results = given ?? (isFolder(file) ? join(file, '..', '..') : dirname(dirname(file)));
  const target = await normalizePlace(`${results}/${plan.folder}`);
  if (target === (await normalizePlace(dirname(file)))) return { plan, results, isNew: false };
  return { plan: withMeasurement(plan, drawMeasurement()), results: given, isNew: true };
}

/** Returns one name for all spellings of a folder or an S3 prefix; null for a folder that does not exist. */
async function normalizePlace(place: string): Promise<string | null> {
  return isFolder(place) ? realpath(place).catch(() => null) : posix.normalize(place);
}

async function readManifestObject(url: string, results: Storage): Promise<Uint8Array> {
  const bytes = await results.get(`${basename(dirname(url))}/${basename(url)}`);
  if (bytes !== null) return bytes;
  throw inputError(
    `--from ${url}: there is no such object; pass the manifest.json of a simulation`,
  );
}

async function readManifestFile(file: string): Promise<Uint8Array> {
  try {
    recordInput(file);
    return await readFile(file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EISDIR') {
      throw inputError(`--from ${file} is a folder: pass the manifest.json of a simulation`);
    }
    throw inputError(`--from ${file}: ${(error as Error).message}`, { cause: error });
  }
}
