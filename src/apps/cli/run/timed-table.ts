import { type Sample, timedSummary } from '../../../analysis/compare/index.ts';
import { fits, plainTable, wrap } from '../terminal/table.ts';

/** From the widest to the narrowest: the outcomes that are left out, and whether intervals are below their values. */
const LAYOUTS: readonly [leftOut: readonly string[], isNarrow: boolean][] = [
  [[], false],
  [[], true],
  [['p50_ms'], true],
  [['p50_ms', 'duplicates'], true],
];

/**
 * Formats samples in time as a table, with a caption that says what was played and explains the numbers.
 *
 * @param baseline the algorithm or protocol that the others are compared with; absent: the table has no speed-ups
 * @param width the width of the terminal in characters; a wider table is broken into more lines and fewer columns
 */
export function timedTable(
  samples: readonly Sample[],
  baseline?: string,
  width = Number.POSITIVE_INFINITY,
): string {
  const { tableWithout } = timedSummary(samples, baseline);
  const layouts = LAYOUTS.map(([leftOut, isNarrow]) => {
    const { head, rows, isNumber, caption } = tableWithout(leftOut);
    const table = plainTable(
      head.map((text) => (isNarrow ? text.replace(/(?<=^\w+) (?=[a-z])|(?=\/item)/, '\n') : text)),
      isNarrow
        ? rows.map((cells) => cells.map((cell, at) => (isNumber[at] ? narrow(cell) : cell)))
        : rows,
      isNumber.map((number) => (number ? 'right' : 'left')),
    );
    return { table, caption };
  });
  const { table, caption } = layouts.find((one) => fits(one.table, width)) ?? layouts.at(-1)!;
  return `${table}\n\n${caption.map((line) => wrap(line, width)).join('\n')}`;
}

/** Turns "412 ±7 ms" into the lines "412 ms" and "±7 ms". */
function narrow(cell: string): string {
  return cell.replace(/ (?=\()/, '\n').replace(/^(\S+) (±\S+)(.*)/, '$1$3\n$2$3');
}
