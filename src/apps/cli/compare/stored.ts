import { buildSamples, type Sample } from '../../../analysis/compare/index.ts';
import { type LiveSample, withPredictions } from '../../../analysis/live/index.ts';
import {
  findSimulations,
  type ResultsLocation,
  readRecords,
  readRows,
  rebuildSimulation,
  type StoredSimulation,
} from '../../../analysis/results/index.ts';
import { GossipError, inputError, msg, withPlace } from '../../../base/errors/index.ts';
import { endsCutOff, rejectNewerRules } from '../../../simulator/manifests/index.ts';
import type { SimulationPlan } from '../../../simulator/plan/index.ts';
import type { Storage } from '../../../storage/index.ts';
import { createKnowledgeLookup } from '../../../strategies/index.ts';
import type { CodeFlags } from '../flags/code-folders.ts';
import { openCustomCode } from '../flags/named-code.ts';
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
  /** The subset of `samples` that comes from live runs. */
  readonly liveSamples: readonly LiveSample[];
  /** The number of simulations that could not be read. Each failure has already been reported. */
  readonly failed: number;
}

/** Opens stored results. Returns null if the location contains no results, for example if it is a folder of graphs. */
export async function tryOpenResults(
  where: string,
  signal: AbortSignal,
): Promise<ResultsLocation | null> {
  const place = await openLocation(where, signal);
  if (place.folder !== null || where.startsWith('s3://')) return place;
  let hasInvalidSimulation = false;
  const wanted = { folder: null, simulations: null, algorithms: null };
  const found = findSimulations(place.storage, wanted, () => {
    hasInvalidSimulation = true;
  });
  const { done } = await found.next();
  await found.return(undefined);
  return hasInvalidSimulation || !done ? place : null;
}

/** Reads the samples to compare. A simulation that is stored in several places counts once. */
export async function readSamples(
  places: readonly ResultsLocation[],
  flags: ChoiceFlags & CodeFlags & { readonly jobs: number },
  signal: AbortSignal,
): Promise<StoredResults> {
  const strategies = openCustomCode(flags);
  const findKnowledge = createKnowledgeLookup(strategies);
  const options = { strategies, jobs: flags.jobs, signal, notice, paths: [] };
  const liveSamples: LiveSample[] = [];
  const failed = createProblemCounter();
  const samples: Sample[] = [];
  const seen = new Map<string, Storage>();
  for (const place of places) {
    for await (const simulation of chosenSimulations(place, flags, failed)) {
      signal.throwIfAborted();
      const { folder, algorithm, manifest } = simulation;
      // Two simulations can have the same id, and so the same folder name, but follow different rules: only one of them
      // ends its runs early when nodes are permanently unreachable. Include this rule in the key, so that neither
      // simulation is skipped as a duplicate.
      const key = `${folder} ${manifest !== null && endsCutOff(manifest)}`;
      if (seen.has(key)) {
        if (manifest?.spec.live) await rejectNameCollision(seen.get(key)!, place.storage, folder);
        notice(
          `ignored ${place.storage.describe()}/${folder}: the same simulation was already read from another location`,
        );
        continue;
      }
      seen.set(key, place.storage);
      const knows = await findKnowledge(algorithm, manifest?.strategy);
      if (manifest?.spec.live) {
        const runs = await liveRuns(place.storage, simulation, flags.graph, options);
        const simulationSamples = buildSamples(simulation, knows, runs);
        liveSamples.push(...simulationSamples);
        samples.push(...simulationSamples);
        continue;
      }
      const rows = await Array.fromAsync(readRows(place.storage, simulation, flags.graph ?? null));
      samples.push(...buildSamples(simulation, knows, rows));
    }
  }
  return { samples, liveSamples, failed: failed.count };
}

/**
 * Reads the runs of a live simulation on the given graphs. If the simulation can be rebuilt on this machine, also adds
 * the simulated prediction of each run.
 */
async function liveRuns(
  storage: Storage,
  simulation: StoredSimulation,
  graphs: readonly string[] | undefined,
  options: Parameters<typeof rebuildSimulation>[3],
) {
  const { folder } = simulation;
  const manifest = simulation.manifest!;
  const rows = [];
  for (const graph of simulation.graphs.filter((name) => graphs?.includes(name) ?? true))
    rows.push(...(await Array.fromAsync(readRecords(storage, simulation, graph))));
  if (rows.length === 0) return [];
  let plan: SimulationPlan | null = null;
  try {
    rejectNewerRules(manifest, folder);
    // An executable has no prediction, so do not ask for its file.
    if (!manifest.protocol?.isExecutable)
      ({ plan } = await rebuildSimulation(storage, folder, manifest, options));
  } catch (error) {
    if (!(error instanceof GossipError && error.code === 'input')) throw error;
    notice(msg`no prediction: ${withPlace(error)}`);
  }
  return withPredictions(storage, { folder, manifest, plan, rows }, options);
}

/**
 * Rejects two folders of live results that have the same name, unless the second is a copy of the first. Otherwise,
 * skipping the second folder would drop distinct measurements.
 */
async function rejectNameCollision(first: Storage, second: Storage, folder: string): Promise<void> {
  for await (const key of second.list(`${folder}/_gossip/`)) {
    const [firstBytes, secondBytes] = await Promise.all([first.get(key), second.get(key)]);
    if (
      firstBytes !== null &&
      secondBytes !== null &&
      Buffer.compare(firstBytes, secondBytes) === 0
    )
      continue;
    throw inputError(
      `${second.describe()}/${folder} has live runs that ${first.describe()}/${folder} lacks, although the folders have the same name: run gossip compare on each folder separately`,
    );
  }
}
