import { readFile } from 'node:fs/promises';
import { basename, dirname, resolve } from 'node:path';
import { graphsOf } from '../../../analysis/results/index.ts';
import { inputError } from '../../../base/errors/index.ts';
import { pickReading } from '../../../graph/formats/index.ts';
import {
  type Manifest,
  parseManifest,
  planOfManifest,
  readLines,
  refuseOtherRules,
  refuseUnnamedCode,
  type SimulationPlan,
} from '../../../simulation/plan/index.ts';
import { createDirectoryStorage } from '../../../simulation/storage/index.ts';
import { openNamedCode } from '../flags/named-code.ts';
import { type RunFlags, simulationFlags } from '../flags/run-flags.ts';
import { notice, printRead } from '../terminal/print.ts';

/** A simulation to repeat. Its results will have the same bytes. */
export interface Repetition {
  readonly plan: SimulationPlan;
  readonly manifest: Manifest;
}

/**
 * Reads a manifest and its graphs. Graphs are taken from the given paths, or else from the results beside the manifest,
 * or else from the files that it names.
 *
 * @throws GossipError `input` that names whatever has changed since
 */
export async function repetitionOf(
  file: string,
  paths: readonly string[],
  flags: RunFlags,
): Promise<Repetition> {
  const [other] = simulationFlags(flags);
  if (other !== undefined) {
    throw inputError(
      `${other} cannot be combined with --from: the manifest defines the whole simulation`,
    );
  }
  const manifest = parseManifest(await bytesOf(file), file);
  refuseOtherRules(manifest, file);
  const strategies = openNamedCode(flags);
  refuseUnnamedCode(manifest, strategies, dirname(file));
  const place = dirname(resolve(file));
  const results = createDirectoryStorage(dirname(place));
  const graphs = await graphsOf(results, basename(place), manifest, {
    paths,
    reading: pickReading(flags),
    notice,
    onRead: (read) => printRead(readLines(read)),
  });
  const isGiven = (path: string) => paths.some((one) => resolve(path).startsWith(resolve(one)));
  if (paths.length > 0 && !graphs.some((graph) => isGiven(graph.file))) {
    throw inputError(
      `${paths.join(', ')}: no graph of ${file} found; without this argument, the graphs in its results are used`,
    );
  }
  const plan = await planOfManifest(manifest, file, graphs, strategies);
  return { plan, manifest };
}

async function bytesOf(file: string): Promise<Uint8Array> {
  if (file.startsWith('s3://')) {
    throw inputError(
      `--from reads a file, not ${file}: copy the simulation into a folder with gossip results export and gossip results import`,
    );
  }
  try {
    return await readFile(file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EISDIR') {
      throw inputError(`--from ${file} is a folder: name the manifest.json of a simulation`);
    }
    throw inputError(`--from ${file}: ${(error as Error).message}`, { cause: error });
  }
}
