/**
 * Reads GitHub Flavored Markdown tables. Tables printed by psql and Org mode differ only in the delimiter row, and are
 * also supported.
 */
import { inputError } from '../../../base/errors/index.ts';
import { quoted } from '../../../base/text/index.ts';

const LINE_END = /\r\n|\r|\n/;

/**
 * Checks for the delimiter row below a header, such as "| --- | :-: |". A row such as "| - | - |" does not count,
 * because a single hyphen stands for a missing value.
 */
function isDelimiterRow(line: string): boolean {
  return /^[-+|:\s]+$/.test(line) && /[|+]/.test(line) && /--|:-|-:/.test(line);
}

/** Checks for the delimiter row below a header. */
function isBelowHeader(text: string, index: number, lines: readonly string[]): boolean {
  return isDelimiterRow(text) && lines[index - 1]?.includes('|');
}

/**
 * Converts text that contains a Markdown table to tab-separated text, preserving line numbers. Text above the table
 * becomes comments, and text below it is dropped.
 *
 * @param start the beginning of the text
 * @param isWhole whether `start` is all of it. Only then can it have several tables, which are joined
 * @returns the converted blocks, or null if `start` contains no table
 * @throws GossipError `input`, also from the generator, if a second table does not continue the first
 */
export function fromMarkdown(
  file: string,
  start: string,
  isWhole: boolean,
  blocks: AsyncIterable<string>,
): AsyncGenerator<string> | null {
  const first = start.includes('|') ? start.split(LINE_END) : [];
  // `findIndex` returns the 0-based index of the delimiter row, which equals the 1-based line number of the header
  // above it.
  const headerLine = first.findIndex(isBelowHeader);
  if (headerLine < 0) return null;
  let line = 0;
  let hasEnded = false;

  function convert(text: string): string {
    line++;
    if (line < headerLine) return `# ${text}`;
    if (line === headerLine + 1) return '';
    hasEnded ||= !text.includes('|');
    if (!isDelimiterRow(text)) return hasEnded ? '' : splitRow(text).join('\t');
    if (!hasEnded || !text.includes('|')) return '';
    throw secondTableError(file, line - 1, `after the table at line ${headerLine}`);
  }

  const tables = isWhole ? listTables(first) : [];
  return (async function* () {
    if (tables.length > 1) {
      const rows = joinTables(file, tables);
      const above = first.slice(0, headerLine - 1).map(convert);
      yield first.map((_, at) => `${above[at] ?? rows.get(at + 1)?.join('\t') ?? ''}\n`).join('');
      return;
    }
    for await (const block of blocks) {
      const lines = block.split(LINE_END);
      if (lines.at(-1) === '') lines.pop();
      yield lines.map((text) => `${convert(text)}\n`).join('');
    }
  })();
}

/** The rows of a table, beginning with its header, by their line numbers. */
type Rows = Map<number, string[]>;

function listTables(lines: readonly string[]): Rows[] {
  const tables: Rows[] = [];
  let rows: Rows | null = null;
  for (const [index, text] of lines.entries()) {
    if (rows === null && isBelowHeader(text, index, lines) && text.includes('|')) {
      rows = new Map([[index, splitRow(lines[index - 1])]]);
      tables.push(rows);
    } else if (isDelimiterRow(text)) continue;
    else if (text.includes('|')) rows?.set(index + 1, splitRow(text));
    else rows = null;
  }
  return tables;
}

/**
 * Joins the parts of a table that was too wide or too long for a page. The parts have the same first heading, and each
 * name below it stands for the same row in all of them. A row keeps the line on which it first appears.
 */
function joinTables(file: string, tables: readonly Rows[]): Rows {
  const [[headerLine, [corner]]] = tables[0];
  const header = [corner];
  const joined: Rows = new Map([[headerLine, header]]);
  const byName = new Map<string, string[]>();
  for (const table of tables) {
    const [[tableLine, headings], ...rows] = table;
    const refuse = (why: string) =>
      secondTableError(file, Math.max(tableLine, [...tables[1].keys()][0]), why);
    if (headings[0] !== corner)
      throw refuse(`whose first heading is not ${quoted(corner)}, as at line ${headerLine}`);
    header.push(...headings.slice(1).filter((heading) => !header.includes(heading, 1)));
    const columns = headings.map((heading) => header.indexOf(heading, 1));
    for (const [line, [name, ...cells]] of rows) {
      if (!byName.has(name)) joined.set(line, byName.set(name, [name]).get(name)!);
      const row = byName.get(name)!;
      for (const [at, cell] of cells.slice(0, headings.length - 1).entries()) {
        row[columns[at + 1]] ||= cell;
        if (cell !== '' && cell !== row[columns[at + 1]])
          throw refuse(`and line ${line} has a second value for the row ${quoted(name)}`);
      }
    }
  }
  for (const row of joined.values()) row.length = header.length;
  return joined;
}

function secondTableError(file: string, line: number, why: string): Error {
  return inputError(`a second table begins here, ${why}: keep only one table in the file`, {
    place: { file, line },
  });
}

/**
 * Returns the cells of a row without Markdown markup. A cell is put in quotes if it contains a tab, or begins with a
 * quote, # or %.
 */
function splitRow(text: string): string[] {
  const inner = text.trim().replace(/^\||(?<!\\)\|$/g, '');
  return inner.split(/(?<!\\)\|/).map((cell) => {
    const plain = cell
      .trim()
      .replace(/^\[([^\]]*)\]\([^)]*\)$/, '$1')
      .replace(/^(\*{1,3}|__|`)(.+)\1$/, '$2')
      .replace(/\\([|*_])/g, '$1');
    return /^["#%]|\t/.test(plain) ? `"${plain.replaceAll('"', '""')}"` : plain;
  });
}
