import { writeWhole } from '../../../analysis/results/index.ts';
import { type TypedColumn, writeParquetRows } from '../../../analysis/results/parquet.ts';
import { inputError } from '../../../base/errors/index.ts';
import { type GraphSource, labelOf } from '../../../graph/index.ts';
import {
  measureNodes,
  NODE_MEASURES,
  type NodeMeasureName,
} from '../../../graph/measures/index.ts';
import { csvField } from '../../../simulation/storage/index.ts';
import { notice } from '../terminal/print.ts';
import { writeTexts } from '../terminal/write-texts.ts';
import { chosenMeasures, type MeasureFlags } from './flags.ts';

type Row = Readonly<Record<string, string | number | null>>;

/**
 * Writes one row per node, with the name of the graph, the number or label of the node, and its measures. The format is
 * Parquet if the output ends in .parquet, or else CSV.
 */
export async function writeNodes(
  graphs: readonly GraphSource[],
  flags: MeasureFlags,
): Promise<void> {
  const { format = 'csv', output } = flags;
  if (format !== 'csv') {
    throw inputError(
      `--nodes does not support --format ${format}: use csv, or --output nodes.parquet`,
    );
  }
  const only = chosenMeasures(flags, NODE_MEASURES);
  const columns: readonly TypedColumn[] = [
    { name: 'graph', type: 'STRING' },
    { name: 'node', type: 'STRING' },
    ...only.map((name): TypedColumn => ({ name, type: NODE_MEASURES[name].type })),
  ];
  const rows = rowsOf(graphs, flags, only);
  if (output?.endsWith('.parquet')) {
    await writeWhole(output, (temporary) => writeParquetRows(temporary, columns, rows));
  } else await writeTexts(output, csv(columns, rows));
}

async function* rowsOf(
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

async function* csv(
  columns: readonly TypedColumn[],
  rows: AsyncIterable<Row>,
): AsyncGenerator<string> {
  yield `${columns.map(({ name }) => name).join()}\n`;
  for await (const row of rows) {
    yield `${columns.map(({ name }) => csvField(String(row[name] ?? ''))).join()}\n`;
  }
}
