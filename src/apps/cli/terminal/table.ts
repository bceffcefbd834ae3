import stringWidth from 'string-width';
import { wrap as wrapLines } from '../../../analysis/answer/format.ts';
import { visible } from '../../../base/text/index.ts';

/** Formats a table whose only border is a line below the header. */
export function plainTable(
  head: readonly string[],
  rows: readonly (readonly string[])[],
  colAligns: ('left' | 'right')[],
): string {
  // Escaping control characters makes a cell longer, so do it before computing the layout.
  const cells = [head, ...rows].map((row) => row.map((cell) => visible(cell).split('\n')));
  const widths: number[] = [];
  for (const row of cells) {
    for (const [at, lines] of row.entries())
      widths[at] = Math.max(widths[at] ?? 1, ...lines.map(displayWidth));
  }
  const pad = (text: string, at: number) => {
    const spaces = ' '.repeat(widths[at] - displayWidth(text));
    return colAligns[at] === 'right' ? spaces + text : text + spaces;
  };
  const texts = cells.map((row) =>
    Array.from({ length: Math.max(...row.map((lines) => lines.length)) }, (_, line) =>
      row
        .map((lines, at) => pad(lines[line] ?? '', at))
        .join('  ')
        .trimEnd(),
    ).join('\n'),
  );
  if (rows.length > 0) texts[0] += `\n${widths.map((width) => '─'.repeat(width)).join('  ')}`;
  return texts.join('\n');
}

/**
 * Formats a table with a border around each cell, which suits long text. Long lines are wrapped between words.
 *
 * @param widths the column widths in characters, including one space of padding on each side
 */
export function boxedTable(
  rows: readonly (readonly string[])[],
  widths: readonly number[],
): string {
  const rule = (left: string, middle: string, right: string) =>
    `${left}${widths.map((width) => '─'.repeat(width)).join(middle)}${right}`;
  const texts = rows.map((row) => {
    const cells = row.map((cell, column) => {
      const room = widths[column] - 2;
      const lines = visible(cell).split('\n');
      return lines.flatMap((line) =>
        displayWidth(line) > room ? wrap(line, room).split('\n') : line,
      );
    });
    const pad = (line: string, column: number) =>
      ` ${line}${' '.repeat(Math.max(1, widths[column] - 1 - displayWidth(line)))}`;
    return Array.from(
      { length: Math.max(...cells.map((lines) => lines.length)) },
      (_, line) => `│${cells.map((lines, column) => pad(lines[line] ?? '', column)).join('│')}│`,
    ).join('\n');
  });
  return [rule('┌', '┬', '┐'), texts.join(`\n${rule('├', '┼', '┤')}\n`), rule('└', '┴', '┘')].join(
    '\n',
  );
}

/**
 * Returns the display width of a line in a terminal. ASCII takes a fast path, because the emoji regular expression in
 * `stringWidth` is slow to compile.
 */
export function displayWidth(line: string): number {
  return /^[ -~]*$/.test(line) ? line.length : stringWidth(line);
}

/** Returns whether no line of a table is wider than `width` columns. */
export function fits(table: string, width: number): boolean {
  return table.split('\n').every((line) => displayWidth(line) <= width);
}

/** Wraps a line between words into lines of at most `width` characters. Longer words are not split. */
export function wrap(line: string, width: number): string {
  return wrapLines(line, width).join('\n');
}
