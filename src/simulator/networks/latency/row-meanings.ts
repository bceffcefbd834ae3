/** Reads what each row of a latency table says about its numbers, in columns such as `unit` and `metric`. */
import { msg, setting } from '../../../base/errors/index.ts';
import { quoted } from '../../../base/text/index.ts';
import { suggestLatencyName } from '../../../graph/formats/latency-names.ts';
import {
  type Agreement,
  explainRow,
  findAgreement,
  findQualifier,
  isQualifierName,
  MAX_QUALIFIER_VALUES,
  type Qualifier,
  type RowMeaning,
} from '../../../graph/formats/qualifiers.ts';
import { quotedList } from '../../../graph/formats/tables/cells.ts';
import { type Row, textAt } from '../../../graph/formats/tables/rows.ts';
import type { Table } from '../../../graph/formats/tables/table.ts';
import { isValue, type MatrixLayout, type PairLayout } from './layout.ts';

/** The meanings of the rows of one table. */
export interface RowMeanings {
  /** How the first rows agree. */
  readonly sampled: Agreement;
  /**
   * Returns what a row says.
   *
   * @throws GossipError `input` if it is unclear which rows hold the latencies
   */
  explain(row: Row): RowMeaning;
  /** Warns of what was left out, and returns how all rows agree. */
  finish(): Agreement;
}

/** A column that may qualify the latencies. That depends on its values, of which later rows may bring more. */
interface Column {
  readonly index: number;
  readonly name: string;
  readonly values: Set<string>;
  qualifier?: Qualifier;
}

const SILENT: RowMeaning = {};

/** Finds the columns that qualify a table's latencies. */
export function createRowMeanings(table: Table, layout: PairLayout | MatrixLayout): RowMeanings {
  const header = layout.header ?? [];
  const isPairs = layout.kind === 'pairs';
  const taken = new Set([layout.from, ...(isPairs ? [layout.to, layout.latency] : layout.columns)]);
  // Concatenated logs repeat their header.
  const sample = table.rows
    .slice(1)
    .map(({ cells }) => cells)
    .filter((cells) => cells.join() !== header.join());
  const hasNumbers = (index: number) => sample.some((cells) => isValue(cells[index] ?? ''));
  const subject = {
    name: isPairs ? (header[layout.latency] ?? '') : '',
    others: header.filter((_, index) => !taken.has(index) && hasNumbers(index)),
    isEdge: false,
    metric: isPairs ? layout.metric : undefined,
  };
  const columns = header.flatMap((name, index): Column[] => {
    if (taken.has(index)) return [];
    const values = new Set(sample.map((cells) => cells[index] ?? ''));
    const qualifier = findQualifier(name, [...values], subject);
    const mayBecomeOne = isQualifierName(name) && values.size <= MAX_QUALIFIER_VALUES;
    return qualifier || mayBecomeOne ? [{ index, name, values, qualifier }] : [];
  });
  /** The meaning of each combination of the qualifiers' values that has occurred. */
  const known = new Map<string, RowMeaning>();
  const used: (readonly string[])[] = [];

  function explainCells(cells: readonly string[]): RowMeaning {
    const qualifiers = columns.flatMap(({ qualifier }) => qualifier ?? []);
    return explainRow(
      qualifiers,
      (field) => cells[columns.findIndex(({ qualifier }) => qualifier === field)],
    );
  }

  function rejectRivals(): void {
    const ambiguous = columns.find(({ qualifier }) => qualifier?.rivals)?.qualifier;
    if (ambiguous?.rivals === undefined) return;
    const { name, rivals } = ambiguous;
    const latencyColumn = suggestLatencyName(rivals) ?? rivals[0];
    throw table.error(
      msg`the latencies may be in the rows whose ${quoted(name)} is any of ${quotedList(rivals)}: name one, as in ${setting({ latencyColumn })}`,
    );
  }

  function addValue(column: Column, value: string, line: number): void {
    const { name, values } = column;
    if (values.has(value) || (values.size > MAX_QUALIFIER_VALUES && !column.qualifier)) return;
    const before = used.map((cells) => JSON.stringify(explainCells(cells)));
    column.qualifier = findQualifier(name, [...values.add(value)], subject);
    rejectRivals();
    if (used.every((cells, at) => JSON.stringify(explainCells(cells)) === before[at])) return;
    throw table.error(
      `${quoted(name)} is ${quoted(value)} here, so the rows above may have other numbers than latencies: keep only the rows with latencies in the file`,
      line,
    );
  }

  rejectRivals();
  return {
    sampled: findAgreement(
      sample.map((cells) => explainCells(columns.map(({ index }) => cells[index] ?? ''))),
    ),
    explain(row) {
      if (columns.length === 0) return SILENT;
      const cells = columns.map(({ index }) => textAt(row, index));
      for (const [at, column] of columns.entries()) addValue(column, cells[at], row.line);
      const key = cells.map((cell, at) => (columns[at].qualifier ? cell : '')).join('\n');
      if (!known.has(key)) {
        known.set(key, explainCells(cells));
        if (!known.get(key)!.isOther) used.push(cells);
      }
      return known.get(key)!;
    },
    finish() {
      for (const { qualifier } of columns) if (qualifier?.warning) table.warn(qualifier.warning);
      return findAgreement([...known.values()]);
    },
  };
}
