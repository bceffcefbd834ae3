import { inputError } from '../../base/errors/index.ts';
import { createScanner, textsOf } from '../formats/lists/rows.ts';
import { separatorName } from '../formats/lists/table.ts';
import { chunksOf, readChunks } from '../formats/read-chunks.ts';
import { joinText, peek, textBlocks } from '../formats/text.ts';

/** The cells of a file. */
export interface Table {
  readonly file: string;
  /** Cells by column, then by row. */
  readonly columns: readonly (readonly string[])[];
  /** The line number of each row. */
  readonly lines: readonly number[];
  readonly separator: string;
}

const MOST_ROWS = 10_000_000;
const MOST_COLUMNS = 1000;
const LARGEST_JSON = 2 ** 28;
/** Matches comments such as "# 2019" and "#"; "#ann" may be a node. */
const COMMENT = /^[#%]([\s#%]|$)/;

/**
 * Reads a table, also the first sheet of an .xlsx. A JSON object becomes a table with two columns.
 *
 * @param noun what the table has for each node, such as "community"
 * @param form tells users what to write, if the table is not one of nodes
 * @throws GossipError `input` with the file and the line
 */
export async function readTable(file: string, noun: string, form?: string): Promise<Table> {
  const chunks = readChunks(file);
  const columns: string[][] = [];
  const lines: number[] = [];

  function add(cells: readonly string[], line: number): void {
    if (cells.every((cell) => cell === '') || COMMENT.test(cells[0])) return;
    const place = { file, line };
    if (cells.length > MOST_COLUMNS) {
      throw inputError(
        `this line has more than ${MOST_COLUMNS} cells: ${form ?? `write one ${noun} per line, or a node and its ${noun}`}`,
        { place },
      );
    }
    if (lines.length === 0) columns.push(...cells.map(() => []));
    if (cells.length !== columns.length) {
      throw inputError(
        `this line has ${cells.length} cells, but line ${lines[0]} has ${columns.length}; put a text that contains the separator (${separatorName(separator)}) in quotes`,
        { place },
      );
    }
    if (lines.push(line) > MOST_ROWS)
      throw inputError(`the table has more than ${MOST_ROWS} rows`, { place });
    for (const [column, cell] of cells.entries()) columns[column].push(cell);
  }

  let separator = ',';
  try {
    const bytes = /\.xlsx$/i.test(file)
      ? chunksOf(file, await (await import('../formats/xlsx.ts')).sheetAsCsv(file, chunks))
      : chunks;
    // A name in the wrong encoding is no node, and is refused as such.
    const { first, stream } = await peek(textBlocks(bytes, { file, warn() {} }), 1 << 16);
    const start = first.join('');
    if (/^\s*\{/.test(start)) readJsonPairs(file, await joinText(file, stream, LARGEST_JSON), add);
    else {
      separator = separatorOf(start);
      const dialect = { separator, hasQuotes: true, firstLine: 1 };
      const push = createScanner(file, dialect, (row) => add(textsOf(row), row.line));
      for await (const block of stream) push(block);
      push(null);
    }
  } finally {
    await chunks.return(undefined);
  }
  if (lines.length > 0) return { file, columns, lines, separator };
  throw inputError(`the file is empty: ${form ?? `write a node and its ${noun} in each line`}`, {
    place: file,
  });
}

/**
 * Finds the separator in the first line that has cells. Blanks are the last choice, because they may be part of a cell.
 */
function separatorOf(start: string): string {
  const lines = start.replace(/"[^"]*"/g, '""').split(/[\r\n]+/);
  const first = lines.find((line) => line.trim() !== '' && !COMMENT.test(line)) ?? '';
  return (['\t', ';', ','] as const).find((one) => first.includes(one)) ?? ' ';
}

/** Matches valid JSON strings only, because JSON.parse would throw on others later. */
const TEXT = String.raw`"((?:[^"\\\u0000-\u001f]|\\(?:["\\/bfnrt]|u[\da-fA-F]{4})){0,5000})"`;
/**
 * Matches a pair and the character after it. JSON.parse would keep only the last of two pairs with the same name, and
 * gives no line numbers.
 */
const PAIR = new RegExp(
  `\\s*${TEXT}\\s*:\\s*(?:${TEXT}|(-?\\d[-+.\\deE]*|true|false))\\s*(,|\\}\\s*$)`,
  'y',
);

/**
 * Reads the pairs of a JSON object whose values are strings or numbers, and passes them on in order.
 *
 * @throws GossipError `input` with the line if the text is something else
 */
function readJsonPairs(
  file: string,
  text: string,
  onPair: (pair: readonly [string, string], line: number) => void,
): void {
  let at = text.indexOf('{') + 1;
  let line = linesIn(text.slice(0, at)) + 1;
  for (let ending = ','; ending === ','; ) {
    PAIR.lastIndex = at;
    const match = PAIR.exec(text);
    const blanks = /\s*/y;
    blanks.lastIndex = at;
    line += linesIn(blanks.exec(text)![0]);
    if (match === null) {
      throw inputError(
        'expected JSON such as {"ann": 0, "bob": 1}, with a number or a text for each node',
        {
          place: { file, line },
        },
      );
    }
    const [all, node, words, plain, end] = match;
    onPair([unescaped(node), plain ?? unescaped(words)], line);
    line += linesIn(all.trimStart());
    at = PAIR.lastIndex;
    ending = end[0];
  }
}

function linesIn(text: string): number {
  return text.split('\n').length - 1;
}

function unescaped(text: string): string {
  return text.includes('\\') ? JSON.parse(`"${text}"`) : text;
}
