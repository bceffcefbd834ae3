import { type Cell, csvField } from '../../../simulation/storage/index.ts';
import { isPlain } from '../behavior-texts.ts';
import type { ComparedGraph, ComparedRow } from '../compared-graph.ts';
import type { Comparison } from '../comparison.ts';

type Cells = Readonly<Record<string, Cell>>;

/** Returns the tables of all graphs as one CSV table with unrounded numbers; unknown values are empty. */
export function csvOf({ graphs, baseline }: Comparison): string {
  const rows = graphs.flatMap((graph) => graph.rows.map((row) => cellsOf(graph, row, baseline)));
  const columns = [...new Set(rows.flatMap(Object.keys))];
  const lineOf = (cells: Cells) =>
    columns.map((column) => csvField(`${cells[column] ?? ''}`)).join(',');
  return `${[columns.map(csvField).join(','), ...rows.map(lineOf)].join('\n')}\n`;
}

function cellsOf({ conditions }: ComparedGraph, row: ComparedRow, baseline: string): Cells {
  const { interval, ranks, contrast } = row;
  return {
    graph: conditions.graph,
    graph_hash: conditions.sha256,
    algorithm: row.algorithm,
    parameters: row.parameters,
    seed: row.seed,
    runs: row.runs,
    converged: row.converged,
    rank_first: ranks?.first ?? null,
    rank_last: ranks?.last ?? null,
    mean_rounds: row.meanRounds,
    mean_low: interval?.low ?? null,
    mean_high: interval?.high ?? null,
    sd: row.deviation,
    median: row.medianRounds,
    baseline,
    speed_up: row.isBaseline ? 1 : (contrast?.ratio ?? null),
    speed_up_low: contrast?.interval?.low ?? null,
    speed_up_high: contrast?.interval?.high ?? null,
    p_adjusted: contrast?.probability ?? null,
    wins: contrast?.superiority ?? null,
    pairs: contrast?.pairs ?? null,
    must_know: row.knows,
    busiest_node: row.maxLoad,
    t99: row.t99,
    ...(row.reached !== undefined && { reached: row.reached }),
    ...(!isPlain(row.behavior) && {
      ...{ messages: row.messages, residue: row.rumor?.residue ?? null },
      ...{ traffic: row.rumor?.traffic ?? null, t_last: row.rumor?.tLast ?? null },
      ...Object.fromEntries(
        Object.entries(row.behavior).map(([name, value]) => [name.replaceAll('-', '_'), value]),
      ),
    }),
    folder: row.folder,
    ...Object.fromEntries(
      Object.entries(conditions.fields).map(([name, value]) => [name.replaceAll(' ', '_'), value]),
    ),
  };
}
