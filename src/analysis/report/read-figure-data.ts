import { GossipError } from '../../base/errors/index.ts';
import { type MeasureName, measureGraph } from '../../graph/measures/index.ts';
import type { Storage } from '../../simulation/storage/index.ts';
import { type ComparedGraph, type Comparison, parametersText } from '../compare/index.ts';
import { conditionsOf } from '../compare/read-conditions.ts';
import { findSimulations, graphOf, readRecords, type StoredSimulation } from '../results/index.ts';
import type { FigureData } from './figures.ts';
import { measureCompared } from './measured.ts';
import { createSpreadCollector, type Spread, type SpreadCollector } from './spread.ts';

/** A simulation and its storage. */
interface Found {
  readonly storage: Storage;
  readonly simulation: StoredSimulation;
}

/**
 * Reads the data that figures need in addition to the comparison: the curves of runs, and the measures of graphs if
 * there are several.
 *
 * @param storages the storages that contain the runs
 * @param notice is called with notes on missing data and estimates
 * @throws GossipError `input` if a run does not match its key
 */
export async function readFigureData(
  comparison: Comparison,
  storages: readonly Storage[],
  notice: (text: string) => void,
): Promise<FigureData> {
  const found = new Map<string, Found>();
  const folders = new Set(
    comparison.graphs.flatMap(({ rows }) => rows.map(({ folder }) => folder)),
  );
  for (const folder of folders) {
    for (const storage of storages) {
      const wanted = { folder, simulations: null, algorithms: null };
      for await (const simulation of findSimulations(storage, wanted, () => {})) {
        if (!found.has(folder)) found.set(folder, { storage, simulation });
      }
    }
  }
  const spreads: Spread[] = [];
  for (const graph of comparison.graphs) {
    const here = new Set(graph.rows.map(({ folder }) => folder));
    for (const folder of here) {
      spreads.push(...(await spreadsOf(found.get(folder)!, graph.conditions.graph)));
    }
  }
  const measures = await measureCompared(comparison, (graph, names) =>
    measure(graph, names, found, notice),
  );
  return { spreads, measures };
}

async function spreadsOf({ storage, simulation }: Found, graph: string): Promise<Spread[]> {
  const { folder, manifest } = simulation;
  // Results without a manifest have no curves.
  if (manifest === null) return [];
  const collectors = new Map<number, SpreadCollector>();
  for await (const record of readRecords(storage, simulation, graph)) {
    const collector = collectors.get(record.execution) ?? createSpreadCollector();
    collectors.set(record.execution, collector);
    collector.add(record);
  }
  return [...collectors].flatMap(([execution, collector]) => {
    const spread = collector.spread();
    const parameters = parametersText(manifest.executions[execution - 1]);
    return spread === null ? [] : [{ ...spread, folder, graph, parameters }];
  });
}

/** Measures a graph; null if the graph no longer exists. */
async function measure(
  { conditions, rows }: ComparedGraph,
  names: readonly MeasureName[],
  found: ReadonlyMap<string, Found>,
  notice: (text: string) => void,
) {
  const { storage, simulation } = found.get(rows[0].folder)!;
  const { folder, manifest } = simulation;
  const index = manifest!.graphs.findIndex(
    (_, at) => conditionsOf(manifest!, at).sha256 === conditions.sha256,
  );
  try {
    const { graph } = await graphOf(storage, folder, manifest!, index);
    const options = { seed: manifest!.seed, jobs: 1 };
    const { findings, remarks } = await measureGraph(graph, options, names);
    for (const remark of remarks) notice(`${conditions.graph}: ${remark}`);
    return findings;
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    notice(`${conditions.graph} cannot be measured: ${error.message}`);
    return null;
  }
}
