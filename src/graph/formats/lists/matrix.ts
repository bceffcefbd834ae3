import { msg, setting } from '../../../base/errors/index.ts';
import { formatCount, quoted } from '../../../base/text/index.ts';
import type { Label } from '../../builder.ts';
import type { Collector, FileMetadata } from '../collector.ts';
import { checkLabel } from '../label.ts';
import { createEntryTest } from '../no-edge.ts';
import { isNumber } from '../tables/cells.ts';
import { filledCount, isEmpty, labelAt, numberAt, SURE_COMMENT, textAt } from '../tables/rows.ts';
import type { Table } from '../tables/table.ts';
import { findNamedEndpoints } from './names.ts';

const NO_ENTRY = /^(NA|NaN|inf|∞|-|)$/i;
const isEntry = (cell: string): boolean => isNumber(cell) || NO_ENTRY.test(cell);

/**
 * Splits the sampled rows of a table into column names, row names and entries. `columns` is empty if the matrix has no
 * column names, and `rows` is empty if it has no row names.
 */
function splitMatrix({ rows, reading }: Table) {
  const isPadded = rows.every(({ cells }) => cells.at(-1) === '' && cells.length > rows.length);
  const toEntry = (cell: string) =>
    !isEntry(cell) && reading.missing?.includes(cell) ? '-' : cell;
  const all = rows.map(({ cells }) => (isPadded ? cells.slice(0, -1) : cells).map(toEntry));
  const [first, second = first] = all;
  const isNumbered = [0, 1].some((start) => first.every((cell, at) => cell === `${start + at}`));
  const hasCorner = second.length > first.length || (!isNumber(first[0]) && first[1] === second[0]);
  const hasHeader =
    reading.header ??
    (hasCorner || !first.slice(1).every(isEntry) || (isNumbered && all.length !== first.length));
  const body = all.slice(Number(hasHeader));
  const offset = Number(
    hasHeader ? hasCorner || first[0] === '' || !isEntry(second[0]) : !isEntry(first[0]),
  );
  const size = second.length - offset;
  return {
    size,
    offset,
    entries: body.map((cells) => cells.slice(offset)),
    columns: hasHeader ? first.slice(-size) : [],
    rows: offset === 1 ? body.map(([name]) => name) : [],
  };
}

/**
 * Checks whether a table is an adjacency matrix. Throws GossipError `input` if the table is ambiguous, or is a
 * different kind of matrix.
 */
export function isMatrix(table: Table): boolean {
  const { columns, rows, size, offset, entries } = splitMatrix(table);
  const { length } = entries;
  // If rows and columns share names, the table is a matrix, even if a cell is invalid or a row has totals.
  const named = new Set(columns.some(isEntry) ? [] : columns).intersection(new Set(rows));
  const cells = entries.flat();
  if (named.size > 1 && 2 * cells.filter(isEntry).length > cells.length) return true;
  if (size + offset < 3 || cells.length !== size * length || !cells.every(isEntry)) return false;
  const isSquare = length > 0 && (table.isWhole ? length === size : length <= size);
  const areBits = cells.every((cell) => !Number(cell) || Number(cell) === 1);
  if (
    areBits &&
    !isSquare &&
    length > 1 &&
    (offset === 0 || columns.length > 0) &&
    (length > 2 || !findNamedEndpoints(table.rows))
  ) {
    throw table.error(
      `this matrix of zeros and ones is not square: an adjacency matrix must have as many rows as columns (${size}). If rows and columns are two kinds of nodes, convert the matrix to an edge list: for each entry that is 1, write a line with its row and its column`,
    );
  }
  if (!isSquare || size < 3) return false;
  const isSymmetric = entries.every((row, i) => entries.every((other, j) => row[j] === other[i]));
  const isHollow = entries.every((row, i) => !Number(row[i]));
  const isWide = size > 4 || entries.some(([a, b]) => Number(a) % 1 || Number(b) % 1);
  const isLabeled = rows.length > 0 && rows.every((name, at) => name === columns[at]);
  if (areBits || isLabeled || (isWide && (isSymmetric || isHollow))) return true;
  if (
    findNamedEndpoints(table.rows) !== null ||
    !(size > 4 || isHollow || (isSymmetric && entries[0][0] === entries[1][1]))
  )
    return false;
  throw table.error(
    msg`this may be an adjacency matrix or an edge list: use ${setting({ inputFormat: 'matrix' })} or ${setting({ inputFormat: 'edgelist' })}`,
  );
}

/** Reads an adjacency matrix. Each nonzero entry is an arc with that weight. Unnamed nodes are numbered 0, 1, 2 … */
export async function readMatrix(table: Table, into: Collector): Promise<FileMetadata> {
  const { file, firstLine, error } = table;
  const { columns, rows, size, offset } = splitMatrix(table);
  // R writes X1 for a column named 1, and replaces spaces with periods.
  const plain = (name = '') => name.replace(/^[XV](?=\d)|\W/g, '');
  const isInOrder =
    rows.length === size && rows.every((name, at) => plain(name) === plain(columns[at] ?? name));
  const names = isInOrder
    ? rows
    : columns.length > 0
      ? columns
      : [...Array(size).keys()].map(String);
  const unread = new Set(names.filter((name) => checkLabel(name, { file, line: firstLine })));
  if (unread.size < size)
    throw error(`the ${size} nodes of the matrix need ${size} different names`);
  for (const name of names) into.node(name);
  const entries = createEntryTest(into);

  await table.forEachRow({ ...table, firstLine: firstLine + Number(columns.length > 0) }, (row) => {
    if (filledCount(row) === 0 || SURE_COMMENT.test(textAt(row, 0))) return;
    if (unread.size === 0 || row.count < size + offset || filledCount(row) > size + offset)
      throw error(
        `a matrix of ${size} columns must have ${size} rows of ${size} entries`,
        row.line,
      );
    const node = offset === 1 ? textAt(row, 0) : names[size - unread.size];
    if (!unread.delete(node))
      throw error(
        `${quoted(node)} has more than one row, or no matching column: rows and columns must have the same names`,
        row.line,
      );
    for (let cell = offset; cell < offset + size; cell++) {
      const value = numberAt(row, cell);
      const text = Number.isNaN(value) ? textAt(row, cell) : '';
      if (entries.isMissing(value, text)) continue;
      if (!NO_ENTRY.test(text))
        throw error(
          msg`the entry ${quoted(text)} is not a number. If it stands for no edge, use ${setting({ missing: [text] })}`,
          row.line,
        );
      if (!value) continue;
      into.edge(node, names[cell - offset], true);
      into.edgeAttribute('weight', value);
    }
  });
  if (unread.size === 0) return { format: 'adjacency matrix', review: entries.finish };
  throw error(
    `the matrix is not square: it has ${formatCount(size, 'column')}, but ${formatCount(size - unread.size, 'row')}`,
  );
}

/** Reads two rows with a column for each edge, such as the edge_index of PyTorch Geometric. */
export async function readEdgeIndex(table: Table, into: Collector): Promise<FileMetadata> {
  const rows: Label[][] = [];
  const form = 'an edge index must have two rows with the same number of nodes';
  const firstLine = table.firstLine + Number(table.reading.header ?? false);
  await table.forEachRow({ ...table, firstLine }, (row) => {
    const cells = [...Array(filledCount(row)).keys()];
    if (rows.length > 2 || cells.some((cell) => isEmpty(row, cell)))
      throw table.error(form, row.line);
    if (cells.length > 0) rows.push(cells.map((cell) => labelAt(row, cell)));
  });
  if (rows.length !== 2 || rows[0].length !== rows[1].length) throw table.error(form);
  for (const [index, source] of rows[0].entries()) into.edge(source, rows[1][index]);
  return { format: 'edge index', mayBeArcs: true };
}
