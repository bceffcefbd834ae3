/** Finds the stored simulations of a comparison, and measures their graphs. */

import { GossipError, type Message, msg, withPlace } from '../../base/errors/index.ts';
import {
  type GraphMeasures,
  MEASURES,
  type MeasureName,
  measureGraph,
} from '../../graph/measures/index.ts';
import { withAllEdges } from '../../simulator/networks/nodes-graph.ts';
import type { Storage } from '../../storage/index.ts';
import { columnName } from '../compare/data/parse-statistic.ts';
import { readConditions } from '../compare/data/read-conditions.ts';
import type { Sample } from '../compare/index.ts';
import { findSimulations, loadManifestGraph, type StoredSimulation } from '../results/index.ts';

/** A stored simulation and the storage that contains it. */
export interface FoundSimulation {
  readonly storage: Storage;
  readonly simulation: StoredSimulation;
}

/** Finds the stored simulation in each folder. If several storages contain a folder, the first storage is used. */
export async function findFolders(
  folders: Iterable<string>,
  storages: readonly Storage[],
): Promise<Map<string, FoundSimulation>> {
  const found = new Map<string, FoundSimulation>();
  for (const folder of new Set(folders)) {
    for (const storage of storages) {
      const wanted = { folder, simulations: null, algorithms: null };
      for await (const simulation of findSimulations(storage, wanted, () => {})) {
        if (!found.has(folder)) found.set(folder, { storage, simulation });
      }
    }
  }
  return found;
}

/**
 * Computes the named measures for one graph of a stored simulation. The simulation must have a manifest. Returns null
 * if the graph no longer exists.
 */
export async function measureStored(
  { storage, simulation }: FoundSimulation,
  conditions: Sample['conditions'],
  names: readonly MeasureName[],
  notice: (text: Message) => void,
): Promise<GraphMeasures['findings'] | null> {
  const { folder } = simulation;
  const manifest = simulation.manifest!;
  const index = manifest.graphs.findIndex(
    (_, at) => readConditions(manifest, at).sha256 === conditions.sha256,
  );
  try {
    const graph = withAllEdges(await loadManifestGraph(storage, folder, manifest, index));
    const options = { seed: manifest.seed, jobs: 1 };
    const { findings, remarks } = await measureGraph(graph, options, names);
    for (const remark of remarks) notice(`${conditions.graph}: ${remark}`);
    return findings;
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    notice(msg`${conditions.graph} cannot be measured: ${withPlace(error)}`);
    return null;
  }
}

/** Returns the measure that a text names, in any accepted spelling, or undefined if there is none. */
export function findMeasureByName(name: string): MeasureName | undefined {
  // Run tables use different column names for these two measures.
  if (name === 'nodes' || name === 'edges') return name === 'nodes' ? 'nodeCount' : 'numEdges';
  return (Object.keys(MEASURES) as MeasureName[]).find(
    (measure) => columnName(measure) === columnName(name),
  );
}

/** Computes a measure for the samples' graphs, keyed by graph hash. Returns undefined if no measure has this name. */
export async function computeStoredMeasure(
  samples: readonly Sample[],
  name: string,
  storages: readonly Storage[],
  notice: (text: Message) => void,
): Promise<Map<string | null, number | null> | undefined> {
  const measure = findMeasureByName(name);
  if (measure === undefined) return undefined;
  const values = new Map<string | null, number | null>([[null, null]]);
  for (const { conditions, folder } of samples) {
    if (values.has(conditions.sha256)) continue;
    const found = (await findFolders([folder], storages)).get(folder)!;
    const findings = await measureStored(found, conditions, [measure], notice);
    values.set(conditions.sha256, findings?.get(measure)?.value ?? null);
  }
  return values;
}
