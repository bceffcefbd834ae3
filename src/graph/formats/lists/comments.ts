import { msg, setting } from '../../../base/errors/index.ts';
import { formatCount, quoted } from '../../../base/text/index.ts';
import { isQuoted, type Row, SURE_COMMENT, textAt } from '../tables/rows.ts';
import type { Sample } from '../tables/sample.ts';

/** The known structure of a file's rows. */
interface RowForm {
  readonly separator: string;
  /** Number of cells per row, or -1 if it varies. */
  readonly width: number;
  /** The indices of the columns that contain nodes; empty if the format has no such columns. */
  readonly ends: readonly number[];
  /** Whether all sampled labels are integers, in which case "#3" cannot be a label. */
  readonly areIntegers: boolean;
}

const MARK = /(?<=^|\s)[#%]/;

/**
 * Creates the comment handler for a file. A comment begins with # or %, either at the start of a line or after an edge.
 * If nodes have text labels, however, a line such as "#ann,bob" could also be an edge. Unless `reading.comments`
 * decides, such a line is read as an edge if both endpoints have a # or %, and is otherwise rejected as ambiguous.
 *
 * @returns two functions. `strip` removes the comment from a row, after which the row may have no cells left. `finish`
 * warns if any comments were skipped.
 */
export function createComments(
  { reading, warn, error }: Sample,
  { separator, width, ends, areIntegers }: RowForm,
): { strip(row: Row): void; finish(): void } {
  const byBlanks = separator === ' ';
  const lastEnd = Math.max(0, ...ends);
  let count = 0;
  let first = '';

  /**
   * Checks whether the # or % at offset `at` of a cell begins a comment. Returns undefined if this is ambiguous,
   * because the character could also be part of a label.
   */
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
    // With separators other than whitespace, a trailing comment can begin only in the last cell. "Item # 3,Item # 4"
    // and "ann,#bob" contain no comment.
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
            msg`${text} may be a comment or a label. If it is a label, use ${setting({ comments: false })}. If it is a comment, use ${setting({ comments: true })}`,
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
      warn(`skipped ${formatCount(count, 'comment')} among the edges (${first}).`);
    },
  };
}
