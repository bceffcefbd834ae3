import type { Comparison } from '../comparison.ts';
import { answerOf } from './answer.ts';
import { type TextTable, tablesOf } from './columns.ts';
import { captionOf, problemsOf } from './notes.ts';

/** Returns a comparison as GitHub-flavored Markdown. */
export function markdownOf(comparison: Comparison): string {
  const tables = tablesOf(comparison).map(markdownTable);
  const problems = problemsOf(comparison).map((text) => `- ${markdownText(text)}`);
  return `${[
    ...answerOf(comparison).map(markdownText),
    ...tables,
    ...(problems.length === 0 ? [] : [problems.join('\n')]),
    captionOf(comparison).map(markdownText).join(' '),
  ].join('\n\n')}\n`;
}

/** A table as Markdown (GitHub's). */
export function markdownTable({ title, head, rows, isNumber }: TextTable): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [
    `**${markdownText(title)}**`,
    '',
    line(head.map(markdownText)),
    line(isNumber.map((number) => (number ? '---:' : '---'))),
    ...rows.map((cells) => line(cells.map(markdownText))),
  ].join('\n');
}

/** Escapes characters with a special meaning in Markdown or HTML. */
export function markdownText(text: string): string {
  return text.replace(/[\\`*_[\]|<>~#&]/g, '\\$&').replace(/\s+/g, ' ');
}
