import { msg, setting } from '../../../base/errors/index.ts';
import type { Collector, FileMetadata } from '../collector.ts';
import { readDimacs } from '../numbered/dimacs.ts';
import { isMetis, readMetis } from '../numbered/metis.ts';
import type { InputFormat } from '../reading.ts';
import { isFraction, isNumber } from '../tables/cells.ts';
import { EDGE_DATA, MISPLACED_QUOTE } from '../tables/rows.ts';
import { openSample, type Sample } from '../tables/sample.ts';
import { findTable, rejectBadSplit, type Table } from '../tables/table.ts';
import { readAdjacencyList, readSif } from './adjacency-list.ts';
import { COUNT_LINE_TEXT, hasCountAboveNeighbors } from './count-line.ts';
import { readEdgeList } from './edge-list.ts';
import { isMatrix, readEdgeIndex, readMatrix } from './matrix.ts';
import { findNamedEndpoints } from './names.ts';
import { isRepetita, readRepetita } from './repetita.ts';

/**
 * Reads a graph from a text file with rows of cells. The format is inferred from the first lines, unless the user
 * specifies the format or the columns.
 *
 * @param named the format that the file's extension implies, if any
 * @throws GossipError `input` with file and line; if the file is ambiguous, the message gives the options for each
 * interpretation
 */
export async function readList(
  chunks: AsyncGenerator<Uint8Array>,
  into: Collector,
  named?: InputFormat,
): Promise<FileMetadata> {
  const sample = await openSample(chunks, into);
  if (hasCountAboveNeighbors(sample)) {
    const arePairs = sample.lines.slice(1).every((line) => line.match(/\d+/g)?.length === 2);
    const ifEdges = msg`. If each line below it is an edge, use ${setting({ skipLines: sample.firstLine })}`;
    into.doubt(msg`line ${sample.firstLine} ${COUNT_LINE_TEXT}${arePairs ? ifEdges : ''}`);
  }
  if (into.reading.inputFormat === undefined && isRepetita(sample))
    return readRepetita(sample, into);
  const format = into.reading.inputFormat ?? detectFormatFromLines(sample, named);
  if (format === 'metis') return readMetis(sample, into);
  if (format === 'dimacs') return readDimacs(sample, into);
  if (format === 'sif') return readSif(sample, into);
  if (format === 'adjlist') return readAdjacencyList(sample, into);
  const table = findTable(sample, (rows) => findNamedEndpoints(rows) !== null);
  if (format === 'edge-index') return readEdgeIndex(table, into);
  if (format === 'matrix' || (format === undefined && isMatrix(table)))
    return readMatrix(table, into);
  if (into.reading.columns === undefined) rejectOtherTable(table, format === undefined);
  return readEdgeList(table, into, format === 'bipartite');
}

/** Returns the format if it can be recognized before the lines are split into cells. */
function detectFormatFromLines(sample: Sample, named?: InputFormat): InputFormat | undefined {
  const { lines, konect, reading } = sample;
  if (konect === 'bip') return 'bipartite';
  if (reading.columns !== undefined) return 'edgelist';
  if (/^[cp]\b/.test(lines[0]) && lines.some((line) => /^p\s+[a-z]+\s+\d+\s+\d+\s*$/.test(line)))
    return 'dimacs';
  if (isMetis(sample, named === 'metis')) return 'metis';
  // In networkx's multiline format, a line with a node and its neighbor count ("a 2") is followed by one line per
  // neighbor, with the edge data ("b {}").
  const plain = lines.filter((line) => line.search(EDGE_DATA) <= 0);
  if (
    plain[0] === lines[0] &&
    plain.length < lines.length &&
    plain.every((line) => /[\s,;]\d+\s*$/.test(line))
  )
    throw sample.error(
      'this is a networkx multiline adjacency list, which is not supported: export the graph with the networkx function write_adjlist instead',
    );
  if (lines.every((line) => /^[^\s,;:]+:(\s|$)/.test(line))) return 'adjlist';
  if (named !== 'adjlist') return named === 'sif' ? named : undefined;
  // The extension indicates an adjacency list. Ignore the extension in two cases: if the lines are edges with weights
  // or arrows, or if they form a square matrix in which several rows begin with the same number.
  const rows = lines.map((line) => line.trim().split(/[\s,;]+/));
  const isTable = rows.every((cells) => cells.length === rows[0].length && cells.length > 2);
  const isSquare =
    rows.length === rows[0].length && new Set(rows.map(([node]) => node)).size < rows.length;
  return isTable &&
    (isSquare || rows.every(([, b, c]) => /^(-+>?|-?\d*\.\d+)$/.test(b) || /^-?\d*\.\d+$/.test(c)))
    ? undefined
    : named;
}

/** Rejects a table that could be parsed as an edge list but would produce the wrong graph. */
function rejectOtherTable(table: Table, isGuess: boolean): void {
  const { rows, separator, alternativeSeparator, lines, reading, error } = table;
  const all = rows.map(({ cells }) => cells);
  const [first] = all;
  if (first.length === 0) throw error(MISPLACED_QUOTE);
  rejectBadSplit(table, rows, separator);
  if (separator === ';' && alternativeSeparator === ',' && findNamedEndpoints(rows) === null)
    throw error(
      msg`it is unclear whether semicolons or commas separate the cells: use ${setting({ separator: 'semicolon' })} or ${setting({ separator: 'comma' })}`,
    );
  if (!first[1] && /^[^\s,;]{1,1000}\s*(->|--|→)\s*[^\s,;]{1,1000}\s*;?$/.test(lines[0]))
    throw error(
      'this is a list of edges written with arrows: write each arrow as "--" and put "graph {" and "}" around the list, so that it is read as a DOT file',
    );
  const between = /^\w+([^\w\s.'-])\w/.exec(first[0])?.[1];
  if (first.length === 1)
    throw error(
      msg`this line has only one cell, but an edge needs two, such as "4 17"${between && !reading.separator ? msg`. If "${between}" separates the nodes, use ${setting({ separator: between })}` : ''}`,
    );
  const isOnce = (cell: string) => all.filter((cells) => cells.includes(cell)).length === 1;
  const header = rows
    .slice(0, 10)
    .find((row) => findNamedEndpoints([row])?.every((end) => isOnce(row.cells[end])));
  if (
    header !== undefined &&
    findNamedEndpoints(rows) === null &&
    reading.header === undefined &&
    table.hasQuotes
  )
    throw error(
      msg`this line seems to be the header. If so, use ${setting({ skipLines: header.line - 1 })}. If it is an edge, use ${setting({ header: false })}`,
      header.line,
    );
  if (!isGuess) return;

  const either = (what: string, format: InputFormat) =>
    error(
      msg`this may be ${what}. If so, use ${setting({ inputFormat: format })}. If each line is one edge, use ${setting({ inputFormat: 'edgelist' })}`,
    );
  if (/^(id|node),(label|name)$/i.test(first.join()))
    throw error(
      'this is a table of nodes, not of edges: use the file that lists the edges instead',
    );
  if (
    all.length <= 2 &&
    first.length > 4 &&
    all.flat().every((cell) => isNumber(cell) && !isFraction(cell))
  )
    throw either('two rows with a column for each edge', 'edge-index');
  const neighbors = new Map(all.map(([node, ...others]) => [node, others]));
  const isMutual = ([node, ...others]: readonly string[]) =>
    others.every((other) => neighbors.get(other)?.includes(node));
  if (first.length > 2 && all.length > 2 && neighbors.size === all.length && all.every(isMutual))
    throw either('a list of nodes and their neighbors', 'adjlist');
}
