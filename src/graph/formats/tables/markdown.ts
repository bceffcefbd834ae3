/** Tables of GitHub Flavored Markdown. Those that psql and Org mode print differ only in their rule, and are read too. */
import { inputError } from '../../../base/errors/index.ts';

const LINE_END = /\r\n|\r|\n/;

/** Checks for the rule below a header, such as "| --- | :-: |". A row of single hyphens has missing values. */
function isRule(line: string): boolean {
  return /^[-+|:\s]+$/.test(line) && /[|+]/.test(line) && /--|:-|-:/.test(line);
}

/**
 * Converts a text with a Markdown table to one with tabs between cells. Each line keeps its number. Text above the table
 * becomes comments, and text below it is dropped.
 *
 * @param start the beginning of the text
 * @returns null if the beginning has no such table. The blocks throw GossipError `input` at a second table
 */
export function fromMarkdown(
  file: string,
  start: string,
  blocks: AsyncIterable<string>,
): AsyncGenerator<string> | null {
  const first = start.includes('|') ? start.split(LINE_END) : [];
  const isBelowHeader = (text: string, index: number) =>
    isRule(text) && first[index - 1]?.includes('|');
  // Lines count from 1, so the index of the rule is the line of the header.
  const headerLine = first.findIndex(isBelowHeader);
  if (headerLine < 0) return null;
  let line = 0;
  let hasEnded = false;

  function convert(text: string): string {
    line++;
    if (line < headerLine) return `# ${text}`;
    if (line === headerLine + 1) return '';
    hasEnded ||= !text.includes('|');
    if (!isRule(text)) return hasEnded ? '' : splitRow(text).join('\t');
    if (!hasEnded || !text.includes('|')) return '';
    throw inputError(`a second table begins here, after that of line ${headerLine}: keep one`, {
      place: { file, line: line - 1 },
    });
  }

  return (async function* () {
    for await (const block of blocks) {
      const lines = block.split(LINE_END);
      if (lines.at(-1) === '') lines.pop();
      yield lines.map((text) => `${convert(text)}\n`).join('');
    }
  })();
}

/** Returns the cells of a row without their markup, in quotes where the scanner needs them. */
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
