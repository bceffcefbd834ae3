import { pMapIterable } from 'p-map';
import { inputError } from '../../base/errors/index.ts';
import type { Manifest } from '../../simulator/manifests/index.ts';
import { resolveRowForm } from '../../simulator/record/describe-runs.ts';
import {
  csvRecords,
  describeRun,
  firstLines,
  type PartialRunRow,
  parseBlock,
  parseBlockKey,
  parseRunRecord,
  parseRunsCsv,
  type RunBlock,
  type RunCurve,
  type RunName,
  rowOfRecord,
  runsCsvKey,
} from '../../simulator/results/index.ts';
import type { Storage } from '../../storage/index.ts';
import type { StoredSimulation } from './simulations.ts';
import { isInLayout, readObject, runOfKey, type StoredRun } from './stored-run.ts';
import { parseSummary, rowOfSummary } from './summary.ts';

/** Number of objects to read concurrently, which helps with a remote storage. */
const READ_CONCURRENCY = 16;
/** Number of blocks to read concurrently. It is low, because each block contains many runs. */
const BLOCK_READ_CONCURRENCY = 2;

/**
 * Yields the rows of a simulation's finished runs in the order of runs.csv: by graph, execution and run. Reads runs.csv
 * if that file is complete. Otherwise, reads the stored objects of the runs. To save memory, it holds only a few
 * objects at a time, and only the storage keys of one graph.
 *
 * @param graphs names of the graphs to read, or null for all graphs
 * @throws GossipError `input` if an object's content does not match its key. The message names the line and the field.
 */
export async function* readRows(
  storage: Storage,
  simulation: StoredSimulation,
  graphs: readonly string[] | null,
): AsyncGenerator<PartialRunRow> {
  const isWanted = (graph: string) => graphs === null || graphs.includes(graph);
  if (simulation.hasRunsCsv) {
    for await (const row of readRunsCsv(storage, simulation)) if (isWanted(row.graph)) yield row;
    return;
  }
  for (const graph of simulation.graphs.filter(isWanted)) {
    for await (const record of readRecords(storage, simulation, graph)) yield rowOfRecord(record);
  }
}

/**
 * Yields the row of each finished run on a graph, with the run's curve if it has one, ordered by execution and run.
 * Always reads the stored objects of the runs, not runs.csv. Throws the same errors as `readRows`.
 */
export async function* readRecords(
  storage: Storage,
  simulation: StoredSimulation,
  graph: string,
): AsyncGenerator<PartialRunRow & RunCurve> {
  const { runs, blocks } = await listStoredRuns(storage, simulation, graph);
  yield* pMapIterable(runs, (run) => readRunRecord(storage, run), {
    concurrency: READ_CONCURRENCY,
  });
  const repetitions = simulation.manifest?.spec.repetitions ?? 1;
  const read = async ({ key, block }: (typeof blocks)[number]) => {
    const bytes = await readObject(storage, key);
    return parseBlock(
      bytes,
      block,
      repetitions,
      `${storage.describe()}/${key}`,
      resolveRowForm(simulation.manifest),
    );
  };
  const all = pMapIterable(blocks, read, { concurrency: BLOCK_READ_CONCURRENCY });
  for await (const records of all) yield* records;
}

async function* readRunsCsv(
  storage: Storage,
  { folder, manifest }: StoredSimulation,
): AsyncGenerator<PartialRunRow> {
  const key = runsCsvKey(folder);
  const place = `${storage.describe()}/${key}`;
  const bytes = await readObject(storage, key);
  const expected = runsOfManifest(manifest!);
  let record = 1;
  const editedFileError = (why: string) => {
    const line = firstLines(csvRecords(new TextDecoder().decode(bytes)))[record];
    return inputError(
      `${place}, line ${line}: ${why}; remove the file, so that the runs are read from their individual records instead`,
    );
  };
  for (const row of parseRunsCsv(bytes, place, resolveRowForm(manifest))) {
    const wanted = expected.next().value;
    if (wanted === undefined)
      throw editedFileError('the file has more runs than the manifest lists');
    if (
      row.graph !== wanted.graph ||
      row.execution !== wanted.execution ||
      row.run !== wanted.run
    ) {
      throw editedFileError(`expected ${describeRun(wanted)}, found ${describeRun(row)}`);
    }
    record++;
    yield row;
  }
  const missing = expected.next().value;
  if (missing !== undefined) {
    throw editedFileError(
      `the file ends early, and the runs from ${describeRun(missing)} onward are missing`,
    );
  }
}

/** Yields the runs of a manifest in the order of runs.csv. */
function* runsOfManifest({ graphs, executions, spec }: Manifest): Generator<RunName, undefined> {
  for (const { name: graph } of graphs) {
    for (let execution = 1; execution <= executions.length; execution++) {
      for (let run = 1; run <= spec.repetitions; run++) yield { graph, execution, run };
    }
  }
}

/**
 * Lists the stored runs of a simulation on one graph, ordered by execution and run. Runs are stored either as separate
 * objects or in blocks.
 */
async function listStoredRuns(
  storage: Storage,
  { folder, kind, manifest }: StoredSimulation,
  graph: string,
): Promise<{ runs: StoredRun[]; blocks: { key: string; block: RunBlock }[] }> {
  const runs: StoredRun[] = [];
  const blocks: { key: string; block: RunBlock }[] = [];
  const prefix = kind === 'finished' ? '_gossip/' : '';
  for await (const key of storage.list(`${folder}/${prefix}${graph}/`)) {
    if (!isInLayout(manifest, key)) continue;
    const run = runOfKey(key);
    if (run !== null) runs.push(run);
    const block = parseBlockKey(key);
    if (block !== null) blocks.push({ key, block });
  }
  runs.sort((a, b) => a.execution - b.execution || a.run - b.run);
  blocks.sort((a, b) => a.block.first - b.block.first);
  return { runs, blocks };
}

async function readRunRecord(storage: Storage, run: StoredRun): Promise<PartialRunRow> {
  const bytes = await readObject(storage, run.key);
  const place = `${storage.describe()}/${run.key}`;
  if (run.kind === 'finished') return parseRunRecord(bytes, place, run);
  return rowOfSummary(run, parseSummary(bytes, place));
}
