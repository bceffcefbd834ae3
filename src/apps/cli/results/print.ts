import { availableParallelism } from 'node:os';
import { describeSubjects } from '../../../analysis/answer/subjects.ts';
import {
  differingFields,
  NONE,
  readField,
  timedProtocolOf,
  type WithFields,
} from '../../../analysis/compare/data/distinguish/fields.ts';
import { readTableFiles } from '../../../analysis/compare/data/inputs.ts';
import {
  collectFields,
  csvLines,
  formatFields,
  jsonLines,
  type ResultsLocation,
  type RunsTable,
  runsTable,
  type StoredSimulation,
  withMeasures,
} from '../../../analysis/results/index.ts';
import { writeParquet } from '../../../analysis/results/parquet.ts';
import { inputError } from '../../../base/errors/index.ts';
import { visibleLine } from '../../../base/text/index.ts';
import { knownMeasures, loadMeasures, parseMeasureNames } from '../../../graph/measures/index.ts';
import { SETTING_DEFAULTS } from '../../../simulator/model/notation/setting-defaults.gen.ts';
import { nameTables } from '../../../simulator/model/table-names.ts';
import { connectionNote } from '../../../simulator/networks/connection.ts';
import { LIVE_COLUMNS } from '../../../simulator/record/describe-runs.ts';
import { tidyRuns } from '../../../simulator/record/tidy-runs.ts';
import type { DescribedRow } from '../../../simulator/results/index.ts';
import { MARKS } from '../output/kinds.ts';
import { writeOutputs } from '../output/write-outputs.ts';
import { writeTexts } from '../output/write-texts.ts';
import { notice } from '../terminal/print.ts';
import { displayWidth, plainTable } from '../terminal/table.ts';
import { type ChoiceFlags, chosenSimulations, createProblemCounter } from './location.ts';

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
  location: ResultsLocation,
  flags: ResultsFlags,
  signal: AbortSignal,
): Promise<number> {
  const failed = createProblemCounter();
  const simulations: ListedSimulation[] = [];
  for await (const { manifest, ...simulation } of chosenSimulations(location, flags, failed)) {
    signal.throwIfAborted();
    const fields = formatFields(collectFields({ manifest }));
    const measurement = manifest?.spec.live ? (manifest.spec.measurement ?? '') : null;
    // Remove the fields that describe live runs, because the table has a separate `live` column for them.
    if (measurement !== null) for (const name of LIVE_COLUMNS) delete fields[name];
    simulations.push({ ...simulation, fields, measurement, tableFiles: readTableFiles(manifest) });
  }
  if (simulations.length > 0) console.log(simulationsTable(simulations));
  return failed.count === 0 ? 0 : 1;
}

/** Writes all runs as one table and returns the exit code. */
export async function writeRuns(
  location: ResultsLocation,
  flags: ResultsFlags,
  signal: AbortSignal,
): Promise<number> {
  const { format, output } = flags;
  const failed = createProblemCounter();
  const simulations: StoredSimulation[] = [];
  for await (const found of chosenSimulations(location, flags, failed)) {
    signal.throwIfAborted();
    simulations.push(withoutCommunities(found));
  }
  const { storage } = location;
  const known = knownMeasures(flags.measures, flags.withMeasures, notice);
  const names = parseMeasureNames('--with-measures', flags.withMeasures ?? [], known);
  const manifests = simulations.map(({ manifest }) => manifest);
  const tidy = format === 'table' ? undefined : tidyRuns(manifests, names, format === 'json');
  const plain = runsTable(storage, simulations, flags.graph ?? null, tidy);
  const read =
    names.length === 0
      ? plain
      : withMeasures(plain, storage, simulations, await loadMeasures(known, names), {
          jobs: availableParallelism(),
          notice,
        });
  const columns = [...read.columns, ...(tidy?.appended ?? [])];
  const table = { ...read, columns, rows: until(signal, read.rows) };
  if (format === 'parquet') {
    if (output === undefined) throw inputError('--format parquet requires --output <file>');
    const content = (path: string) => writeParquet(path, table);
    await writeOutputs([{ flag: '--output', path: output, mark: MARKS.runs, content }]);
  } else {
    const texts =
      format === 'csv' ? csvLines(table) : format === 'json' ? jsonLines(table) : runTables(table);
    await writeTexts(output, texts, MARKS.runs);
  }
  return failed.count === 0 ? 0 : 1;
}

/** Removes communities and start values from a manifest to save memory, since many simulations are held at once. */
function withoutCommunities(simulation: StoredSimulation): StoredSimulation {
  const { manifest } = simulation;
  if (manifest === null) return simulation;
  for (const graph of manifest.graphs)
    Object.assign(graph, { communities: null, values: undefined });
  return simulation;
}

async function* until<T>(signal: AbortSignal, items: AsyncIterable<T>): AsyncGenerator<T> {
  for await (const item of items) {
    signal.throwIfAborted();
    yield item;
  }
}

/** A listed simulation with the fields of its manifest. */
export type ListedSimulation = Omit<StoredSimulation, 'manifest'> & {
  readonly fields: WithFields['fields'];
  /** The id that the live runs of one command share (the measurement id), or null if the simulation is not live. */
  readonly measurement: string | null;
  /** See `readTableFiles`. */
  readonly tableFiles: Readonly<Record<string, string>>;
};

/** Formats simulations as a table. An extra column shows the fields in which simulations with the same name differ. */
function simulationsTable(simulations: readonly ListedSimulation[]): string {
  const subjects = describeSubjects(
    simulations.map((simulation) => ({ ...simulation, protocol: timedProtocolOf(simulation) })),
  );
  const head = ['simulation', 'id', subjects.head, 'graphs', 'runs', 'seed', 'when'];
  const hasLive = simulations.some(({ measurement }) => measurement !== null);
  if (hasLive) head.push('live');
  const differenceTexts = differences(simulations);
  const isShown = differenceTexts.some((text) => text !== '');
  const rows = simulations.map(
    ({ name, id, graphs, seed, timestamp, measurement, ...simulation }, index) =>
      [
        name,
        id,
        subjects.texts[index],
        graphsText(graphs, simulation.fields),
        `${simulation.finished} of ${simulation.runs ?? '?'}`,
        seed === null ? 'unknown' : String(seed),
        timestamp.replace(/^(\d{4}-\d\d-\d\d)-(\d\d)-(\d\d)-(\d\d)$/, '$1 $2:$3:$4'),
        ...(hasLive ? [measurement === null ? 'no' : `measurement ${measurement}`] : []),
        ...(isShown ? [differenceTexts[index]] : []),
      ].map(visibleLine),
  );
  return plainTable(isShown ? [...head, 'differs in'] : head, rows, [
    ...(['left', 'left', 'left', 'left', 'right', 'right', 'left', 'left', 'left'] as const),
  ]);
}

/**
 * Formats the name of a simulation's graph, or the number of its graphs, with a note on any nodes that were dropped or
 * edges that were added.
 */
function graphsText(graphs: readonly string[], fields: WithFields['fields']): string {
  const note = connectionNote((column) => fields[column]);
  return `${graphs.length === 1 ? graphs[0] : `${graphs.length} graphs`}${note && ` (${note})`}`;
}

/**
 * Returns, for each simulation, the fields in which it differs from other simulations of the same name, such as
 * "favor=inside". Omits fields that the simulation does not have.
 */
function differences(simulations: readonly ListedSimulation[]): string[] {
  // Compare timed simulations only with others that use the same protocol. Each protocol has its own settings and
  // parameters, which would otherwise all be listed as differences.
  const groupKeyOf = (simulation: ListedSimulation) =>
    `${simulation.name} ${timedProtocolOf(simulation)}`;
  const fields = new Map<string, string[]>();
  for (const named of Map.groupBy(simulations, ({ name }) => name).values()) {
    const kinds = Map.groupBy(named, groupKeyOf);
    for (const [kind, group] of kinds) {
      const differing = differingFields(group);
      fields.set(
        kind,
        kinds.size === 1 ? differing : [...new Set(['protocol', 'latency', ...differing])],
      );
    }
  }
  const tables = nameTables(simulations.map(({ tableFiles }) => tableFiles));
  return simulations.map((simulation) =>
    (fields.get(groupKeyOf(simulation)) ?? [])
      .map((field) => [field, readField(simulation, field) ?? NONE])
      .filter(([, text]) => text !== NONE)
      .map(([field, text]) => `${field}=${tables.get(text) ?? text}`)
      .join(' '),
  );
}

/** Maximum number of rows per table. Longer output is split into several tables, each with its own header. */
const MAX_TABLE_ROWS = 1000;
const TEXT_COLUMNS: readonly string[] = ['simulation', 'graph', 'algorithm'];

/**
 * Formats runs as tables of at most 1,000 rows each. A table must be buffered, because its column widths depend on all
 * its rows.
 */
async function* runTables({ first, distinguishing, rows }: RunsTable): AsyncGenerator<string> {
  const columns = [...first, ...distinguishing.map(({ name }) => name)];
  let batch: DescribedRow[] = [];
  for await (const row of rows) {
    batch.push(row);
    if (batch.length < MAX_TABLE_ROWS) continue;
    yield `${formatRunTable(batch, columns)}\n`;
    batch = [];
  }
  if (batch.length > 0) yield `${formatRunTable(batch, columns)}\n`;
}

/** Formats a table like `plainTable`, but about a hundred times faster, because there can be many rows. */
function formatRunTable(rows: readonly DescribedRow[], columns: readonly string[]): string {
  const subjects = describeSubjects(
    rows.map(({ algorithm, latency, protocol }) => ({
      algorithm,
      protocol: latency ? String(protocol ?? SETTING_DEFAULTS.protocol) : undefined,
    })),
  );
  const cells = rows.map((row, index) =>
    columns.map((column) =>
      visibleLine(column === 'algorithm' ? subjects.texts[index] : cell(row, column)),
    ),
  );
  const words = columns.map((column) =>
    column === 'algorithm' ? subjects.head.split(' ') : column.split('_'),
  );
  const height = Math.max(...words.map(({ length }) => length));
  const head = Array.from({ length: height }, (_, line) => words.map((parts) => parts[line] ?? ''));
  const lines = [...head, ...cells];
  const widths = columns.map((_, index) =>
    Math.max(...lines.map((line) => displayWidth(line[index]))),
  );
  const rule = widths.map((width) => '─'.repeat(width));
  const aligned = (text: string, index: number) => {
    const padding = ' '.repeat(widths[index] - displayWidth(text));
    return TEXT_COLUMNS.includes(columns[index]) ? text + padding : padding + text;
  };
  return [...head, rule, ...cells].map((line) => line.map(aligned).join('  ').trimEnd()).join('\n');
}

function cell(row: DescribedRow, column: string): string {
  const value = row[column] ?? null;
  if (value === null) return column === 'seed' ? 'unknown' : '-';
  return typeof value === 'boolean' ? (value ? 'yes' : 'no') : String(value);
}
