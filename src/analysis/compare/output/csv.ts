/** Formats a comparison as a single CSV table with unrounded numbers. */

import { splitCamelCase } from '../../../base/text/index.ts';
import { describeEnd } from '../../../simulator/plan/model/until.ts';
import { absentCell, originCells, valueCells } from '../../../simulator/record/tidy-runs.ts';
import { type Cell, guardedField } from '../../../simulator/results/index.ts';
import type { Objection } from '../data/claim.ts';
import { isPlain } from '../data/combination.ts';
import type { Estimate } from '../data/estimate.ts';
import { kindOfRows } from '../data/kinds/index.ts';
import type { Kind } from '../data/kinds/kind.ts';
import type { Statistic } from '../data/statistic.ts';
import type { Levels, Variable } from '../data/variables.ts';
import type { Choice } from '../questions/choice/choice.ts';
import type { ComparedGraph, ComparedRow } from '../questions/compared-graph.ts';
import { type Comparison, splitByKind } from '../questions/comparison.ts';
import { computeResidue, type OutcomeMean } from '../questions/summarize.ts';
import { listDistinctLines, listDistinctPoints, type Trend } from '../questions/trend/trend.ts';

type Cells = Readonly<Record<string, Cell>>;

/**
 * Formats a comparison as CSV. If the comparison has a choice or a requested trend, the rows are the choice's
 * candidates or the trend's points. Otherwise, they are the rows of the ranking. Timed rows follow round-based rows.
 * Columns that do not apply to a row are left empty.
 *
 * @param further additional tables, each starting with its header row. Their rows are appended and their columns are
 * merged by name.
 */
export function formatComparisonCsv(
  comparison: Comparison | null,
  further: readonly Cell[][][] = [],
): string {
  const tables = [...splitByKind(comparison).map(buildCsvTable), ...further];
  if (tables.length === 1) return formatCsvLines(tables[0]);
  const columns = [...new Set(tables.flatMap(([head]) => head))];
  const lines = tables.flatMap(([head, ...rows]) =>
    rows.map((cells) => columns.map((name) => cells[head.indexOf(name)] ?? null)),
  );
  return formatCsvLines([columns, ...lines]);
}

/** Returns the header row followed by the data rows. */
function buildCsvTable(comparison: Comparison): Cell[][] {
  const { choice, trend, isRanked } = comparison;
  if (isRanked || !(choice || trend?.isAsked)) return rankingTable(comparison);
  const rows = choice ? choiceRows(choice) : trendRows(trend!, kindOfRows(comparison));
  return withObjections(
    [rows[0].map(([name]) => name), ...rows.map((row) => row.map(([, cell]) => cell))],
    choice
      ? choice.cases.flatMap(({ candidates }) => candidates)
      : listDistinctLines(trend!.panels).flatMap((line) => listDistinctPoints(line, trend!.by)),
  );
}

/** Appends the column `objection` to a table if at least one row has an objection. */
function withObjections(
  table: Cell[][],
  rows: readonly { readonly objection?: Objection }[],
): Cell[][] {
  if (rows.every(({ objection }) => !objection)) return table;
  const cells = ['objection', ...rows.map(({ objection }) => objection?.reason ?? 'none')];
  return table.map((line, index) => [...line, cells[index]]);
}

function formatCsvLines(lines: readonly (readonly Cell[])[]): string {
  return lines
    .map((cells) => `${cells.map((cell) => guardedField(`${cell ?? ''}`)).join(',')}\n`)
    .join('');
}

type NamedCell = readonly [column: string, cell: Cell];

function levelCells(levels: Levels, variables: readonly Variable[]): NamedCell[] {
  return variables.map(({ name, isNumeric }) => [
    name,
    levels[name] ?? absentCell({ name, type: isNumeric ? 'number' : 'text' }),
  ]);
}

function estimateCells({ name }: Statistic, { value, interval }: Estimate): NamedCell[] {
  return [
    [name, value],
    [`${name}_low`, interval?.low ?? null],
    [`${name}_high`, interval?.high ?? null],
  ];
}

function trendRows(
  { statistic, by, ofPanels, ofLines, panels }: Trend,
  { csv }: Kind,
): NamedCell[][] {
  const shares = csv.trendShares.filter((name) => name !== statistic.name);
  return listDistinctLines(panels).flatMap((line) =>
    listDistinctPoints(line, by).map((point): NamedCell[] => [
      ...levelCells(line.levels, [...ofPanels, ...ofLines]),
      ...(by === null ? [] : [[by.name, point.at] as const]),
      ['runs', point.runs],
      ['unfinished', point.unfinished],
      ...shares.map((name): NamedCell => [name, point.value === null ? null : (point[name] ?? 1)]),
      ...estimateCells(statistic, point),
    ]),
  );
}

function choiceRows({
  cost,
  outcome,
  requirements,
  ofCases,
  ofCandidates,
  cases,
}: Choice): NamedCell[][] {
  return cases.flatMap(({ levels, candidates }) =>
    candidates.map((candidate): NamedCell[] => [
      ...levelCells({ ...levels, ...candidate.levels }, [...ofCases, ...ofCandidates]),
      ['runs', candidate.cost.runs],
      // The map removes duplicate columns: the same statistic may be both a requirement and the cost or outcome.
      ...new Map([
        ...(candidate.delivered === undefined
          ? []
          : [['delivered', candidate.delivered] as NamedCell]),
        ...estimateCells(cost, candidate.cost),
        ...estimateCells(outcome, candidate.outcome),
        ...requirements.flatMap(({ statistic }, at) =>
          estimateCells(statistic, candidate.checks[at]),
        ),
      ]),
      ['verdict', candidate.verdict],
      ['chosen', candidate.isChosen],
    ]),
  );
}

/**
 * Merges the tables of all graphs into one table. Setting columns are always filled, as in exported runs. The cells of
 * unknown outcomes are left empty.
 */
function rankingTable({ graphs, baseline }: Comparison): Cell[][] {
  const all = graphs.flatMap((graph) => graph.rows.map((row) => ({ graph, row })));
  const resultCells = all.map(({ graph, row }) => buildResultCells(graph, row, baseline));
  const taken = new Set(resultCells.flatMap(Object.keys));
  const further = all.map(({ graph, row }) => buildSettingCells(graph, row, taken));
  const types = new Map<string, 'text' | 'number'>();
  for (const [name, cell] of further.flatMap(Object.entries)) {
    types.set(name, typeof cell === 'number' ? (types.get(name) ?? 'number') : 'text');
  }
  const { omittedColumns } = kindOfRows({ graphs }).csv;
  const columns = [
    ...new Set([...taken, 'messages', 'residue', 'reached', ...types.keys()]),
  ].filter((name) => !omittedColumns?.test(name));
  const lines = all.map(({ row }, index) => {
    // If nodes agree on a value other than the true mean, t99 is null, and the residue is unknown.
    const isUnknown =
      row.t99 === null && row.messages !== null && (row.rumor ?? row.reached) === undefined;
    const residue = isUnknown ? null : computeResidue(row);
    const implied: Cells = {
      messages: row.messages,
      residue,
      reached: residue === null ? null : 1 - residue,
    };
    return columns.map((name) => {
      const cell = [resultCells[index], further[index], implied]
        .map((cells) => cells[name] ?? '')
        .find((value) => value !== '');
      const type = types.get(name);
      return cell ?? (type && absentCell({ name, type })) ?? null;
    });
  });
  return withObjections(
    [columns, ...lines],
    all.map(({ row }) => row),
  );
}

/**
 * Returns all settings of a row, keyed by column name. A text setting that the row does not have is null.
 *
 * @param taken the column names that are already in use for results
 */
function buildSettingCells(
  { conditions }: ComparedGraph,
  row: ComparedRow,
  taken: ReadonlySet<string>,
): Cells {
  const settings = {
    graph_hash: null,
    parameters: null,
    seed: -1,
    interest: row.behavior.interest,
    faults: null,
    ...valueCells(row.settings),
    ...(taken.has('end') && { end: describeEnd({}) }),
    ...(taken.has('seed_of_the_start') && { seed_of_the_start: -1 }),
    ...(taken.has('left_out_nodes') && { left_out_nodes: 0, added_edges: 0 }),
  };
  const isTaken = (name: string) => taken.has(name) || name in settings;
  const parameters = Object.entries(row.parameterValues).map(([key, value]) => {
    const name = splitCamelCase(key, '_');
    return [isTaken(name) ? `parameter_${name}` : name, value];
  });
  return {
    ...settings,
    ...Object.fromEntries(parameters),
    ...originCells(conditions.origin, isTaken),
  };
}

function meanCells(name: string, { mean, interval, events, partial }: OutcomeMean): NamedCell[] {
  const cells: NamedCell[] = [[name, mean]];
  if (interval) cells.push([`${name}_low`, interval.low], [`${name}_high`, interval.high]);
  if (events !== undefined) cells.push([`${name}_events`, events]);
  if (partial)
    cells.push(...meanCells(`${name}_partial`, partial), [`${name}_partial_runs`, partial.runs]);
  return cells;
}

function buildResultCells(
  { conditions, main }: ComparedGraph,
  row: ComparedRow,
  baseline: string,
): Cells {
  const { interval, ranks, contrast } = row;
  const { connection } = conditions;
  const { traffic, ...outcomes } = row.outcomes ?? {};
  const { until_coverage, until_fixed } = row.settings;
  const hasOwnReach =
    row.reached !== undefined && Boolean(conditions.fields.faults ?? until_coverage ?? until_fixed);
  const meanTraffic = row.rumor?.traffic ?? traffic?.mean;
  return {
    graph: conditions.graph,
    graph_hash: conditions.isNetwork ? null : conditions.sha256,
    algorithm: row.algorithm,
    parameters: row.parameters,
    seed: row.seed,
    runs: row.runs,
    converged: row.converged,
    ...(main && { ranked_by: main.ranked }),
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
    // A disconnected graph alone must not move this column.
    ...(hasOwnReach && { reached: row.reached }),
    ...(!isPlain(row.behavior) && {
      messages: row.messages,
      residue: row.rumor?.residue ?? null,
      t_last: row.rumor?.tLast ?? null,
      ...Object.fromEntries(
        Object.entries(row.behavior).map(([name, value]) => [name.replaceAll('-', '_'), value]),
      ),
    }),
    ...Object.fromEntries(Object.entries(outcomes).flatMap((entry) => meanCells(...entry))),
    ...(meanTraffic !== undefined && { mean_traffic: meanTraffic }),
    folder: row.folder,
    ...(connection && {
      left_out_nodes: connection.leftOutNodes,
      added_edges: connection.addedEdges,
    }),
    ...Object.fromEntries(
      Object.entries(conditions.fields).map(([name, value]) => [name.replaceAll(' ', '_'), value]),
    ),
  };
}
