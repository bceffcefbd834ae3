/** Renders answers as text for a terminal. */
import {
  type Answer,
  buildCaption,
  type Column,
  headText,
  listNoteTexts,
  numericColumns,
  selectColumns,
  type Table,
} from '../../../analysis/answer/answer.ts';
import { arrangeTable, sortTables, TABLE_WIDTH } from '../../../analysis/answer/arrange.ts';
import { wrap } from '../../../analysis/answer/format.ts';
import { fits, plainTable } from './table.ts';

/** How to print answers. */
export interface TerminalOptions {
  /**
   * The width of the terminal, in characters. Without one, as in a pipe, sentences are not wrapped, and tables keep all
   * their columns within `TABLE_WIDTH`.
   */
  readonly width?: number;
  /** Whether to also print all findings, settings and definitions. */
  readonly explain?: boolean;
}

/** Renders answers one after the other. A sentence that appears in several answers is printed only once. */
export function renderAnswers(
  answers: readonly Answer[],
  { width, explain = false }: TerminalOptions = {},
): string {
  const lineWidth = width ?? Number.POSITIVE_INFINITY;
  const printed = new Set<string>();
  const paragraph = (sentences: readonly string[]) =>
    sentences
      .filter((sentence) => !printed.has(sentence) && printed.add(sentence))
      .flatMap((sentence) => wrap(sentence, lineWidth))
      .join('\n');
  let isCut = false;
  const blocks = answers.flatMap((answer) => {
    const tables = sortTables(answer);
    const fitted = tables.map((table) => fitTable(table, width));
    const shown = fitted.map(({ table }) => table);
    isCut ||= shown.some((table, index) => table.columns.length < tables[index].columns.length);
    return [
      paragraph(answer.headline),
      ...fitted.map(({ table: { title }, text }) =>
        title === '' ? text : `${wrap(title, lineWidth).join('\n')}\n\n${text}`,
      ),
      paragraph(
        explain
          ? [...listNoteTexts(answer, 'warning', 'finding'), ...buildCaption(answer, shown)]
          : listNoteTexts(answer, 'warning', 'context'),
      ),
    ];
  });
  const pointers = [
    isCut && 'A wider terminal shows more columns.',
    !explain && 'Use --explain for details.',
  ];
  const last = paragraph([pointers.filter(Boolean).join(' ')]);
  return `${blocks.filter(Boolean).join('\n\n')}${last && `\n${last}`}`;
}

/**
 * Lays out a table, and returns it with the columns that it kept. If it fits a terminal neither way around, its cells are
 * wrapped, then the least important columns are dropped, and finally the rest are split across several tables.
 */
function fitTable(whole: Table, terminalWidth?: number): { table: Table; text: string } {
  const width = terminalWidth ?? TABLE_WIDTH;
  let table = arrangeTable(whole, Math.min(width, TABLE_WIDTH));
  // The reader of a pipe cannot widen it, and may filter its lines, so it loses no column and keeps cells on one line.
  if (terminalWidth === undefined || table.transposed || fits(layOut(table, false), width))
    return { table: whole, text: split(table, width, false).join('\n\n') };
  const dispensable = table.columns
    .filter(({ priority }) => priority > 1)
    .sort((a, b) => a.priority - b.priority);
  while (!fits(layOut(table, true), width) && dispensable.length > 0) {
    const dropped = dispensable.pop();
    table = selectColumns(table, (column) => column !== dropped);
  }
  return { table, text: split(table, width, true).join('\n\n') };
}

/** Lays out a table. If it is too wide, splits its columns across several tables, and repeats the row names in each. */
function split(table: Table, width: number, isNarrow: boolean): string[] {
  const text = layOut(table, isNarrow);
  if (fits(text, width)) return [text];
  const values = table.columns.filter(({ type }) => type !== 'name');
  if (values.length < 2) return [layOut(table, true)];
  const half = Math.ceil(values.length / 2);
  return [values.slice(0, half), values.slice(half)].flatMap((some) =>
    split(
      selectColumns(table, (column) => column.type === 'name' || some.includes(column)),
      width,
      isNarrow,
    ),
  );
}

function layOut(table: Table, isNarrow: boolean): string {
  const { columns, rows } = table;
  const cells = rows.map((row) =>
    row.map(({ text, lines }, index) => (isNarrow ? stack(lines, columns[index]) : text)),
  );
  const heads = columns.map((column, index) => {
    if (!isNarrow) return headText(column);
    const widest = (max: number, row: readonly string[]) =>
      Math.max(max, ...row[index].split('\n').map(({ length }) => length));
    const room = cells.reduce(widest, 0);
    return [column.label, ...(column.hint ? [`(${column.hint})`] : [])]
      .flatMap((text) => wrap(text, Math.max(room, MIN_HEAD_WIDTH)))
      .join('\n');
  });
  return plainTable(
    heads,
    cells,
    numericColumns(table).map((isNumeric) => (isNumeric ? 'right' : 'left')),
  );
}

/** Minimum width of a header, which keeps "(95 % CI)" on one line. */
const MIN_HEAD_WIDTH = 9;
/** In narrow tables, names and remarks that are longer than this are wrapped. */
const MAX_LINE_LENGTH = 22;

function stack([first, ...details]: readonly string[], { type }: Column): string {
  const broken = details.flatMap((detail) => wrap(detail, MAX_LINE_LENGTH));
  if (type !== 'name') return [first, ...broken].join('\n');
  const lines = [''];
  for (const word of first.split(/(?<=_)/)) {
    if (lines.at(-1) !== '' && lines.at(-1)!.length + word.length > MAX_LINE_LENGTH) lines.push('');
    lines[lines.length - 1] += word;
  }
  return [...lines, ...broken].join('\n  ');
}
