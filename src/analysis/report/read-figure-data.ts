import type { Storage } from '../../storage/index.ts';
import { type Comparison, parametersText } from '../compare/index.ts';
import { type RebuildOptions, readRecords, rebuildSimulation } from '../results/index.ts';
import type { FigureData } from './figures.ts';
import { measureCompared } from './measured.ts';
import { replayRuns } from './replayed-runs.ts';
import { createSpreadCollector, type Spread, type SpreadCollector } from './spread.ts';
import { type FoundSimulation, findFolders, measureStored } from './stored-measures.ts';

/**
 * Reads the data that figures need in addition to the comparison: the progress curves of the runs, a few replayed
 * runs of membership protocols and, if there are several graphs, the measures of those graphs.
 *
 * @param storages the storages that contain the runs
 * @param options its `notice` receives notes about missing data and estimated values
 * @throws GossipError `input` if a stored run does not match its storage key
 */
export async function readFigureData(
  comparison: Comparison,
  storages: readonly Storage[],
  options: RebuildOptions,
): Promise<FigureData> {
  const { notice } = options;
  const found = await findFolders(
    comparison.graphs.flatMap(({ rows }) => rows.map(({ folder }) => folder)),
    storages,
  );
  const spreads: Spread[] = [];
  const rows = comparison.graphs.flatMap((table) => table.rows);
  for (const [{ folder, graph }] of Map.groupBy(
    rows,
    (row) => `${row.folder}\n${row.graph}`,
  ).values())
    spreads.push(...(await readSpreads(found.get(folder)!, graph)));
  const measures = await measureCompared(comparison, ({ conditions, rows }, names) =>
    measureStored(found.get(rows[0].folder)!, conditions, names, notice),
  );
  const replayed = await replayRuns(comparison, {
    ...options,
    async rebuild({ folder, graph, execution }) {
      const { storage, simulation } = found.get(folder)!;
      const manifest = simulation.manifest!;
      const { plan, executionOf } = await rebuildSimulation(storage, folder, manifest, options);
      const index = manifest.graphs.findIndex(({ name }) => name === graph);
      const { setup } = await executionOf(index, execution);
      return { storage, simulation, host: setup.host, graph: plan.graphs[index].source.graph };
    },
  });
  const inTime = comparison.inTime && (await readFigureData(comparison.inTime, storages, options));
  return { spreads, measures, replayed, inTime };
}

async function readSpreads(
  { storage, simulation }: FoundSimulation,
  graph: string,
): Promise<Spread[]> {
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
