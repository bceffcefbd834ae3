import { excerpt, formatCount } from '../../../base/text/index.ts';
import type { Collector, FileMetadata } from '../collector.ts';
import { numberAt, textAt } from '../tables/rows.ts';
import { openSample } from '../tables/sample.ts';
import { addNodes, integerAt, throwCountMismatch } from './nodes.ts';

const BANNER =
  /^%+\s*matrixmarket\s+matrix\s+coordinate\s+(?:pattern|real|double|integer)\s+(general|symmetric)\b/i;

/**
 * Reads a Matrix Market file in coordinate format. The entries of a "general" (not "symmetric") matrix are directed
 * arcs. A non-square matrix is read as a bipartite graph, with the labels a1, a2 … for rows and b1, b2 … for columns.
 */
export async function readMatrixMarket(
  chunks: AsyncGenerator<Uint8Array>,
  into: Collector,
): Promise<FileMetadata> {
  const sample = await openSample(chunks, into);
  const banner = sample.comments[0] ?? { text: sample.lines[0], line: sample.firstLine };
  const symmetry = BANNER.exec(banner.text)?.[1].toLowerCase();
  if (symmetry === undefined) {
    throw sample.error(
      `${JSON.stringify(excerpt(banner.text))} is not supported; the header must be "%%MatrixMarket matrix coordinate", followed by the value type (pattern, real or integer) and the symmetry (symmetric or general)`,
      banner.line,
    );
  }
  let rows = 0;
  let columns = 0;
  let declared = 0;
  let count = 0;
  let zeros = 0;
  await sample.forEachRow(
    { separator: ' ', hasQuotes: false, firstLine: sample.firstLine },
    (row) => {
      if (row.count === 0 || (row.mayHaveComment && textAt(row, 0).startsWith('%'))) return;
      if (rows === 0) {
        [rows, columns, declared] = [0, 1, 2].map((cell) => integerAt(row, cell, 1));
        return;
      }
      const from = integerAt(row, 0, 1, rows);
      const to = integerAt(row, 1, 1, columns);
      const value = numberAt(row, 2);
      count++;
      if (value === 0) return void zeros++;
      if (rows === columns) into.edge(from, to, symmetry === 'general');
      else into.edge(`a${from}`, `b${to}`);
      if (row.count > 2) into.edgeAttribute('weight', value);
    },
  );
  if (count !== declared) throwCountMismatch(into, 'entries', declared, count);
  addNodes(into, rows, count, rows === columns ? undefined : 'a');
  if (rows !== columns) addNodes(into, columns, count, 'b');
  if (zeros > 0)
    into.warn(
      `skipped ${formatCount(zeros, 'matrix entry', 'matrix entries')} with the value 0, which means no edge.`,
    );
  return { format: rows === columns ? 'Matrix Market' : 'Matrix Market, bipartite' };
}
