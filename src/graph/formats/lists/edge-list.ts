import { type GossipError, inputError } from '../../../base/errors/index.ts';
import { createGraphBuilder, type Label } from '../../builder.ts';
import type { GraphSource } from '../../source.ts';
import { countUnused, fileSource, type Unused } from '../file-source.ts';
import { checkLabel, decode, readLabel } from '../label.ts';
import { afterLines, forEachLineOf, lineBlocks, type OnLine } from '../lines.ts';
import { emptyError, openText } from '../read-text.ts';
import { cellsOf, createCellBounds, dataStart, isEmpty, splitCells } from './cells.ts';
import { createComments } from './comments.ts';
import { findDoubts } from './doubts.ts';
import { type EdgeListLayout, findLayout } from './layout.ts';
import { refuseOtherFormat } from './other-formats.ts';
import { readQuotedRows } from './quoted-rows.ts';
import { nameOf, refuseTab } from './separator.ts';

const tab = 9;
const quote = 34;
const hash = 35;
const percent = 37;
const brace = 123;

/**
 * Reads an edge list. Each line is an edge. Its ends are separated by blanks, tabs, commas or semicolons, the same in
 * all lines. They are the columns named source and target, otherwise the first two. Cells may be in quotes (RFC 4180).
 * Other columns, and networkx's {'weight': 3}, are counted but not used.
 *
 * @throws GossipError with file and line
 */
export async function readEdgeList(
  file: string,
  chunks: AsyncGenerator<Uint8Array>,
): Promise<GraphSource> {
  try {
    const text = await openText(file, chunks);
    refuseOtherFormat(file, text.start);
    const layout = findLayout(file, text.start);
    if (layout === null) throw emptyError(file, text);
    const rows = createEdgeRows(file, layout);
    const notices = await readRows(file, text.chunks, layout, rows);
    return rows.finish(notices);
  } finally {
    await chunks.return(undefined);
  }
}

/** Reads lines byte by byte until a cell is in quotes, then reads the rest as CSV. */
async function readRows(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
  layout: EdgeListLayout,
  rows: EdgeRows,
): Promise<string[]> {
  const onPlain = plainReader(file, layout, rows);
  const onSpecial: OnLine = (bytes, start, end, line) => {
    const text = decode(bytes, start, end, file, line);
    if (layout.separator === ' ') refuseTab(file, line, text);
    rows.addCells(cellsOf(text, layout.separator), line);
  };
  const special = [hash, percent];
  if (layout.separator === ' ') special.push(tab);
  if (!layout.hasData) special.push(brace);

  let line = 1;
  const blocks = lineBlocks(file, chunks);
  for await (const whole of blocks) {
    // The first block contains all lines that determined the layout.
    const block = line === 1 ? afterLines(whole, layout.firstLine - 1) : whole;
    if (line === 1) line = layout.firstLine;
    if (!layout.hasData && block.includes(quote)) {
      const cell = await readQuotedRows(file, block, blocks, line, layout.separator, rows.addCells);
      if (cell === null) return [];
      return [`${file}: removed the quotes around labels, such as "${cell}".`];
    }
    const isSpecial = special.some((byte) => block.includes(byte));
    line = forEachLineOf(block, line, isSpecial ? onSpecial : onPlain);
  }
  return [];
}

/** Reads lines without quotes and comments. `addCells` would give the same result, but more slowly. */
function plainReader(file: string, layout: EdgeListLayout, rows: EdgeRows): OnLine {
  const { separator, hasData } = layout;
  // The separator before the data gives an empty cell; blanks do not.
  const width = hasData && separator === ' ' ? layout.width - 1 : layout.width;
  const [first, second] = layout.ends.map((end) => 2 * end);
  const cells = createCellBounds();
  const code = separator.charCodeAt(0);
  return (bytes, start, end, line) => {
    const data = hasData ? dataStart(bytes, start, end, code) : end;
    splitCells(cells, bytes, start, data, code);
    const { bounds, count } = cells;
    if (count === 0 || isEmpty(cells)) return;
    if (count !== width || (hasData && data === end)) throw rows.unevenError(count, line);
    if (bounds[first] === bounds[first + 1]) throw rows.missingError(false, line);
    if (bounds[second] === bounds[second + 1]) throw rows.missingError(true, line);
    rows.add(
      readLabel(bytes, bounds[first], bounds[first + 1], file, line),
      readLabel(bytes, bounds[second], bounds[second + 1], file, line),
    );
    if (end - data > 2) rows.countData(decode(bytes, data, end, file, line));
  };
}

/** Collects the edges of a file row by row. */
interface EdgeRows {
  /** Adds the edge of a row that has the right number of cells. */
  add(a: Label, b: Label): void;
  /**
   * Adds the edge of a row, unless it is a comment.
   *
   * @param isPlain whether the row is known to have no comment
   */
  addCells(cells: readonly string[], line: number, isPlain?: boolean): void;
  /** Counts the attributes in networkx's data of an edge. */
  countData(data: string): void;
  /** Creates the error for a row of `count` cells if the first edge has another number. */
  unevenError(count: number, line: number): GossipError;
  /** Creates the error for a row in which one end is empty. */
  missingError(isSecond: boolean, line: number): GossipError;
  /** Builds the graph. Its warnings include `notices`. */
  finish(notices: readonly string[]): GraphSource;
}

/** Creates a collector for the edges of a file with the given layout. */
function createEdgeRows(file: string, layout: EdgeListLayout): EdgeRows {
  const { separator, width, ends, names } = layout;
  const builder = createGraphBuilder();
  const unused: Unused = new Map();
  const comments = createComments(file, layout);
  let count = 0;

  const rows: EdgeRows = {
    add(a, b) {
      count++;
      builder.addEdge(a, b);
    },
    addCells(all, line, isPlain = false) {
      // Excel writes lines with only separators at the end of a table.
      if (all.every((cell) => cell === '')) return;
      const cells = isPlain ? all : comments.strip(all, line);
      if (cells === null) return;
      if (cells.length !== width) throw rows.unevenError(cells.length, line);
      const [a, b] = ends.map((end) => cells[end]);
      if (a === '' || b === '') throw rows.missingError(a !== '', line);
      const place = { file, line };
      rows.add(checkLabel(a, place), checkLabel(b, place));
      if (layout.hasData) rows.countData(cells[width - 1]);
    },
    countData(data) {
      for (const [, name] of data.matchAll(/['"]([^'"]*)['"]\s*:/g)) {
        countUnused(unused, `edge ${name}`);
      }
    },
    unevenError(cells, line) {
      const found = cells === 1 ? 'this line has only one label' : `this line has ${cells} cells`;
      return inputError(
        `${found}, but the first edge has ${width}, separated by ${nameOf(separator)}. If each line is a node and its neighbors, rename the file to .adjlist`,
        { place: { file, line } },
      );
    },
    missingError(isSecond, line) {
      const what = names === null ? ['first label', 'second label'] : ends.map((end) => names[end]);
      return inputError(`the ${what[isSecond ? 1 : 0]} is empty`, {
        place: { file, line },
      });
    },
    finish(notices) {
      for (let column = 0; column < width; column++) {
        if (ends.includes(column) || (column === width - 1 && layout.hasData)) continue;
        countUnused(unused, names?.[column] || `column ${column + 1}`, count);
      }
      const source = fileSource(file, builder.build(), unused);
      const doubts = findDoubts(file, layout, source.graph, count);
      return {
        ...source,
        warnings: [
          ...layout.notices,
          ...notices,
          ...doubts,
          ...comments.warnings(),
          ...source.warnings,
        ],
      };
    },
  };
  return rows;
}
