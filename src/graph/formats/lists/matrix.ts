import { excerpt } from '../../../base/errors/index.ts';
import type { Label } from '../../builder.ts';
import type { About, Collector } from '../collector.ts';
import { checkLabel } from '../label.ts';
import { isNumber, namedEnds } from './names.ts';
import { filledCount, isEmpty, labelAt, numberAt, textAt } from './rows.ts';
import type { Sample } from './sample.ts';
import type { Table } from './table.ts';

/** The first rows of a table as a matrix. */
interface Matrix {
  /** The names of the columns; null if there is no header. */
  readonly names: readonly string[] | null;
  /** 1 if each row begins with its name. */
  readonly offset: 0 | 1;
  readonly size: number;
  readonly entries: readonly (readonly string[])[];
}

const NO_ENTRY = /^(NA|NaN|-|)$/i;

function matrixOf({ rows }: Table, header: boolean | undefined): Matrix {
  const width = rows.every(({ cells }) => cells.at(-1) === '' && cells.length > rows.length)
    ? -1
    : undefined;
  const all = rows.map(({ cells }) => cells.slice(0, width));
  const [first, second = first] = all;
  const isWord = (cell: string) => !isNumber(cell) && !NO_ENTRY.test(cell);
  const isNumbered = [0, 1].some((start) =>
    first.every((cell, column) => cell === String(start + column)),
  );
  const hasCorner =
    first[1] === second[0] &&
    (first[0] === '' ? first[1] !== '0' || first[2] === '1' : isWord(first[0]));
  const hasHeader =
    header ??
    (first.slice(1).some(isWord) ||
      hasCorner ||
      second.length > first.length ||
      (isNumbered && all.length !== first.length));
  const body = hasHeader ? all.slice(1) : all;
  const offset =
    (hasHeader && (hasCorner || second.length > first.length || first[0] === '')) ||
    isWord(body[0]?.[0] ?? '')
      ? 1
      : 0;
  const size = second.length - offset;
  return {
    names: hasHeader ? first.slice(-size) : null,
    offset,
    size,
    entries: body.map((cells) => cells.slice(offset)),
  };
}

/**
 * Checks whether a table is an adjacency matrix.
 *
 * @throws GossipError `input` if it may be either a matrix or an edge list, or is a matrix that is not square
 */
export function isMatrix(sample: Sample, table: Table, { reading }: Collector): boolean {
  const { names, offset, size, entries } = matrixOf(table, reading.header);
  const { cells, line } = table.rows[0];
  const isEntry = (cell: string) => isNumber(cell) || NO_ENTRY.test(cell);
  if (
    cells.length < 3 ||
    entries.length === 0 ||
    !entries.every((row) => row.length === size && row.every(isEntry))
  )
    return false;
  if (
    names !== null &&
    offset === 1 &&
    entries.length > 1 &&
    table.rows.slice(1).every((row) => names.includes(row.cells[0])) &&
    entries.length <= size
  )
    return true;
  const isSquare = sample.isWhole ? entries.length === size : entries.length <= size;
  const areBits = entries.every((row) =>
    row.every((cell) => Number(cell) === 0 || Number(cell) === 1),
  );
  if (namedEnds(table.rows) !== null && !(areBits && entries.length > 2)) return false;
  if (
    areBits &&
    !isSquare &&
    (offset === 0 ? entries.length > 1 || size > 3 : names !== null && entries.length > 1)
  ) {
    throw sample.error(
      line,
      `this is a matrix of 0 and 1, but an adjacency matrix has as many rows as columns (${size}). If rows and columns are two kinds of nodes, write one line for each 1, with its row and its column`,
    );
  }
  if (!isSquare || size < 3 || (offset === 1 && names === null && size < 5)) return false;
  const isSymmetric = entries.every((row, i) =>
    row.every((cell, j) => j >= entries.length || cell === entries[j][i]),
  );
  const isHollow = entries.every((row, i) => !Number(row[i]));
  const hasFractions = entries.some((row) =>
    row.slice(0, 2).some((cell) => !Number.isInteger(Number(cell))),
  );
  if (areBits || ((isSymmetric || isHollow) && (size > 4 || hasFractions))) return true;
  if (
    size < 5 &&
    !isHollow &&
    !(isSymmetric && entries.every((row, i) => row[i] === entries[0][0]))
  )
    return false;
  throw sample.error(
    line,
    'this may be an adjacency matrix or an edge list: use --input-format matrix or --input-format edgelist',
  );
}

/** Reads an adjacency matrix. An entry other than 0 is an arc and its weight. Nodes without names are 0, 1, 2 … */
export async function readMatrix(sample: Sample, table: Table, into: Collector): Promise<About> {
  const { names, offset, size } = matrixOf(table, into.reading.header);
  const { line } = table.rows[0];
  const rowNames = offset === 1 && names === null ? table.rows.map(({ cells }) => cells[0]) : null;
  // R writes X1 for a column named 1, and a point for a blank.
  const byRows =
    offset === 1 &&
    names !== null &&
    table.rows.length > size &&
    !names.includes(table.rows[1].cells[0]);
  const texts = byRows ? table.rows.slice(1).map(({ cells }) => cells[0]) : (names ?? rowNames);
  if (
    byRows &&
    texts!.some(
      (text, index) => names[index].replace(/^[XV]|\W/g, '') !== text.replace(/^[XV]|\W/g, ''),
    )
  )
    throw sample.error(
      line,
      'the rows and the columns of an adjacency matrix must have the same names',
    );
  const nodes: Label[] = texts?.map((text) => checkLabel(text, { file: into.file, line })) ?? [
    ...Array(size).keys(),
  ];
  const known = new Set(nodes.map(String));
  if (known.size !== size || known.has(''))
    throw sample.error(
      line,
      `the ${size} columns of the matrix need ${size} different names in its first line`,
    );
  for (const node of nodes) into.node(node);

  let count = 0;
  await sample.forEachRow({ ...table, firstLine: names === null ? line : line + 1 }, (row) => {
    if (filledCount(row) === 0 || /^[#%](\s|$)/.test(textAt(row, 0))) return;
    const node = offset === 1 ? textAt(row, 0) : nodes[count];
    if (++count > size || row.count < size + offset || filledCount(row) > size + offset)
      throw sample.error(
        row.line,
        `an adjacency matrix of ${size} columns must have ${size} rows of ${size} entries`,
      );
    if (offset === 1 && !known.delete(`${node}`))
      throw sample.error(
        row.line,
        `no column is called ${JSON.stringify(excerpt(`${node}`))}, or it has two rows: rows and columns must have the same names`,
      );
    for (let column = 0; column < size; column++) {
      const value = numberAt(row, offset + column);
      if (value === 0 || (Number.isNaN(value) && NO_ENTRY.test(textAt(row, offset + column))))
        continue;
      if (Number.isNaN(value))
        throw sample.error(
          row.line,
          `the entry ${JSON.stringify(excerpt(textAt(row, offset + column)))} is not a number`,
        );
      into.edge(node, nodes[column], true);
      into.edgeAttribute('weight', value);
    }
  });
  if (count < size)
    throw sample.error(
      line,
      `the matrix has ${size} columns, but ${count} rows; the file may be incomplete`,
    );
  return { format: 'adjacency matrix' };
}

/** Reads two rows with a column for each edge, such as the edge_index of PyTorch Geometric. */
export async function readEdgeIndex(sample: Sample, table: Table, into: Collector): Promise<About> {
  const rows: Label[][] = [];
  const firstLine = table.rows[0].line + (into.reading.header ? 1 : 0);
  const error = (line: number) =>
    sample.error(line, 'an edge index must have two rows with the same number of nodes');
  await sample.forEachRow({ ...table, firstLine }, (row) => {
    const length = filledCount(row);
    if (length === 0) return;
    if (rows.length === 2 || length !== (rows[0]?.length ?? length)) throw error(row.line);
    rows.push(
      Array.from({ length }, (_, cell) => {
        if (isEmpty(row, cell)) throw error(row.line);
        return labelAt(row, cell);
      }),
    );
  });
  if (rows.length < 2) throw error(firstLine);
  for (const [index, source] of rows[0].entries()) into.edge(source, rows[1][index]);
  return { format: 'edge index', mayBeArcs: true };
}
