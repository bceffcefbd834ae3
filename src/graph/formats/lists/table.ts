import type { Collector } from '../collector.ts';
import { SEPARATORS } from '../reading.ts';
import { isInteger, isNumber, namedEnds } from './names.ts';
import { EDGE_DATA } from './rows.ts';
import type { Sample, SampleRow } from './sample.ts';

/** The first rows of a file whose rows should have the same length. */
export interface Table {
  readonly separator: string;
  readonly hasQuotes: boolean;
  /** The rows above the table: a title, or the numbers of nodes and edges. */
  readonly above: readonly SampleRow[];
  /** The header, if there is one, and the other rows. There is at least one. */
  readonly rows: readonly SampleRow[];
  /** A warning for a header-less table if another separator fits too. */
  readonly doubt?: string;
}

const MOST_ABOVE = 10;

/** Returns the name of a separator, as --separator takes it. */
export function separatorName(separator: string): string {
  return Object.entries(SEPARATORS).find(([, one]) => one === separator)?.[0] ?? separator;
}

/**
 * Finds the separator and the first row of a table. It prefers a separator that gives all rows the same number of cells,
 * in the order of SEPARATORS. Otherwise it takes one that occurs in the first row, and a later row is then refused.
 *
 * @throws GossipError `input` if two separators are equally likely
 */
export function findTable(sample: Sample, { reading }: Pick<Collector, 'reading'>): Table {
  const { lines, firstLine } = sample;
  const data = lines[0].search(EDGE_DATA);
  // networkx writes labels as they are, so their quotes are their own.
  const hasQuotes = !lines.every((line) =>
    /[\s,;]./.test(
      line
        .slice(0, line.search(EDGE_DATA) + 1)
        .trim()
        .slice(0, -1),
    ),
  );
  const tableOf = (separator: string): Table => {
    const rows = sample.rows(separator, hasQuotes);
    if (rows.length === 0) rows.push({ cells: [], quoted: [], line: firstLine });
    const isFixed = reading.skipLines !== undefined || reading.header === false;
    const count = isFixed ? 0 : countAbove(rows, reading.header);
    return { separator, hasQuotes, above: rows.slice(0, count), rows: rows.slice(count) };
  };
  if (sample.separator !== undefined) return tableOf(sample.separator);
  if (data > 1) {
    // networkx writes the separator before the data, too. In "a; b {}", the semicolon is part of a label.
    const [mark, before] = lines[0].slice(data - 2, data);
    const isBetween = /[,;]/.test(mark) && lines[0].slice(0, data).split(mark).length > 2;
    return tableOf(before === ' ' && isBetween ? mark : before);
  }
  // KONECT mixes tabs and blanks.
  if (sample.konect !== undefined && !lines[0].includes(',')) return tableOf(' ');

  const present = Object.values(SEPARATORS)
    .filter((one) => one === ' ' || lines.slice(0, MOST_ABOVE).some((line) => line.includes(one)))
    .filter((one) => one !== ',' || !lines.some(hasDecimalComma))
    .filter((one) => one !== '|' || !lines.every((line) => /^\S*\|\S* +\S*\|/.test(line)))
    .map(tableOf)
    .filter(({ rows }) => rows[0].cells.length > 1);
  const even = present.filter(
    ({ rows }) =>
      rows.every(({ cells }) => cells.length === rows[1 % rows.length].cells.length) ||
      hasRowNames(rows),
  );
  const whole = even.filter(({ rows }) => !rows.some(({ cells }) => cutsBrackets(cells)));
  const plain = whole.filter(({ above, rows }) => above.length === 0 || namedEnds(rows) !== null);
  const [found = tableOf(' '), other = found.separator === '|' ? tableOf(' ') : undefined] =
    [plain, whole, even].find(({ length }) => length > 0) ?? present.slice(0, 1);
  if (other === undefined) return found;

  const { cells } = found.rows[0];
  const [name, otherName] = [found, other].map(({ separator }) => separatorName(separator));
  const isUsual = (name === 'tab' ? /\.[ct]sv(\.gz)?$/i : /\.csv(\.gz)?$/i).test(sample.file);
  const isMixed = cells.some(isInteger) && cells.some((cell) => /^\d+(\s+[\d.]+)+$/.test(cell));
  if (isMixed && !isUsual) {
    throw sample.error(
      firstLine,
      `both blanks and ${name}s separate labels: use the same separator everywhere`,
    );
  }
  if (name === 'semicolon' && otherName === 'comma' && namedEnds(found.rows) === null) {
    throw sample.error(
      firstLine,
      'semicolons or commas may separate the cells: use --separator semicolon or --separator comma',
    );
  }
  if (isUsual || !cells.some((cell) => /[\s,;]/.test(cell))) return found;
  const [a, b] = cells.map((cell) => JSON.stringify(cell.slice(0, 60)));
  return {
    ...found,
    doubt: `${name}s were taken to separate the cells, so line ${found.rows[0].line} begins with ${a} and ${b}. If ${otherName}s do, use --separator ${otherName}.`,
  };
}

/** Counts the rows above a table. They differ from it in length or have empty cells, and cannot be its edges. */
function countAbove(rows: readonly SampleRow[], hasHeader = false): number {
  const filled = ({ cells }: SampleRow) => cells.filter((cell) => cell !== '').length;
  const width = rows[rows.length >> 1].cells.length;
  const start = rows.slice(0, MOST_ABOVE + 1);
  const header = start.findIndex((_, index) => namedEnds(rows.slice(index)) !== null);
  if (header >= 0 && (header > 0 || rows[0].cells.length === width || hasRowNames(rows))) {
    const isAbove = (row: SampleRow) =>
      filled(row) < filled(rows[header]) || row.cells.length !== width;
    return start.slice(0, header).every(isAbove) ? header : 0;
  }
  const count = start.findIndex((row) => row.cells.length === width && filled(row) > 1);
  if (count <= 0 || hasRowNames(rows)) return 0;
  const below = rows.slice(count + 1);
  const areNumbers =
    below.length > 0 &&
    below.every(({ cells }) => cells.length === width && cells.slice(0, 2).every(isNumber));
  const areTitles =
    below.length >= count && start.slice(0, count).every((row) => filled(row) === 1);
  return hasHeader || areNumbers || areTitles ? count : 0;
}

/** Checks whether all rows except the header begin with their number, as R's write.table and pandas' to_string write. */
export function hasRowNames([header, ...rows]: readonly SampleRow[]): boolean {
  const start = rows[0]?.cells[0] === '0' ? 0 : 1;
  return (
    rows.length > 0 &&
    !header.cells.some(isInteger) &&
    rows.every(
      ({ cells, quoted }, index) =>
        cells.length === header.cells.length + 1 &&
        (cells[0] === String(start + index) ||
          (quoted[0] && header.quoted[0] && isInteger(cells[0]))),
    )
  );
}

/** Checks whether a label in brackets, such as a Python tuple, is split among cells. */
export function cutsBrackets(cells: readonly string[]): boolean {
  const open = cells.findIndex((cell) => /^[([][^)\]]*$/.test(cell));
  return open >= 0 && cells.slice(open + 1).some((cell) => /^[^([]*[)\]]/.test(cell));
}

/** Checks whether a line ends in numbers such as 0,5, after at least two other cells. */
function hasDecimalComma(line: string): boolean {
  const comma = line.indexOf(',');
  if (comma < 0 || !/^\d+([;\t]-?\d*(,\d+)?)*$/.test(line.slice(comma + 1))) return false;
  const before = line.slice(0, comma).split(/[;\s]+/);
  return before.length > 2 && /^-?\d+$/.test(before.at(-1)!);
}

/** Refuses a file whose labels are split by `cutsBrackets`. */
export function refuseBrackets(sample: Sample, separator: string): never {
  throw sample.error(
    sample.firstLine,
    `the separator (${separatorName(separator)}) stands within labels in brackets, such as the tuples of a networkx grid: separate the labels with tabs (delimiter="\\t"), or number the nodes (convert_node_labels_to_integers)`,
  );
}
