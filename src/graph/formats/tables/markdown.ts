/**
 * Reads GitHub Flavored Markdown tables. Tables printed by psql and Org mode differ only in the delimiter row, and are
 * also supported.
 */
import { inputError } from '../../../base/errors/index.ts';

const LINE_END = /\r\n|\r|\n/;

/**
 * Checks for the delimiter row below a header, such as "| --- | :-: |". A row such as "| - | - |" does not count,
 * because a single hyphen stands for a missing value.
 */
function isDelimiterRow(line: string): boolean {
  return /^[-+|:\s]+$/.test(line) && /[|+]/.test(line) && /--|:-|-:/.test(line);
}

/**
 * Converts text that contains a Markdown table to tab-separated text, preserving line numbers. Text above the table
 * becomes comments, and text below it is dropped.
 *
 * @param start the beginning of the text
 * @returns the converted blocks, or null if `start` contains no table. The generator throws GossipError `input` if it
 * finds a second table
 */
export function fromMarkdown(
  file: string,
  start: string,
  blocks: AsyncIterable<string>,
): AsyncGenerator<string> | null {
  const first = start.includes('|') ? start.split(LINE_END) : [];
  const isBelowHeader = (text: string, index: number) =>
    isDelimiterRow(text) && first[index - 1]?.includes('|');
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
    throw inputError(
      `a second table begins here, after the table at line ${headerLine}: keep only one table in the file`,
      {
        place: { file, line: line - 1 },
      },
    );
  }

  return (async function* () {
    for await (const block of blocks) {
      const lines = block.split(LINE_END);
      if (lines.at(-1) === '') lines.pop();
      yield lines.map((text) => `${convert(text)}\n`).join('');
    }
  })();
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
