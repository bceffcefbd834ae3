import type { Collector, FileMetadata } from '../collector.ts';
import { numberAt, textAt } from '../tables/rows.ts';
import type { Sample } from '../tables/sample.ts';
import { integerAt, throwCountMismatch } from './nodes.ts';

/** The header line of a METIS file, which also determines where the neighbors are in the remaining lines. */
interface Header {
  readonly nodes: number;
  readonly edges: number;
  /** Number of cells (node size and weights) before the first neighbor in a line. */
  readonly offset: number;
  /** Number of cells per neighbor: 2 if each neighbor is followed by an edge weight. */
  readonly step: 1 | 2;
}

function parseHeader(line: string): Header | null {
  const found = /^\s*(\d{1,10})\s+(\d{1,10})(?:\s+([01]{1,3})(?:\s+(\d{1,3}))?)?\s*$/.exec(line);
  if (found === null) return null;
  const [, nodes, edges, format = '', weights = '1'] = found;
  const [hasSizes, hasWeights, hasEdgeWeights] = Array.from(format.padStart(3, '0'), Number);
  const offset = hasSizes + hasWeights * Number(weights);
  return { nodes: Number(nodes), edges: Number(edges), offset, step: hasEdgeWeights ? 2 : 1 };
}

/**
 * Checks whether a file is in METIS format: the sampled nodes list each other as neighbors, and the size matches the
 * header.
 *
 * @param isNamed whether the file extension indicates METIS. If so, a valid header followed by lines with different
 * numbers of cells is enough to accept the file.
 */
export function isMetis(sample: Sample, isNamed: boolean): boolean {
  const header = parseHeader(sample.lines[0]);
  if (header === null) return false;
  const [first, ...rows] = sample.rowsBy(' ');
  const isRagged = rows.some(({ cells }) => cells.length !== rows[0].cells.length);
  if (isNamed && isRagged) return true;
  const { nodes, edges, offset, step } = header;
  const neighbors = new Map(
    rows.map(({ cells, line }) => [
      line - first.line,
      new Set(
        cells.filter((_, cell) => cell >= offset && (cell - offset) % step === 0).map(Number),
      ),
    ]),
  );
  const last = (rows.at(-1)?.line ?? 0) - first.line;
  let count = 0;
  for (const [node, others] of neighbors) {
    count += others.size;
    for (const other of others) {
      if (!(other >= 1 && other <= nodes) || other === node) return false;
      if (other <= last && !neighbors.get(other)?.has(node)) return false;
    }
  }
  if (count === 0) return false;
  if (sample.isWhole) return last <= nodes && count === 2 * edges;
  return isRagged || isNamed || 2 * edges * rows.length === count * nodes;
}

/**
 * Reads the format of METIS and of the 10th DIMACS challenge. The first line has the node and edge counts, and each
 * further line lists the neighbors of one node.
 */
export async function readMetis(sample: Sample, into: Collector): Promise<FileMetadata> {
  const header = parseHeader(sample.lines[0]);
  if (header === null)
    throw sample.error('a METIS file must begin with the node and edge counts, such as "34 78"');
  const { nodes, edges, offset, step } = header;
  let node = 0;
  let count = 0;
  await sample.forEachRow(
    { separator: ' ', hasQuotes: false, firstLine: sample.firstLine + 1 },
    (row) => {
      // A blank line is a node without neighbors.
      if (
        (row.count === 0 && node === nodes) ||
        (row.mayHaveComment && textAt(row, 0).startsWith('%'))
      )
        return;
      if (++node > nodes)
        throw sample.error(
          `the first line declares ${nodes} nodes, but this line would add another node`,
          row.line,
        );
      into.node(node);
      for (let cell = offset; cell < row.count; cell += step) {
        into.edge(node, integerAt(row, cell, 1, nodes));
        if (step === 2) into.edgeAttribute('weight', numberAt(row, cell + 1));
        count++;
      }
    },
  );
  if (count !== 2 * edges) throwCountMismatch(into, 'edges', edges, count / 2);
  // Nodes without neighbors have blank lines, which text editors may remove from the end of a file. Allow up to 1,000
  // such lines to be missing.
  if (nodes - node > 1000) throwCountMismatch(into, 'nodes', nodes, node);
  while (node < nodes) into.node(++node);
  return { format: 'METIS', mayBeArcs: true };
}
