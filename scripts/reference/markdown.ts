/** Markdown for the generated reference pages. */
import { capitalized } from '../../src/analysis/answer/format.ts';

/** Escapes what Markdown would take for markup in a text. Code in backticks stays as it is. */
export function text(plain: string): string {
  return plain.replace(/`[^`]*`|[*<[]/g, (found) => (found.length > 1 ? found : `\\${found}`));
}

/** Returns a text as inline code. */
export function code(plain: string): string {
  return `\`${plain}\``;
}

/** Returns a description from the help as a sentence. */
export function sentence(description: string): string {
  return `${text(capitalized(description))}.`;
}

/** Returns a table whose cells are Markdown; empty if it has no rows. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return '';
  const line = (cells: readonly string[]) =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [line(head), `${'|---'.repeat(head.length)}|`, ...rows.map(line)].join('\n');
}
