import { quoted } from '../../../base/errors/index.ts';
import { isQuoted, type Row, SURE_COMMENT, textAt } from '../tables/rows.ts';
import type { Sample } from '../tables/sample.ts';

/** What is known about the rows of a file. */
interface RowForm {
  readonly separator: string;
  /** Number of cells of a row; -1 if rows differ. */
  readonly width: number;
  /** The columns with nodes, if rows have such columns. */
  readonly ends: readonly number[];
  /** Whether the first labels are all integers, so that "#3" is none. */
  readonly areIntegers: boolean;
}

const MARK = /(?<=^|\s)[#%]/;

/**
 * A line that begins with # or %, and text after such a mark behind an edge, are comments. But if labels are texts,
 * "#ann,bob" looks like an edge. It is one if both ends have a mark, and is refused otherwise.
 *
 * @returns `strip` removes the comment of a row, which may leave no cell. `finish` warns if there were any
 */
export function createComments(
  { reading, warn, error }: Sample,
  { separator, width, ends, areIntegers }: RowForm,
): { strip(row: Row): void; finish(): void } {
  const byBlanks = separator === ' ';
  const lastEnd = Math.max(0, ...ends);
  let count = 0;
  let first = '';

  /** Returns undefined if a mark at this position of a cell may begin a comment or be part of a label. */
  function isComment(row: Row, cell: number, at: number): boolean | undefined {
    const isSure = SURE_COMMENT.test(textAt(row, cell).slice(at));
    const isFirst = cell === 0 && at === 0;
    if (isFirst && isSure) return true;
    if (reading.comments !== undefined) return reading.comments;
    const marked = ends.filter((end) => MARK.test(textAt(row, end)));
    if (!isSure && !areIntegers && row.count === width && marked.length === ends.length)
      return false;
    if (isFirst) return areIntegers || row.count !== width ? true : undefined;
    if (byBlanks) return isSure || areIntegers || cell > lastEnd ? true : undefined;
    // With other separators, a comment begins in the last cell. "Item # 3,Item # 4" and "ann,#bob" have none.
    if (width > 0 && (cell !== width - 1 || marked.some((end) => end !== cell))) return false;
    if (isSure || at === 0) return isSure;
    return areIntegers || (ends.includes(cell) ? undefined : false);
  }

  return {
    strip(row) {
      for (let cell = 0; cell < row.count && row.mayHaveComment; cell++) {
        const at = isQuoted(row, cell) ? -1 : textAt(row, cell).search(MARK);
        const answer = at >= 0 && isComment(row, cell, at);
        if (answer === false) continue;
        const start = row.cells[3 * cell];
        const text = quoted(row.text.slice(start + at, row.cells[3 * row.count - 2]));
        if (answer === undefined) {
          throw error(
            `${text} may be a comment or a label. If it is a label, use --no-comments. If it is a comment, use --comments`,
            row.line,
          );
        }
        if (count++ === 0) first = `line ${row.line}: ${text}`;
        row.cells[3 * cell + 1] = start + textAt(row, cell).slice(0, at).trimEnd().length;
        row.count = at === 0 && (byBlanks || cell === 0) ? cell : cell + 1;
      }
    },
    finish() {
      if (count === 0 || reading.comments !== undefined) return;
      warn(
        `skipped ${count === 1 ? '1 comment' : `${count} comments`} among the edges (${first}).`,
      );
    },
  };
}
