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
import { wrap } from '../../../analysis/answer/format.ts';
import { fits, plainTable } from './table.ts';

/** How to print answers. */
export interface TerminalOptions {
  /**
   * The maximum length of a line, in characters. By default there is no limit, so each table row is printed on one
   * line.
   */
  readonly width?: number;
  /** Whether to also print all findings, settings and definitions. */
  readonly explain?: boolean;
}

/** Renders answers one after the other. A sentence that appears in several answers is printed only once. */
export function renderAnswers(
  answers: readonly Answer[],
  { width = Number.POSITIVE_INFINITY, explain = false }: TerminalOptions = {},
): string {
  const printed = new Set<string>();
  const paragraph = (sentences: readonly string[]) =>
    sentences
      .filter((sentence) => !printed.has(sentence) && printed.add(sentence))
      .flatMap((sentence) => wrap(sentence, width))
      .join('\n');
  let isCut = false;
  const blocks = answers.flatMap((answer) => {
    const fitted = answer.tables.map((table) => fitTable(table, width));
    isCut ||= fitted.some(
      ({ table }, index) => table.columns.length < answer.tables[index].columns.length,
    );
    return [
      paragraph([...answer.headline, ...(explain ? listNoteTexts(answer, 'finding') : [])]),
      ...fitted.map(({ table: { title }, text }) =>
        title === '' ? text : `${wrap(title, width).join('\n')}\n\n${text}`,
      ),
      paragraph([
        ...listNoteTexts(answer, 'warning'),
        ...(explain
          ? buildCaption(
              answer,
              fitted.map(({ table }) => table),
            )
          : listNoteTexts(answer, 'context')),
      ]),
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
 * Fits a table into a width, in three steps. First it wraps cells and headers onto several lines, then it drops the
 * least important columns, and finally it splits the remaining columns across several tables.
 */
function fitTable(whole: Table, width: number): { table: Table; text: string } {
  const wide = layOut(whole, false);
  if (fits(wide, width)) return { table: whole, text: wide };
  let table = whole;
  const dispensable = whole.columns
    .filter(({ priority }) => priority > 1)
    .sort((a, b) => a.priority - b.priority);
  while (!fits(layOut(table, true), width) && dispensable.length > 0) {
    const dropped = dispensable.pop();
    table = selectColumns(table, (column) => column !== dropped);
  }
  return { table, text: split(table, width).join('\n\n') };
}

/**
 * Lays out a table with wrapped cells and headers. If it is still too wide, splits its columns across several tables,
 * and repeats the row names in each.
 */
function split(table: Table, width: number): string[] {
  const text = layOut(table, true);
  const values = table.columns.filter(({ type }) => type !== 'name');
  if (fits(text, width) || values.length < 2) return [text];
  const half = Math.ceil(values.length / 2);
  return [values.slice(0, half), values.slice(half)].flatMap((some) =>
    split(
      selectColumns(table, (column) => column.type === 'name' || some.includes(column)),
      width,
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
