import { excerpt, inputError } from '../../../base/errors/index.ts';
import type { Separator } from './cells.ts';

/** Distinguishes comments from labels that begin with # or %, and counts the comments. */
export interface Comments {
  /**
   * Returns the cells of a line without its comment, or null if the whole line is a comment.
   *
   * @throws GossipError if the text may be either
   */
  strip(cells: readonly string[], line: number): readonly string[] | null;
  /** Returns a warning if comments were skipped. */
  warnings(): string[];
}

/** What is known about a file's edges. */
export interface EdgeForm {
  readonly separator: Separator;
  /** Number of cells of an edge; -1 if lines differ. */
  readonly width: number;
  readonly ends: readonly [number, number];
  /** Whether the labels of the first edges are integers. */
  readonly integers: boolean;
}

const begins = /^[#%]/;
/** Texts such as "# 2019" and "#" are usually comments and hardly ever labels. */
const spaced = /^[#%](?:[\s#%]|$)/;
const inside = /\s[#%]/;
const insideSpaced = /(^|\s)[#%](\s|$)/;

/**
 * Creates a Comments. A line that begins with # or %, and text after a # behind an edge, are comments. If labels are
 * texts, "#ann,bob" looks like an edge. It is read as one if both ends begin with # or %; otherwise it is refused.
 */
export function createComments(file: string, form: EdgeForm): Comments {
  const { separator, width, ends, integers } = form;
  let count = 0;
  let first = '';

  const pass = (text: string, line: number): void => {
    if (count++ === 0) first = `line ${line}: ${JSON.stringify(excerpt(text))}`;
  };
  const unclear = (text: string, line: number): Error =>
    inputError(
      `${JSON.stringify(excerpt(text))} may be a comment or a label: begin comments with "# ", and put labels in quotes`,
      { place: { file, line } },
    );

  return {
    strip(cells, line) {
      const [a, b] = ends.map((end) => cells[end] ?? '');
      if (begins.test(cells[0])) {
        const isEdge = cells.length === width && !integers && !spaced.test(cells[0]);
        if (isEdge && begins.test(a) && begins.test(b)) return cells;
        if (isEdge) throw unclear(cells.join(separator), line);
        pass(cells.join(separator), line);
        return null;
      }
      if (separator === ' ') {
        const at = cells.findIndex((cell) => begins.test(cell));
        if (at < 0) return cells;
        const text = cells.slice(at).join(' ');
        if (at <= ends[1] && !integers && !spaced.test(text)) throw unclear(text, line);
        pass(text, line);
        return cells.slice(0, at);
      }
      // The comment begins in the last cell of the edge and may contain separators.
      const end = width < 0 ? cells.findIndex((cell) => insideSpaced.test(cell)) : width - 1;
      const last = cells[end];
      const at = last === undefined ? -1 : begins.test(last) ? 0 : last.search(inside);
      if (at < 0) return cells;
      const text = [last.slice(at).trimStart(), ...cells.slice(end + 1)].join(separator);
      // Keeps labels such as "Item # 3,Item # 4", and "#ann" in the last column.
      const other = last === a ? b : a;
      if (inside.test(other) || (at === 0 && !spaced.test(text))) return cells;
      if (!spaced.test(text) && !integers) {
        if (end > ends[1]) return cells;
        throw unclear(text, line);
      }
      pass(text, line);
      return [...cells.slice(0, end), last.slice(0, at).trimEnd()];
    },
    warnings() {
      if (count === 0) return [];
      const comments = count === 1 ? '1 comment' : `${count} comments`;
      return [`${file}: skipped ${comments} among the edges (${first}).`];
    },
  };
}
