import type { About, Collector } from '../collector.ts';
import { readDimacs } from '../numbered/dimacs.ts';
import { isMetis, readMetis } from '../numbered/metis.ts';
import type { InputFormat } from '../reading.ts';
import { readAdjacencyList, readSif } from './adjacency-list.ts';
import { readEdgeList } from './edge-list.ts';
import { isMatrix, readEdgeIndex, readMatrix } from './matrix.ts';
import { isFraction, isHeader, isNumber } from './names.ts';
import { EDGE_DATA, MISPLACED_QUOTE } from './rows.ts';
import { openSample, type Sample } from './sample.ts';
import { cutsBrackets, findTable, refuseBrackets, type Table } from './table.ts';

/**
 * Reads a text with rows of cells. Its first lines decide the format, unless the user gives the format or the columns.
 *
 * @param named the format that the file's extension names, if any
 * @throws GossipError `input` with file and line, and with the flags for each meaning if the text is ambiguous
 */
export async function readList(
  chunks: AsyncGenerator<Uint8Array>,
  into: Collector,
  named?: InputFormat,
): Promise<About> {
  const { inputFormat, columns } = into.reading;
  const sample = await openSample(chunks, into);
  const format =
    inputFormat ??
    (sample.konect === 'bip'
      ? 'bipartite'
      : columns !== undefined
        ? 'edgelist'
        : formatOfLines(sample, named));
  if (format === 'metis') return readMetis(sample, into);
  if (format === 'dimacs') return readDimacs(sample, into);
  if (format === 'sif') return readSif(sample, into);
  if (format === 'adjlist') return readAdjacencyList(sample, into);
  const table = findTable(sample, into);
  if (format === 'edge-index') return readEdgeIndex(sample, table, into);
  if (format === 'matrix' || (format === undefined && isMatrix(sample, table, into)))
    return readMatrix(sample, table, into);
  if (columns === undefined) refuseOtherTable(sample, table, format === undefined);
  return readEdgeList(sample, table, into, format === 'bipartite');
}

/** Returns the format if the rows need not have the same length. */
function formatOfLines(sample: Sample, named: InputFormat | undefined): InputFormat | undefined {
  const { lines } = sample;
  if (
    lines.some((line) => /^p[ \t]+[a-z]+[ \t]+\d+[ \t]+\d+\s*$/.test(line)) &&
    /^[cp]\b/.test(lines[0])
  )
    return 'dimacs';
  if (isMetis(sample, named === 'metis')) return 'metis';
  // A node and the number of its neighbors, "a 2", then each neighbor with its data, "b {}".
  const hasData = (line: string) => line.search(EDGE_DATA) > 0;
  if (
    !hasData(lines[0]) &&
    lines.some(hasData) &&
    lines.every((line) => hasData(line) || /[\s,;]\d+\s*$/.test(line))
  )
    throw sample.error(
      sample.firstLine,
      'this is a multiline adjacency list of networkx: write it with write_adjlist',
    );
  if (named !== 'adjlist')
    return named === 'sif'
      ? named
      : lines.every((line) => /^[^\s,;:]+:([ \t]|$)/.test(line))
        ? 'adjlist'
        : undefined;
  const rows = lines.map((line) => line.trim().split(/[\s,;]+/));
  const isWeighted =
    rows.every((cells) => cells.length === 3 && /^-?\d*\.\d+$/.test(cells[2])) &&
    rows.some((cells) => isFraction(cells[2]));
  // In a matrix of numbers, several rows begin with the same one.
  const isSquare = rows.every(
    (cells) =>
      cells.length === rows[0].length &&
      cells.length >= Math.max(3, rows.length) &&
      cells.every(isNumber),
  );
  const hasArrows = rows.every((cells) => /^(-+>?|→)$/.test(cells[1]));
  return isWeighted ||
    hasArrows ||
    (isSquare && new Set(rows.map(([node]) => node)).size < rows.length)
    ? undefined
    : named;
}

/** Refuses a table that could be read as an edge list, but as a wrong one. */
function refuseOtherTable(sample: Sample, { separator, rows }: Table, isGuess: boolean): void {
  const [{ cells: first, line }] = rows;
  const all = rows.map(({ cells }) => cells);
  const refuse = (words: string): never => {
    throw sample.error(line, words);
  };
  if (first.length === 0) refuse(MISPLACED_QUOTE);
  if (sample.separator === undefined) {
    if (rows.some(({ cells, quoted }) => !quoted.includes(true) && cutsBrackets(cells)))
      refuseBrackets(sample, separator);
    if (
      separator === ' ' &&
      rows.some(({ cells, quoted }) =>
        cells.slice(0, 2).some((cell, at) => !quoted[at] && /[^,],$/.test(cell)),
      )
    )
      refuse(
        'both blanks and commas stand between labels: separate them with tabs. If the commas are part of labels, use --separator blank',
      );
    if (
      (first.length === 1 || first.at(-1) === '') &&
      /^[^\s,;]{1,1000}\s*(->|--|→)\s*[^\s,;]{1,1000}\s*;?$/.test(sample.lines[0])
    )
      refuse(
        'this is a list with arrows or dashes between labels: write one edge per line, such as "a b", or put "graph {" and "}" around it to make it DOT',
      );
  }
  if (first.length === 1) {
    const between = /^\w+([^\w\s.-])\w/.exec(first[0])?.[1];
    refuse(
      `this line has only one cell, but an edge needs two, such as "4 17"${between === undefined ? '' : `. If "${between}" separates them, use --separator '${between}'`}`,
    );
  }
  if (!isGuess) return;
  if (/^(id|node),(label|name)$/i.test(first.join()))
    refuse('this is a table of nodes: use the table of edges');
  if (
    all.length <= 2 &&
    first.length > 4 &&
    !isHeader(rows) &&
    all.flat().every((cell) => isNumber(cell) && !isFraction(cell))
  )
    refuse(
      'this may be two rows with a column for each edge. If so, use --input-format edge-index. If each line is one edge, use --input-format edgelist',
    );
  const neighbors = new Map(all.map(([node, ...others]) => [node, new Set(others)]));
  if (
    first.length > 2 &&
    all.length > 2 &&
    neighbors.size === all.length &&
    all.every(([node, ...others]) => others.every((other) => neighbors.get(other)?.has(node)))
  )
    refuse(
      'this seems to be an adjacency list. If each line is a node and its neighbors, use --input-format adjlist. If it is one edge, use --input-format edgelist',
    );
}
