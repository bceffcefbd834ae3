/** Reads a file with one value for each node: a table, or a JSON object. */
import { inputError, type Message } from '../../base/errors/index.ts';
import { readChunks } from '../formats/read-chunks.ts';
import { joinBytes } from '../formats/read-text.ts';
import type { Columns } from '../formats/tables/cells.ts';
import { readColumns, type TableKind, withTableFile } from '../formats/tables/table-file.ts';
import { encodingFromBom, peek, wholeText } from '../formats/text.ts';
import { isQuantityHeader, type Quantity } from './cells.ts';

const MAX_JSON_LENGTH = 2 ** 28;

/**
 * Reads the cells of a file. A JSON object becomes a table with two columns.
 *
 * @throws GossipError `input` with the file and the line
 */
export async function readNodeColumns(
  file: string,
  quantity: Quantity,
  warn: (text: Message) => void,
): Promise<Columns> {
  const json = await readJsonText(file);
  if (json !== null) return parseJsonPairs(file, json);
  const kind: TableKind = {
    form: `write a node and its ${quantity.noun} in each line`,
    isHeader: ([{ cells }]) => isQuantityHeader(quantity, cells),
  };
  return withTableFile(file, kind, warn, (table) => readColumns(table, kind));
}

/** Returns the text of a file that begins like a JSON object, or null for any other file. */
async function readJsonText(file: string): Promise<string | null> {
  const chunks = readChunks(file);
  try {
    const { first, stream } = await peek(chunks, 256);
    const start = joinBytes(first).subarray(0, 256);
    if (!/^\s*\{/.test(new TextDecoder(encodingFromBom(start)).decode(start))) return null;
    // Suppress the encoding warning: a wrongly decoded name matches no node, and is rejected later.
    return await wholeText(stream, { file, warn() {} }, MAX_JSON_LENGTH);
  } finally {
    await chunks.return(undefined);
  }
}

/**
 * Matches a JSON string. The pattern is strict about escapes, because the match is later passed to `JSON.parse`, which
 * would throw on an invalid string.
 */
const TEXT = String.raw`"((?:[^"\\\u0000-\u001f]|\\(?:["\\/bfnrt]|u[\da-fA-F]{4})){0,5000})"`;
/**
 * Matches a key-value pair and the comma or closing brace after it. The object is not parsed with `JSON.parse`, because
 * that silently drops duplicate keys and reports no line numbers.
 */
const PAIR = new RegExp(
  `\\s*${TEXT}\\s*:\\s*(?:${TEXT}|(-?\\d[-+.\\deE]*|true|false))\\s*(,|\\}\\s*$)`,
  'y',
);

/**
 * Reads the key-value pairs of a JSON object whose values are strings, numbers or booleans.
 *
 * @throws GossipError `input` with the line if the text is not such an object
 */
function parseJsonPairs(file: string, text: string): Columns {
  const columns: [string[], string[]] = [[], []];
  const lines: number[] = [];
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
        'expected JSON such as {"ann": 0, "bob": 1}, with a number or a string for each node',
        {
          place: { file, line },
        },
      );
    }
    const [all, node, words, plain, end] = match;
    columns[0].push(unescaped(node));
    columns[1].push(plain ?? unescaped(words));
    lines.push(line);
    line += linesIn(all.trimStart());
    at = PAIR.lastIndex;
    ending = end[0];
  }
  return { file, columns, lines, separator: ',' };
}

function linesIn(text: string): number {
  return text.split('\n').length - 1;
}

function unescaped(text: string): string {
  return text.includes('\\') ? JSON.parse(`"${text}"`) : text;
}
