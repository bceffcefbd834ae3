import { type GossipError, inputError } from '../../../base/errors/index.ts';
import { createGraphBuilder, type Label } from '../../builder.ts';
import type { GraphSource } from '../../source.ts';
import { countUnused, fileSource, type Unused } from '../file-source.ts';
import { checkLabel } from '../label.ts';
import { createComments } from './comments.ts';
import { findDoubts } from './doubts.ts';
import type { Layout } from './layout.ts';
import { nameOf } from './separator.ts';

/** Collects the edges of a file row by row. */
export interface EdgeRows {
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
export function createEdgeRows(file: string, layout: Layout): EdgeRows {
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
