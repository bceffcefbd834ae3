/** Derives the names of a ranking's rows and tables from the variables in which they differ. */
import { connectionSentences } from '../../../simulator/networks/connection.ts';
import type { Cell } from '../../answer/answer.ts';
import { textCell } from '../../answer/format.ts';
import { type Combination, combinationKey, namingSubject, subjectOf } from '../data/combination.ts';
import { distinguish, distinguishRows, withoutContained } from '../data/distinguish/distinguish.ts';
import { type NamedRow, nameRow } from '../data/distinguish/row-names.ts';
import { withDifferingInputs } from '../data/inputs.ts';
import { kindOf, kindOfRows } from '../data/kinds/index.ts';
import type { Sample } from '../data/samples.ts';
import { listTuning } from '../data/tuning.ts';
import {
  type Design,
  type Levels,
  levelsText,
  levelTexts,
  levelValue,
  type Variable,
} from '../data/variables.ts';
import type { ComparedGraph, ComparedRow } from './compared-graph.ts';
import type { ComparedSeries } from './compared-series.ts';

/**
 * Something that needs a row name. If `folder` is set, it is a row of one table. Otherwise, it is a combination that
 * appears in several tables.
 */
export type Named = Combination & Partial<Pick<ComparedRow, 'folder' | 'execution' | 'graph'>>;

/** Names of rows and tables in a comparison. */
export interface Names {
  /**
   * Returns the row's algorithm or protocol, followed by the settings that distinguish it from other rows:
   * "weighted_factor (factor 1.5)".
   */
  rowName(row: Named): string;
  /** Names the row in sentences, which leave out an algorithm or a protocol that all rows share. */
  nameRow(row: Named): NamedRow;
  /** Returns the row name as a table cell. */
  rowCell(row: Named): Cell;
  /**
   * Returns the title of a table: its graph, followed by the conditions that distinguish it from other tables, as in
   * "karate (schedule random)".
   */
  graphName(index: number): string;
  /**
   * Returns the title of a series: its number of graphs, followed by the conditions that distinguish it from other
   * series, as in "5 graphs (schedule random)".
   */
  seriesName(series: Pick<ComparedSeries, 'graphs'>): string;
  /** Returns the name of a table as used in the file names of its figures. */
  fileName(index: number): string;
  /** Sentences that say which connected components of disconnected graphs were simulated. */
  readonly connections: readonly string[];
}

/** Returns the rows of the given tables as samples without runs. */
export function samplesInTables(tables: readonly ComparedGraph[]): Sample[] {
  return tables.flatMap(({ rows, conditions }) =>
    rows.map((row) => ({ ...row, conditions, runs: [] })),
  );
}

/** Names the rows and tables of a comparison. A combination gets the same row name in every table. */
export function createNames({ graphs }: { readonly graphs: readonly ComparedGraph[] }): Names {
  const design = distinguishRows(samplesInTables(graphs));
  const kind = kindOfRows({ graphs });
  const tables = graphs.map(({ conditions }) =>
    design.placed.filter(({ sample }) => sample.conditions === conditions),
  );
  const variesInTable = ({ name }: Variable) =>
    tables.some((table) => new Set(table.flatMap(({ levels }) => levels[name] ?? [])).size > 1);
  const given = kind.tableVariables(design);
  const rowVariables = design.variables.filter(
    (variable) =>
      variable.name !== kind.rowSubject &&
      (variesInTable(variable) || !(given.includes(variable) || variable.isReplicate)),
  );
  const titleVariables = given.filter(
    (variable) => variable.role !== 'graph' && !rowVariables.includes(variable),
  );
  const rowKey = (row: Named) => `${row.folder} ${row.execution} ${row.graph}`;
  const byRow = new Map(design.placed.map(({ sample, levels }) => [rowKey(sample), levels]));
  const byCombination = new Map(
    design.placed.map(({ sample, levels }) => [combinationKey(sample), levels]),
  );

  const subjectIn = (row: Named) => subjectOf(row, namingSubject(row, kind.rowSubject));
  const isSubjectShared = new Set(graphs.flatMap(({ rows }) => rows.map(subjectIn))).size === 1;

  const allLevels = design.placed.map((placed) => placed.allLevels);
  const byAlgorithm = Map.groupBy(allLevels, ({ algorithm }) => algorithm);
  const tuning = new Map(
    Array.from(byAlgorithm, ([algorithm, [levels]]) => [algorithm, listTuning(levels, allLevels)]),
  );

  function locate(row: Named) {
    const rowLevels = byRow.get(rowKey(row));
    const subject = namingSubject(row, kind.rowSubject);
    const levels = rowLevels ?? byCombination.get(combinationKey(row)) ?? {};
    const variables = rowVariables.filter(
      ({ name, isReplicate }) => (rowLevels !== undefined || !isReplicate) && name !== subject,
    );
    const differences = levelTexts(levels, variables);
    const tuned = (subject === 'algorithm' && tuning.get(row.algorithm)) || [];
    // Programs find a row by the value of its cell, so only its text has the tuning.
    const { value } = textCell(subjectIn(row), differences);
    const cell = { ...textCell(subjectIn(row), [...differences, ...tuned]), value };
    return { levels, variables, cell };
  }

  function nameInSentences(row: Named): NamedRow {
    const { levels, variables, cell } = locate(row);
    const position = { levels, variables: design.variables };
    const { text } = rowCell(row);
    const named = nameRow(levels, variables);
    if (isSubjectShared && text === cell.text && named.name !== '') return { ...named, position };
    return { name: text, phrase: `with ${text}`, position };
  }

  function rowCell(row: Named): Cell {
    const { cell } = locate(row);
    // If the row already has a name, keep it. That name may have been chosen to be unique among more rows than this
    // comparison has.
    return row.name === undefined || row.name === cell.text ? cell : textCell(row.name);
  }

  const tablesByGraphName = Map.groupBy(graphs, ({ conditions: { graph } }) => graph);
  /** Returns a prefix of the graph's hash if another graph has the same name. */
  const hashPrefix = ({ graph, sha256 }: ComparedGraph['conditions']): string[] =>
    tablesByGraphName.get(graph)!.some((other) => other.conditions.sha256 !== sha256)
      ? [sha256?.slice(0, 8) ?? 'no hash']
      : [];
  const isShared = (name: string, value: string) =>
    graphs.every(({ conditions }) => conditions.fields[name] === value);
  const differingConditions = (index: number) =>
    Object.entries(graphs[index].conditions.fields)
      .filter(([name, value]) => !isShared(name, value))
      .map(([name, value]) =>
        name === 'live' ? name : `${name === 'end' ? 'runs' : name} ${value}`,
      );
  const differingLevels = tables.map(([{ levels }]) => levelTexts(levels, titleVariables));
  const titles = graphs.map(
    ({ conditions }, index) => `${conditions.sha256} ${differingLevels[index]}`,
  );
  // Tables can also differ in a condition that is not a variable, such as the seed that drew their start values.
  const listDifferences =
    new Set(titles).size < titles.length
      ? differingConditions
      : (index: number) => differingLevels[index];
  const titled = (index: number, differences: readonly string[]) =>
    textCell(graphs[index].conditions.graph, [
      ...hashPrefix(graphs[index].conditions),
      ...differences,
    ]).text;
  return {
    rowName: (row) => rowCell(row).text,
    nameRow: nameInSentences,
    rowCell,
    graphName: (index) => titled(index, listDifferences(index)),
    // All graphs of a series have the same conditions.
    seriesName: ({ graphs: [first, ...others] }) =>
      textCell(`${others.length + 1} graphs`, listDifferences(first)).text,
    fileName: (index) => titled(index, differingConditions(index)),
    connections: connectionSentences(
      graphs.map(({ conditions }, index) => ({ ...conditions, graph: titled(index, []) })),
    ),
  };
}

/**
 * Completes the settings and conditions of samples with all that differs between them. Also gives each timed sample a
 * name, and drops those whose runs are all contained in another sample. Round-based samples have no name in the JSON
 * output.
 */
export function withNames(stored: readonly Sample[]): readonly Sample[] {
  const samples = withDifferingInputs(stored);
  const kind = kindOf(samples[0]);
  if (kind.name === 'rounds') return samples;
  const design = distinguish(withoutContained(samples));
  const given = kind.tableVariables(design);
  const naming = design.variables.filter(
    (variable) => !given.includes(variable) && variable.name !== kind.rowSubject,
  );
  const missing = findMissingConditions(design, given);
  // Item sizes that follow the protocols must not put those in separate tables.
  const sizes = design.following.find(({ name }) => name === 'item_bytes');
  return design.placed.map(({ sample, levels, allLevels }) => {
    const fields = { ...sample.conditions.fields };
    if ('rules' in fields) fields.rules = String(allLevels.rules);
    if (sizes)
      fields[sizes.label] = sizes.levels.map((size) => levelValue(size, sizes)).join(' or ');
    for (const variable of missing) fields[variable.label] = fieldValue(allLevels, variable);
    const differences = levelsText(levels, naming);
    return {
      ...sample,
      conditions: { ...sample.conditions, fields },
      name: `${sample.behavior.protocol}${differences && ` (${differences})`}`,
    };
  });
}

/** Returns the workload's variables, and each other variable of tables that the conditions of samples do not fix. */
function findMissingConditions(
  { placed, following }: Design,
  ofTables: readonly Variable[],
): Variable[] {
  // Leave out the faults, because samples that differ only in those get ratios.
  const groups = Map.groupBy(placed, ({ sample }) =>
    JSON.stringify({ ...sample.conditions.fields, faults: undefined }),
  );
  const isOpen = ({ name, role }: Variable) =>
    role === 'condition' &&
    name !== 'rules' &&
    [...groups.values()].some(
      (group) => new Set(group.flatMap(({ levels }) => levels[name] ?? [])).size > 1,
    );
  return [
    ...following.filter(({ name }) => name === 'items'),
    ...ofTables.filter(
      (variable) => /^(items|item_interval_ms)$/.test(variable.name) || isOpen(variable),
    ),
  ];
}

function fieldValue(levels: Levels, variable: Variable): string {
  return variable.name in levels ? levelValue(levels[variable.name], variable) : '-';
}
