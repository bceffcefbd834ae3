import { GossipError, inputError, type Message } from '../../../base/errors/index.ts';
import type { Collector } from '../collector.ts';
import { SEPARATORS } from '../reading.ts';
import { peek, textBlocks } from '../text.ts';
import { fromMarkdown } from './markdown.ts';
import {
  createScanner,
  type Dialect,
  getCellTexts,
  isQuoted,
  type Row,
  SURE_COMMENT,
} from './rows.ts';

/** A row from the sample at the beginning of a file. */
export interface SampleRow {
  readonly cells: readonly string[];
  readonly quoted: readonly boolean[];
  readonly line: number;
}

/** Rows with only their `cells` field, which is all that the checks of a table's content need. */
export type Rows = readonly Pick<SampleRow, 'cells'>[];

/** An open tabular file, with a sample of its first lines from which the layout is inferred. */
export interface Sample extends Pick<Collector, 'file' | 'reading' | 'warn'> {
  /** The comments before the first data line. */
  readonly comments: readonly { readonly text: string; readonly line: number }[];
  /** The kind of network (`sym`, `asym` or `bip`), if the file begins with a KONECT header comment. */
  readonly konect: string | undefined;
  /** The number of the first line after the leading comments and any lines that the user skips. */
  readonly firstLine: number;
  /** The sampled lines, starting at `firstLine`, without blank lines and comments. */
  readonly lines: readonly string[];
  /** Whether the sample has all lines of the file. */
  readonly isWhole: boolean;
  /**
   * The separator, if it is known without guessing. It is known if the user specifies it, if the file has Excel's
   * "sep=;" line, or if the file is a Markdown table (which is converted to tab-separated text).
   */
  readonly givenSeparator: string | undefined;
  /**
   * Splits the sampled lines into rows, skipping empty rows and comments. If a row has a misplaced quote, it is
   * returned without cells, and no further rows follow.
   */
  rowsBy(separator: string, hasQuotes?: boolean): SampleRow[];
  /** Splits an arbitrary string as a single row. */
  split(text: string, separator: string): readonly string[];
  /** Splits the whole file and calls `onRow` for each row. May be called only once. */
  forEachRow(dialect: Dialect, onRow: (row: Row) => void): Promise<void>;
  /** Creates an input error that points to a line of the file. `line` defaults to `firstLine`. */
  error(words: Message, line?: number): GossipError;
}

const MAX_CHARACTERS = 1 << 18;
const MAX_LINES = 1000;

/**
 * Samples the beginning of a file: up to 1,000 lines after the leading comments, within the first 256 KiB.
 *
 * @param empty the error message for a file without rows
 * @throws GossipError `input` if the sample contains only comments
 */
export async function openSample(
  chunks: AsyncGenerator<Uint8Array>,
  { file, reading, warn }: Pick<Collector, 'file' | 'reading' | 'warn'>,
  empty = 'the graph is empty: it has no nodes and no edges',
): Promise<Sample> {
  const plain = await peek(textBlocks(chunks, file), MAX_CHARACTERS);
  const markdown = reading.separator
    ? null
    : fromMarkdown(file, plain.first.join(''), plain.isAll, plain.stream);
  const { first, isAll, stream } = markdown ? await peek(markdown, MAX_CHARACTERS) : plain;
  const text = first.join('');
  // End the sample at a line break, so that it does not depend on the chunk size.
  const rest = isAll ? -1 : text.slice(MAX_CHARACTERS).search(/[\r\n]/);
  const all = text.slice(0, rest < 0 ? undefined : MAX_CHARACTERS + rest).split(/\r\n|\r|\n/);
  const declared = /^"?sep=(.)"?[,;\t]*$/i.exec(all[0])?.[1];
  const skipped = reading.skipLines ?? (declared === undefined ? 0 : 1);
  const isBlank = (line: string) => !/[^\s,;]/.test(line);
  const firstWithout = (comment: RegExp) =>
    all.findIndex(
      (line, index) => index >= skipped && !isBlank(line) && !comment.test(line.trimStart()),
    );
  // If every line begins with # or %, as in "#ann,#bob", treat such lines as edges instead of comments.
  const comment = reading.comments === false || firstWithout(/^[#%]/) < 0 ? SURE_COMMENT : /^[#%]/;
  const start = firstWithout(comment);
  if (start < 0) {
    throw inputError(
      isAll
        ? empty
        : `the first ${MAX_CHARACTERS >> 10} KiB of the file contain only comments and skipped lines: remove these lines`,
      { place: file },
    );
  }
  const body = all.slice(start, start + MAX_LINES);
  const isWhole = isAll && all.slice(start + MAX_LINES).every(isBlank);

  function scan(lines: readonly string[], separator: string, hasQuotes = true): SampleRow[] {
    const rows: SampleRow[] = [];
    const push = createScanner(file, { separator, hasQuotes, firstLine: 1 }, (row) => {
      const cells = getCellTexts(row);
      const quoted = cells.map((_, cell) => isQuoted(row, cell));
      if (!quoted[0] && comment.test(cells[0] ?? '')) return;
      const cut = cells.findIndex((cell, at) => !quoted[at] && /(^|\s)[#%](\s|$)/.test(cell));
      if (cut >= 0 && (separator === ' ' || cut > 0) && reading.comments !== false) {
        cells.splice(cut, cells.length, cells[cut].replace(/(^|\s+)[#%](\s.*)?$/, ''));
        if (separator === ' ') cells.pop();
      }
      if (cells.some((cell) => cell !== '')) rows.push({ cells, quoted, line: start + row.line });
    });
    try {
      push(lines.join('\n'));
      if (isWhole) push(null);
    } catch (error) {
      if (!(error instanceof GossipError)) throw error;
      rows.push({ cells: [], quoted: [], line: start + error.place!.line! });
    }
    return rows;
  }

  const given = markdown ? 'tab' : (reading.separator ?? declared);
  return {
    file,
    reading,
    warn,
    isWhole,
    firstLine: start + 1,
    comments: all
      .slice(0, start)
      .map((line, index) => ({ text: line.trim(), line: index + 1 }))
      .filter(({ text, line }) => line > skipped && !isBlank(text)),
    konect: /^%\s*(a?sym|bip)\b/.exec(all[0])?.[1],
    lines: body.filter((line) => !isBlank(line) && !comment.test(line.trimStart())),
    givenSeparator: Object.entries(SEPARATORS).find(([name]) => name === given)?.[1] ?? given,
    rowsBy: (separator, hasQuotes) => scan(body, separator, hasQuotes),
    split: (line, separator) => scan([line], separator)[0]?.cells ?? [],
    async forEachRow(dialect, onRow) {
      const push = createScanner(file, dialect, onRow);
      for await (const block of stream) push(block);
      push(null);
    },
    error: (words, line = start + 1) => inputError(words, { place: { file, line } }),
  };
}
