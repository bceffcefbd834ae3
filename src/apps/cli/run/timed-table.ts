import { type Sample, timedSummary } from '../../../analysis/compare/index.ts';
import { fits, plainTable, wrap } from '../terminal/table.ts';

/** From the widest to the narrowest: with all intervals, with few, with cells on two lines, and without some outcomes. */
const LAYOUTS = [
  { isBrief: false, isNarrow: false, leftOut: [] },
  { isBrief: true, isNarrow: false, leftOut: [] },
  { isBrief: true, isNarrow: true, leftOut: [] },
  { isBrief: true, isNarrow: true, leftOut: ['p50_ms'] },
  { isBrief: true, isNarrow: true, leftOut: ['p50_ms', 'duplicates'] },
];

/** The width of a table that does not go to a terminal, if fewer intervals are enough for it. */
const USUAL_WIDTH = 100;

/**
 * Formats samples in time as a table, with a caption that says what was played and explains the numbers.
 *
 * @param baseline the algorithm or protocol that the others are compared with; absent: the table has no speed-ups
 * @param width the width of the terminal in characters; a wider table loses intervals, and then columns
 */
export function timedTable(samples: readonly Sample[], baseline?: string, width?: number): string {
  const { tableWithout } = timedSummary(samples, baseline);
  const layouts = LAYOUTS.slice(0, width === undefined ? 2 : undefined).map(
    ({ isBrief, isNarrow, leftOut }) => {
      const { head, rows, isNumber, caption } = tableWithout(leftOut, isBrief);
      const table = plainTable(
        head.map((text) =>
          isNarrow ? text.replace(/(?<=^\w+) (?=[a-z])|(?=\/item)/, '\n') : text,
        ),
        isNarrow
          ? rows.map((cells) => cells.map((cell, at) => (isNumber[at] ? narrow(cell) : cell)))
          : rows,
        isNumber.map((number) => (number ? 'right' : 'left')),
      );
      return { table, caption };
    },
  );
  const { table, caption } =
    layouts.find((one) => fits(one.table, width ?? USUAL_WIDTH)) ?? layouts.at(-1)!;
  return `${table}\n\n${caption.map((line) => wrap(line, width ?? Number.POSITIVE_INFINITY)).join('\n')}`;
}

/** Turns "412 ±7 ms" into the lines "412 ms" and "±7 ms". */
function narrow(cell: string): string {
  return cell.replace(/ (?=\()/, '\n').replace(/^(\S+) (±\S+)(.*)/, '$1$3\n$2$3');
}
