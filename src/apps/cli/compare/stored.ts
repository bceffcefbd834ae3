import { type Sample, samplesOf } from '../../../analysis/compare/index.ts';
import {
  findSimulations,
  type ResultsLocation,
  readRows,
} from '../../../analysis/results/index.ts';
import { createKnowledge } from '../../../model/strategies/index.ts';
import { endsCutOff } from '../../../simulation/plan/index.ts';
import type { CodeFlags } from '../flags/code-folders.ts';
import { openNamedCode } from '../flags/named-code.ts';
import {
  type ChoiceFlags,
  chosenSimulations,
  createProblemCounter,
  openLocation,
} from '../results/location.ts';
import { notice } from '../terminal/print.ts';

/** Samples read from stored results. */
export interface StoredResults {
  readonly samples: readonly Sample[];
  /** The number of simulations that could not be read. Each was reported. */
  readonly failed: number;
}

/** Opens stored results. Returns null if there are none, as in a folder with graphs. */
export async function resultsIn(
  where: string,
  signal: AbortSignal,
): Promise<ResultsLocation | null> {
  const place = await openLocation(where, signal);
  if (place.folder !== null || where.startsWith('s3://')) return place;
  let isThere = false;
  const wanted = { folder: null, simulations: null, algorithms: null };
  const found = findSimulations(place.storage, wanted, () => {
    isThere = true;
  });
  const { done } = await found.next();
  await found.return(undefined);
  return isThere || !done ? place : null;
}

/** Reads the samples to compare. A simulation that is stored in several places counts once. */
export async function readSamples(
  places: readonly ResultsLocation[],
  flags: ChoiceFlags & CodeFlags,
  signal: AbortSignal,
): Promise<StoredResults> {
  const knows = createKnowledge(openNamedCode(flags));
  const failed = createProblemCounter();
  const samples: Sample[] = [];
  const seen = new Set<string>();
  for (const place of places) {
    for await (const simulation of chosenSimulations(place, flags, failed)) {
      signal.throwIfAborted();
      const { folder, algorithm, manifest } = simulation;
      // The id does not tell whether runs end when they are cut off.
      const key = `${folder} ${manifest !== null && endsCutOff(manifest)}`;
      if (seen.has(key)) {
        notice(
          `ignored ${place.storage.describe()}/${folder}: the same simulation was read before`,
        );
        continue;
      }
      seen.add(key);
      const rows = await Array.fromAsync(readRows(place.storage, simulation, flags.graph ?? null));
      samples.push(...samplesOf(simulation, await knows(algorithm), rows));
    }
  }
  return { samples, failed: failed.count };
}
