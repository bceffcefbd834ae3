/** Renders answers as text for a terminal. */
import {
  type Answer,
  type Column,
  headText,
  listNoteTexts,
  numericColumns,
  selectColumns,
  type Table,
} from '../../../analysis/answer/answer.ts';
import {
  arrangeTable,
  condenseTable,
  dropColumns,
  explainTables,
  MANY_ROWS,
  omitEmpty,
  sortTables,
  TABLE_WIDTH,
} from '../../../analysis/answer/arrange.ts';
import { findSetup } from '../../../analysis/answer/caption.ts';
import { wrap } from '../../../analysis/answer/format.ts';
import { fits, plainTable } from './table.ts';

/** How to print answers. */
export interface TerminalOptions {
  /**
   * The width of the terminal, in characters. Without one, as in a pipe, sentences are not wrapped, and tables stay
   * within `TABLE_WIDTH`.
   */
  readonly width?: number;
  /** Whether to also print all columns, findings, settings and definitions. */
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
    const tables = sortTables(answer).map((whole) => {
      const { text, isComplete } = fitTable(whole, width, explain);
      isCut ||= !isComplete;
      const title = isTitleRedundant(answer) ? '' : omitEmpty(whole).title;
      return title === '' ? text : `${wrap(title, lineWidth).join('\n')}\n\n${text}`;
    });
    return [
      paragraph(answer.headline),
      ...tables,
      paragraph(
        explain
          ? [
              ...listNoteTexts(answer, 'warning', 'finding'),
              ...explainTables(answer, sortTables(answer)),
            ]
          : listNoteTexts(answer, 'warning', 'context'),
      ),
    ];
  });
  const pointer = `Use --explain for details${isCut ? ' and more columns' : ''}.`;
  return [blocks.filter(Boolean).join('\n\n'), ...(explain ? [] : wrap(pointer, lineWidth))].join(
    '\n',
  );
}

/** Whether the only table fills a screen, and its title is just the graph, which the line below it names too. */
function isTitleRedundant(answer: Answer): boolean {
  const [{ title, rows }, ...others] = answer.tables;
  return (
    others.length === 0 && rows.length > MANY_ROWS && findSetup(answer).startsWith(`${title};`)
  );
}

/** How many lines the parts of a table may take: one each, several for the header, or several for cells too. */
type Wrapping = 'none' | 'header' | 'all';

/**
 * Lays out a table. A long one keeps a line per row, and loses its least important columns. If another one fits a
 * terminal neither way around, its cells are wrapped, then columns are dropped, and finally the rest are split across
 * several tables.
 *
 * @param keepsAll whether to split the table instead of dropping any column
 */
function fitTable(
  whole: Table,
  terminalWidth: number | undefined,
  keepsAll: boolean,
): { text: string; isComplete: boolean } {
  const width = terminalWidth ?? TABLE_WIDTH;
  const room = Math.min(width, TABLE_WIDTH);
  const table = arrangeTable(whole, room);
  const print = (shown: Table, wrapping: Wrapping) => ({
    text: split(shown, width, wrapping).join('\n\n'),
    isComplete: shown.columns.length === table.columns.length,
  });
  if (table.transposed || fits(layOut(table, 'none'), room)) return print(table, 'none');
  if (table.rows.length > MANY_ROWS && !keepsAll) {
    const fitsRoom = (shown: Table) => fits(layOut(shown, 'header'), room);
    const condensed = condenseTable(table, fitsRoom);
    if (fitsRoom(condensed)) return print(condensed, 'header');
  }
  // The reader of a pipe may filter its lines, so cells stay on one line.
  if (terminalWidth === undefined || fits(layOut(table, 'none'), width))
    return print(table, 'none');
  const fitsTerminal = (shown: Table) => fits(layOut(shown, 'all'), width);
  return print(keepsAll ? table : dropColumns(table, fitsTerminal), 'all');
}

/** Lays out a table. If it is too wide, splits its columns across several tables, and repeats the row names in each. */
function split(table: Table, width: number, wrapping: Wrapping): string[] {
  const text = layOut(table, wrapping);
  if (fits(text, width)) return [text];
  const values = table.columns.filter(({ type }) => type !== 'name');
  if (values.length < 2) return [layOut(table, 'all')];
  const half = Math.ceil(values.length / 2);
  return [values.slice(0, half), values.slice(half)].flatMap((some) =>
    split(
      selectColumns(table, (column) => column.type === 'name' || some.includes(column)),
      width,
      wrapping,
    ),
  );
}

function layOut(table: Table, wrapping: Wrapping): string {
  const { columns, rows } = table;
  const cells = rows.map((row) =>
    row.map(({ text, lines }, index) => (wrapping === 'all' ? stack(lines, columns[index]) : text)),
  );
  const heads = columns.map((column, index) => {
    if (wrapping === 'none') return headText(column);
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
