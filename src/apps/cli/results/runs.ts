import { availableParallelism } from 'node:os';
import {
  csvLines,
  fieldsOf,
  jsonLines,
  type Place,
  runsTable,
  type StoredSimulation,
  withMeasures,
  writeWhole,
} from '../../../analysis/results/index.ts';
import { writeParquet } from '../../../analysis/results/parquet.ts';
import { inputError } from '../../../base/errors/index.ts';
import { knownMeasures, loadMeasures } from '../../../graph/measures/index.ts';
import { measureNames } from '../flags/measure-names.ts';
import { notice } from '../terminal/print.ts';
import { writeTexts } from '../terminal/write-texts.ts';
import { chosenSimulations } from './chosen.ts';
import { type ChoiceFlags, createProblemCounter } from './place.ts';
import { type ListedSimulation, runTables, simulationsTable } from './table.ts';

/** The flags of `gossip results`. */
export interface ResultsFlags extends ChoiceFlags {
  readonly format?: 'table' | 'csv' | 'json' | 'parquet';
  readonly output?: string;
  readonly withMeasures?: readonly string[];
  /** The folder with custom measures. */
  readonly measures?: string;
}

/** Prints a table of the simulations and returns the exit code. */
export async function printSimulations(
  place: Place,
  flags: ResultsFlags,
  signal: AbortSignal,
): Promise<number> {
  const failed = createProblemCounter();
  const simulations: ListedSimulation[] = [];
  for await (const { manifest, ...simulation } of chosenSimulations(place, flags, failed)) {
    signal.throwIfAborted();
    simulations.push({ ...simulation, fields: fieldsOf({ manifest }) });
  }
  if (simulations.length > 0) console.log(simulationsTable(simulations));
  return failed.count === 0 ? 0 : 1;
}

/** Writes all runs as one table and returns the exit code. */
export async function writeRuns(
  place: Place,
  flags: ResultsFlags,
  signal: AbortSignal,
): Promise<number> {
  const { format, output } = flags;
  const failed = createProblemCounter();
  const simulations: StoredSimulation[] = [];
  for await (const found of chosenSimulations(place, flags, failed)) {
    signal.throwIfAborted();
    simulations.push(withoutCommunities(found));
  }
  const { storage } = place;
  const plain = runsTable(storage, simulations, flags.graph ?? null);
  const known = knownMeasures(flags.measures);
  const names = measureNames('--with-measures', flags.withMeasures ?? [], known);
  const read =
    names.length === 0
      ? plain
      : withMeasures(plain, storage, simulations, await loadMeasures(known, names), {
          jobs: availableParallelism(),
          notice,
        });
  const table = { ...read, rows: until(signal, read.rows) };
  if (format === 'parquet') {
    if (output === undefined) throw inputError('--format parquet requires --output <file>');
    await writeWhole(output, (temporary) => writeParquet(temporary, table));
  } else {
    const texts =
      format === 'csv' ? csvLines(table) : format === 'json' ? jsonLines(table) : runTables(table);
    await writeTexts(output, texts);
  }
  return failed.count === 0 ? 0 : 1;
}

/** Removes the communities from a manifest to save memory, since many simulations are held at once. */
function withoutCommunities(simulation: StoredSimulation): StoredSimulation {
  const { manifest } = simulation;
  if (manifest === null) return simulation;
  for (const graph of manifest.graphs) graph.communities = null;
  return simulation;
}

async function* until<T>(signal: AbortSignal, items: AsyncIterable<T>): AsyncGenerator<T> {
  for await (const item of items) {
    signal.throwIfAborted();
    yield item;
  }
}
