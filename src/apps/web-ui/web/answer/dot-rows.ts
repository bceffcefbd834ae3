import type { Cell, Column, Table } from '../../../../analysis/answer/answer.ts';
import type { DotRow } from '../charts/tracks.ts';
import { decimal } from '../format.ts';
import { humanizeText } from '../simulation-titles.ts';

/** A row of a chart about an answer. */
export interface AnswerRow extends DotRow {
  /** The strategy or protocol, as its table names it. Empty if the table has no column for it. */
  readonly subject: string;
}

const SUBJECT = /^(protocol|algorithm)$/;

/** The columns that say how much of the work a time covers, with the words that follow their values. */
const SHARES = new Map([
  ['delivered', 'delivered'],
  ['detected', 'detected'],
  ['leaves_known', 'of leaves known'],
]);

/**
 * Returns a row for each value of an outcome in the tables of an answer, in the order of the tables.
 *
 * @param by the variable of the trend, whose table may have a column for each value of that variable
 */
export function listDotRows(tables: readonly Table[], outcome: string, by: string): AnswerRow[] {
  const isValue = ({ id }: Column) => id === outcome || id.startsWith(`${by}=`);
  // The tables after that of a trend are about other outcomes, or repeat its values.
  const shown = by === '' ? tables : tables.slice(0, 1);
  return shown.flatMap((table) =>
    table.columns.flatMap((column, index) => {
      if (!isValue(column)) return [];
      const place = column.id !== outcome ? column.label : shown.length > 1 ? table.title : '';
      return table.rows
        .filter((cells) => cells[index].text !== '-')
        .map((cells) => toDotRow(table.columns, cells, index, place));
    }),
  );
}

/**
 * Returns a row for each speed-up in the tables that summarize several graphs.
 *
 * @param hasIntervals whether the bars show confidence intervals. Otherwise they span the speed-ups on single graphs.
 */
export function listSpeedUpRows(tables: readonly Table[], hasIntervals: boolean): AnswerRow[] {
  return tables.flatMap(({ title, columns, rows }) => {
    const [index, min, max] = ['speed_up', 'min', 'max'].map((wanted) =>
      columns.findIndex(({ id }) => id === wanted),
    );
    return rows.map((cells) => {
      const row = toDotRow(columns, cells, index, tables.length > 1 ? title : '');
      const text = `${decimal(row.value)}×`;
      if (isBaseline(cells[index])) return { ...row, text, remark: 'baseline' };
      const range = { low: Number(cells[min].value), high: Number(cells[max].value) };
      return {
        ...row,
        interval: hasIntervals ? row.interval : range,
        text,
        remark: `${cells[min].text} to ${cells[max].text}`,
      };
    });
  });
}

function toDotRow(
  columns: readonly Column[],
  cells: readonly Cell[],
  index: number,
  place: string,
): AnswerRow {
  const named = columns.map((column, at) => ({ ...column, ...cells[at] }));
  const names = named
    .filter(({ type, value }) => type === 'name' && value !== null)
    .map(({ id, label, text }) => (SUBJECT.test(id) ? text : `${label} ${text}`));
  const shares = named
    .filter(({ id, value }) => SHARES.has(id) && value !== 1 && value !== null)
    .map(({ id, lines }) => `${lines[0]} ${SHARES.get(id)}`);
  const speedUps = named
    .filter(({ id, value }) => id === 'speed_up' && value !== null)
    .map((cell) => (isBaseline(cell) ? 'baseline' : `${decimal(Number(cell.value))}× as fast`));
  const { value, interval, lines } = cells[index];
  const isLeader = named.find(({ id }) => id === 'rank')?.value === 1;
  return {
    subject: `${named.find(({ id }) => SUBJECT.test(id))?.value ?? ''}`,
    label: humanizeText([...names, place].filter(Boolean).join(' · ')),
    value: typeof value === 'number' ? value : undefined,
    interval,
    isLeader,
    color: isLeader ? 'var(--accent)' : 'var(--text)',
    text: lines[0],
    // The second line of a cell is its interval, which the bar shows.
    remark: [...lines.slice(interval ? 2 : 1), ...shares, ...speedUps].join(', '),
  };
}

/** Only the baseline's speed-up is written without decimals. */
function isBaseline(speedUp: Cell): boolean {
  return speedUp.text === '1';
}
