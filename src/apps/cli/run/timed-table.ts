import { type Sample, timedSummary } from '../../../analysis/compare/index.ts';
import { fits, MEMBERSHIP_WIDTH, plainTable, wrap } from '../terminal/table.ts';

/** From the widest to the narrowest: with all intervals, with few, with cells on two lines, and without some outcomes. */
const LAYOUTS = [
  { isBrief: false, isNarrow: false, leftOut: [] },
  { isBrief: true, isNarrow: false, leftOut: [] },
  { isBrief: true, isNarrow: true, leftOut: [] },
  { isBrief: true, isNarrow: true, leftOut: ['p50_ms'] },
  { isBrief: true, isNarrow: true, leftOut: ['p50_ms', 'duplicates'] },
];

/** What tables of membership protocols then leave out, one after the other. */
const DETAILS = [
  ...['cross_region_bytes_per_s', 'bytes_per_item', 'max_ms', 'first_suspect_ms', 'one_sided'],
  ...['view_size', 'first_dead_ms', 'false_suspicions'],
];
const MEMBERSHIP_LAYOUTS = [
  ...LAYOUTS,
  ...DETAILS.map((_, at) => ({
    ...{ isBrief: true, isNarrow: true },
    leftOut: [...LAYOUTS.at(-1)!.leftOut, ...DETAILS.slice(0, at + 1)],
  })),
];

const QUESTIONS =
  'To ask more: --crash 1@10s (how soon is a crash noticed?), --loss 0.2 or --slow 4:2s (do healthy nodes flap?), --partition 0.5@10s-40s (how soon do views agree again?), --items 20 (how fast do updates spread?).';

/** The width of a table that does not go to a terminal, if fewer intervals are enough for it. */
const USUAL_WIDTH = 100;

/**
 * Formats samples in time as a table, with a caption that says what was played.
 *
 * @param baseline the algorithm or protocol that the others are compared with; absent: the table has no speed-ups
 * @param width the width of the terminal in characters; a wider table loses intervals, and then columns
 * @param explains whether the caption also defines the columns
 */
export function timedTable(
  samples: readonly Sample[],
  baseline?: string,
  width?: number,
  explains = false,
): string {
  const { answer, tableWithout } = timedSummary(samples, baseline);
  const hasViews = samples.some(({ timedKind }) => timedKind?.views);
  const tried = hasViews
    ? MEMBERSHIP_LAYOUTS
    : LAYOUTS.slice(0, width === undefined ? 2 : undefined);
  const layouts = tried.map(({ isBrief, isNarrow, leftOut }) => {
    const { head, rows, isNumber, caption } = tableWithout(leftOut, isBrief, explains);
    const table = plainTable(
      head.map((text) => (isNarrow ? text.replace(/(?<=^\w+) (?=[a-z])|(?=\/item)/, '\n') : text)),
      isNarrow
        ? rows.map((cells) => cells.map((cell, at) => (isNumber[at] ? narrow(cell) : cell)))
        : rows,
      isNumber.map((number) => (number ? 'right' : 'left')),
    );
    return { table, caption };
  });
  const { table, caption } =
    layouts.find((one) => fits(one.table, width ?? (hasViews ? MEMBERSHIP_WIDTH : USUAL_WIDTH))) ??
    layouts.at(-1)!;
  const lines = (texts: readonly string[]) =>
    texts.map((line) => wrap(line, width ?? Number.POSITIVE_INFINITY)).join('\n');
  return [lines(answer), table, lines([...caption, ...(samples.every(isIdle) ? [QUESTIONS] : [])])]
    .filter(Boolean)
    .join('\n\n');
}

/** Checks whether nodes with full views have nothing to notice and nothing to spread. */
function isIdle({ timedKind, conditions }: Sample): boolean {
  const { views, isWithoutItems } = timedKind!;
  return views === 'full' && !!isWithoutItems && /^(none)?$/.test(conditions.fields.faults ?? '');
}

/** Turns "412 ±7 ms" into the lines "412 ms" and "±7 ms". */
function narrow(cell: string): string {
  return cell.replace(/ (?=\()/, '\n').replace(/^(\S+) (±\S+)(.*)/, '$1$3\n$2$3');
}
