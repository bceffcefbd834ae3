import Table from 'cli-table3';
import type { TextTable } from '../../../analysis/compare/texts/index.ts';
import { visible } from '../../../base/errors/index.ts';

/** The width of a table of membership protocols that does not go to a terminal. They have many columns. */
export const MEMBERSHIP_WIDTH = 120;

/** Formats a table whose only border is a line below the head. */
export function plainTable(
  head: readonly string[],
  rows: readonly (readonly string[])[],
  colAligns: ('left' | 'right')[],
): string {
  const table = new Table({
    head: [...head],
    style: { head: [], border: [], compact: true, 'padding-left': 0, 'padding-right': 0 },
    chars: ONLY_BELOW_HEAD,
    colAligns,
  });
  // Visible control characters are longer, so they must be replaced before the layout.
  for (const row of rows) table.push(row.map(visible));
  return table
    .toString()
    .split('\n')
    .map((line) => line.trimEnd())
    .join('\n');
}

/** Formats a table with its title. */
export function titledTable({ title, head, rows, isNumber }: TextTable): string {
  const alignment = isNumber.map((number) => (number ? 'right' : 'left'));
  return `${title}\n\n${plainTable(head, rows, alignment)}`;
}

/** Returns whether no line of a table is longer than `width` characters. */
export function fits(table: string, width: number): boolean {
  return table.split('\n').every((line) => line.length <= width);
}

/** Characters for a table without borders, except for the line below the head that the compact style keeps. */
const ONLY_BELOW_HEAD = {
  ...{ top: '', 'top-mid': '', 'top-left': '', 'top-right': '', left: '', right: '' },
  ...{ bottom: '', 'bottom-mid': '', 'bottom-left': '', 'bottom-right': '' },
  ...{ 'left-mid': '', mid: '─', 'mid-mid': '  ', 'right-mid': '', middle: '  ' },
};

/** Breaks a line between words into lines of at most `width` characters. Longer words stay whole. */
export function wrap(line: string, width: number): string {
  const lines = [''];
  for (const word of line.split(' ')) {
    const longer = lines.at(-1) === '' ? word : `${lines.at(-1)} ${word}`;
    if (longer.length <= width || lines.at(-1) === '') lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines.join('\n');
}
