import { basename } from 'node:path';
import { type Command, Option } from 'commander';
import { type TypedColumn, writeParquetRows } from '../../../analysis/results/parquet.ts';
import { inputError } from '../../../base/errors/index.ts';
import { visibleLine } from '../../../base/text/index.ts';
import { pickReading, type Reading } from '../../../graph/formats/index.ts';
import { CONNECT, type Connect } from '../../../graph/generators/connect.ts';
import { type GraphSource, labelOf, useAttributes } from '../../../graph/index.ts';
import {
  type GraphMeasures,
  knownMeasures,
  loadMeasures,
  type Measures,
  measureBy,
  measureNodes,
  NODE_MEASURES,
  type NodeMeasureName,
  parseMeasureNames,
  roundTo,
} from '../../../graph/measures/index.ts';
import { hasWeights } from '../../../graph/source.ts';
import { WRITERS } from '../../../graph/writers.ts';
import { announceBetweenness } from '../../../simulator/index.ts';
import { connectionText, prepareSimulatedGraph } from '../../../simulator/networks/index.ts';
import { summarizeReadGraphs } from '../../../simulator/plan/index.ts';
import { plainSimulation, readResources } from '../../../simulator/requests/index.ts';
import { guardedField, pythonFloat } from '../../../simulator/results/index.ts';
import {
  createChoiceOption,
  integerFlag,
  listFlag,
  MEASURES_FLAG,
  seedFlag,
} from '../flags/flags.ts';
import { createJobsOption } from '../flags/jobs-flag.ts';
import { readingOptions } from '../flags/reading-flags.ts';
import { MARKS } from '../output/kinds.ts';
import { FORCE_FLAG } from '../output/protection.ts';
import { writeOutputs } from '../output/write-outputs.ts';
import { OUTPUT_FLAG, writeTexts } from '../output/write-texts.ts';
import { DocumentedCommand } from '../program/help/documented-command.ts';
import { notice, printRead } from '../terminal/print.ts';
import { plainTable } from '../terminal/table.ts';

interface MeasureFlags extends Reading {
  readonly only?: readonly string[];
  /** The folder with custom measures. */
  readonly measures?: string;
  readonly nodes?: boolean;
  readonly published?: boolean;
  readonly connect?: Connect;
  readonly format?: 'table' | 'json' | 'csv';
  readonly output?: string;
  readonly seed: number;
  readonly exact?: boolean;
  readonly sample?: number;
  readonly jobs: number;
}

/**
 * Creates the command `gossip measure PATH…`, which prints measures of graphs. The measure names match the keys of
 * `graphProperties` in the original Python implementation.
 */
export function measureCommand(): Command {
  const command = new DocumentedCommand('measure')
    .summary('measure graphs: distances, centralities, communities and more')
    .description('measure graphs: distances, centralities, communities, connectivity and more')
    .argument('<path...>', 'files and folders with graphs')
    .option('--only <a,b,…>', 'compute only these measures', listFlag)
    .option(...MEASURES_FLAG)
    .addOption(
      new Option(
        '--nodes',
        'measure each node instead of the whole graph; writes one row per node, as CSV or to a .parquet file',
      ).conflicts('measures'),
    )
    .addOption(
      new Option(
        '--published',
        'write each graph as a Graph resource (YAML), with its measures in the graphProperties field',
      ).conflicts(['nodes', 'format']),
    )
    .addOption(
      createChoiceOption(
        '--format <format>',
        'output format',
        ['table', 'json', 'csv'],
        'table in a terminal, csv for a .csv file, otherwise json',
      ),
    )
    .addOption(
      createChoiceOption(
        '--connect <how>',
        'how to measure a disconnected graph: join its components with random edges, keep the largest component, or leave it unchanged',
        CONNECT,
        'none',
      ),
    )
    .option(...OUTPUT_FLAG)
    .option(...FORCE_FLAG)
    .option('--seed <n>', 'random seed for community detection and for sampling nodes', seedFlag, 0)
    .option('--exact', 'compute exact values instead of estimates, even for large graphs')
    .option(
      '--sample <k>',
      'estimate distances and betweenness from a sample of k nodes',
      integerFlag(2, 1e9),
    )
    .addOption(createJobsOption());
  command.examples(
    'gossip measure graph.txt --only density,diameter',
    'gossip measure graph.txt --nodes --output nodes.csv',
  );
  return readingOptions(command).action(async (paths: string[], flags: MeasureFlags) => {
    const { graphs: read, warnings } = await readResources(paths, pickReading(flags));
    printRead(summarizeReadGraphs(read));
    for (const warning of warnings) notice(warning);
    for (const { name } of read.filter(hasWeights))
      notice(`${name}: the weights of its edges are not used; measures treat all edges alike`);
    const graphs = read.map((source) => connected(source, flags));
    if (graphs.length === 0) throw inputError(`there is no graph in ${paths.join(', ')}`);
    if (needsExactBetweenness(flags)) {
      const { jobs } = flags;
      for (const graph of graphs) announceBetweenness(graph, { jobs, exact: true, notice });
    }
    const write = flags.nodes ? writeNodes : flags.published ? writePublished : writeMeasures;
    await write(graphs, flags);
  });
}

/** Returns the graph that `gossip run` would simulate with the same --connect. */
function connected(whole: GraphSource, { connect = 'none' }: MeasureFlags): GraphSource {
  const { spec } = plainSimulation(whole.name, whole.file);
  const { source, connection } = prepareSimulatedGraph(whole, { ...spec, connect });
  if (connection !== null)
    notice(`${source.name}: measured ${connectionText(connection, source.graph.nodeCount)}`);
  return source;
}

/** Returns whether exact betweenness must be computed, which can be slow. */
function needsExactBetweenness({ exact, sample, only }: MeasureFlags): boolean {
  const isWanted = only?.some((name) => /^(stdevB|b)etweenness/.test(name)) ?? true;
  return exact === true && sample === undefined && isWanted;
}

/**
 * Returns the measures that --only names (default: all), in the order of `measures`. Throws the same errors as
 * `parseMeasureNames`.
 */
function chosenMeasures<Name extends string>(
  { only }: MeasureFlags,
  measures: Readonly<Record<Name, unknown>>,
): readonly Name[] {
  const known = Object.keys(measures) as Name[];
  const chosen = only === undefined ? known : parseMeasureNames('--only', only, measures);
  return known.filter((name) => chosen.includes(name));
}

function chooseFormat(output?: string): keyof typeof FORMATS {
  if (output === undefined) return process.stdout.isTTY ? 'table' : 'json';
  return /\.csv(\.gz)?$/i.test(output) ? 'csv' : 'json';
}

async function writeMeasures(graphs: readonly GraphSource[], flags: MeasureFlags): Promise<void> {
  const { output } = flags;
  const texts = FORMATS[flags.format ?? chooseFormat(output)];
  const known = knownMeasures(flags.measures, flags.only, notice);
  const measures = await loadMeasures(known, chosenMeasures(flags, known));
  async function* measured(): AsyncGenerator<MeasuredGraph> {
    for (const { name, graph } of graphs)
      yield { name, measures: await measureBy(graph, flags, measures) };
  }
  await writeTexts(output, texts(measured(), measures), MARKS.measures);
}

interface MeasuredGraph {
  readonly name: string;
  readonly measures: GraphMeasures<string>;
}

type Texts = (graphs: AsyncIterable<MeasuredGraph>, by: Measures) => AsyncGenerator<string>;

/** The output formats for measures of graphs. */
const FORMATS = { table: tables, json, csv } as const satisfies Record<string, Texts>;

/** Writes one table per graph, with numbers rounded to 5 digits. */
async function* tables(graphs: AsyncIterable<MeasuredGraph>, by: Measures): AsyncGenerator<string> {
  let before = '';
  for await (const { name, measures } of graphs) {
    const rows = [...measures.findings].map(([measure, { value, error }]) => [
      measure,
      value === null ? '-' : String(Number(value.toPrecision(5))),
      error > 0 ? `± ${Number(error.toPrecision(2))}` : '',
      visibleLine(by[measure].meaning),
    ]);
    const isEstimated = rows.some((row) => row[2] !== '');
    const head = [visibleLine(name), 'value', 'error', 'meaning'];
    const shown = [head, ...rows].map((row) => row.filter((_, i) => i !== 2 || isEstimated));
    const aligns = isEstimated
      ? (['left', 'right', 'left', 'left'] as const)
      : (['left', 'right', 'left'] as const);
    yield `${before}${plainTable(shown[0], shown.slice(1), [...aligns])}\n`;
    for (const remark of measures.remarks) yield `${remark}\n`;
    before = '\n';
  }
}

/**
 * Writes a JSON object that is keyed by graph name. Each entry has the graph's measures, the error margins of estimated
 * measures, and remarks. If there are custom measures, the entry also has the SHA-256 of their source files and of the
 * files that those source files import.
 */
async function* json(graphs: AsyncIterable<MeasuredGraph>, by: Measures): AsyncGenerator<string> {
  const files = Object.values(by).flatMap(({ file }) => file ?? []);
  const hashes = Object.fromEntries(
    files.flatMap(({ path, sha256, imports = {} }) => [
      [basename(path), sha256],
      ...Object.entries(imports),
    ]),
  );
  const results: [string, unknown][] = [];
  for await (const { name, measures } of graphs) {
    const findings = [...measures.findings];
    const errors = findings.filter(([, { error }]) => error > 0);
    results.push([
      name,
      {
        ...Object.fromEntries(findings.map(([measure, { value }]) => [measure, value])),
        errors: Object.fromEntries(errors.map(([measure, { error }]) => [measure, error])),
        remarks: measures.remarks,
        ...(files.length > 0 && { files: hashes }),
      },
    ]);
  }
  yield `${JSON.stringify(Object.fromEntries(results), null, 2)}\n`;
}

/** Writes one CSV line per graph and measure. The error of an exact value is 0. */
async function* csv(graphs: AsyncIterable<MeasuredGraph>): AsyncGenerator<string> {
  yield 'graph,measure,value,error\n';
  for await (const { name, measures } of graphs) {
    for (const [measure, { value, error }] of measures.findings) {
      yield `${guardedField(name)},${measure},${value ?? ''},${value === null ? '' : error}\n`;
    }
  }
}

/**
 * Writes the graphs as Graph resources with their measures in graphProperties, as the original Python implementation
 * does.
 */
async function writePublished(graphs: readonly GraphSource[], flags: MeasureFlags): Promise<void> {
  const known = knownMeasures(flags.measures, flags.only, notice);
  const wanted = await loadMeasures(known, chosenMeasures(flags, known));
  const texts = async function* () {
    for (const source of graphs) {
      const measures = await measureBy(source.graph, flags, wanted);
      for (const remark of measures.remarks) notice(`${source.name}: ${remark}`);
      const weights = source.listedEdges?.attributes.has('weight') ? ['weight'] : [];
      yield* WRITERS.yaml({
        ...useAttributes(source, source, { usedEdgeAttributes: weights }),
        properties: { ...source.properties, ...formatProperties(measures, wanted) },
      });
    }
  };
  await writeTexts(flags.output, texts());
}

/** Formats measures in Python's float style ("40.0"), rounded to 4 decimals. Omits measures that have no value. */
function formatProperties(
  { findings }: GraphMeasures<string>,
  measures: Measures,
): Record<string, string> {
  const properties: Record<string, string> = {};
  for (const [name, { value }] of findings) {
    if (value === null) continue;
    properties[name] = measures[name].isCount ? String(value) : pythonFloat(roundTo(value, 4));
  }
  return properties;
}

type Row = Readonly<Record<string, string | number | null>>;

/**
 * Writes one row per node, with the name of the graph, the index or label of the node, and its measures. The format is
 * Parquet if the output ends in .parquet, and CSV otherwise.
 */
async function writeNodes(graphs: readonly GraphSource[], flags: MeasureFlags): Promise<void> {
  const { format = 'csv', output } = flags;
  if (format !== 'csv') {
    throw inputError(
      `--nodes does not support --format ${format}: use --format csv, or --output nodes.parquet`,
    );
  }
  const only = chosenMeasures(flags, NODE_MEASURES);
  const columns: readonly TypedColumn[] = [
    { name: 'graph', type: 'STRING' },
    { name: 'node', type: 'STRING' },
    ...only.map((name): TypedColumn => ({ name, type: NODE_MEASURES[name].type })),
  ];
  const rows = computeNodeRows(graphs, flags, only);
  if (output?.endsWith('.parquet')) {
    const content = (path: string) => writeParquetRows(path, columns, rows);
    await writeOutputs([{ flag: '--output', path: output, mark: MARKS.measures, content }]);
  } else await writeTexts(output, nodesCsv(columns, rows), MARKS.measures);
}

async function* computeNodeRows(
  graphs: readonly GraphSource[],
  flags: MeasureFlags,
  only: readonly NodeMeasureName[],
): AsyncGenerator<Row> {
  for (const { name, graph } of graphs) {
    const { columns, remarks } = await measureNodes(graph, flags, only);
    for (const remark of remarks) notice(`${name}: ${remark}`);
    for (let node = 0; node < graph.nodeCount; node++) {
      const row: Record<string, string | number | null> = {
        graph: name,
        node: labelOf(graph, node),
      };
      for (const [measure, scores] of columns) row[measure] = scores?.[node] ?? null;
      yield row;
    }
  }
}

async function* nodesCsv(
  columns: readonly TypedColumn[],
  rows: AsyncIterable<Row>,
): AsyncGenerator<string> {
  yield `${columns.map(({ name }) => name).join()}\n`;
  for await (const row of rows) {
    yield `${columns.map(({ name }) => guardedField(String(row[name] ?? ''))).join()}\n`;
  }
}
