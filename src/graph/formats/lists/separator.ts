import { inputError } from '../../../base/errors/index.ts';
import { cellsOf, dataIndex, type Separator, trimBlanks } from './cells.ts';

const names = new Map<Separator, string>([
  ['\t', 'a tab'],
  [';', 'a semicolon'],
  [',', 'a comma'],
  [' ', 'a blank'],
]);

/** Returns the name of a separator, such as "a tab" or "a comma". */
export function nameOf(separator: Separator): string {
  return names.get(separator)!;
}

/** The separator, and a notice if other programs may read the file differently. */
export interface FoundSeparator {
  readonly separator: Separator;
  readonly notice: string | null;
}

/**
 * Finds the separator of an edge list from its first lines. It prefers a separator that splits all lines into the same
 * number of cells, at least two. If there is none, it takes one that occurs in the first line; other lines are then
 * refused because of their number of cells.
 *
 * @throws GossipError if both commas and semicolons are possible
 */
export function findSeparator(file: string, lines: readonly string[]): FoundSeparator {
  const [first] = lines;
  const at = dataIndex(first);
  if (at > 1) {
    // networkx also writes the separator before the data of an edge.
    const [comma, before] = first.slice(at - 2, at);
    // In "a; b {}", the semicolon is part of a label.
    const isBetween = /[,;]/.test(comma) && first.slice(0, at).split(comma).length > 2;
    const separator = before === ' ' && isBetween ? comma : before;
    return { separator: separator as Separator, notice: null };
  }
  const plain = lines.map(withoutDecimalComma);
  const present = [...names.keys()].filter((separator) => cellsOf(first, separator).length > 1);
  const even = present.filter((separator) => {
    const width = cellsOf(plain[0], separator).length;
    return width > 1 && plain.every((line) => cellsOf(line, separator).length === width);
  });
  const whole = even.filter((separator) => !plain.some((line) => cutsBrackets(line, separator)));
  const [found, ...others] = whole.length > 0 ? whole : even.length > 0 ? even : present;
  if (found === undefined) return { separator: ' ', notice: null };
  if (even.length === 0 || others.length === 0) return { separator: found, notice: null };
  if (found === ';' && others[0] === ',') {
    throw inputError(
      'both semicolons and commas may separate the ends of an edge: add a first line with the column names, such as "source;target"',
      { place: file },
    );
  }
  if (found === ',' && /\.csv(\.gz)?$/i.test(file)) return { separator: found, notice: null };
  if (found === '\t' && /\.tsv(\.gz)?$/i.test(file)) return { separator: found, notice: null };
  const cells = cellsOf(first, found);
  refuseTwoSeparators(file, cells, found);
  const isPlain = cells.every((cell) => !/[\s,;]/.test(cell));
  const [a, b] = cells.map((cell) => JSON.stringify(cell));
  return {
    separator: found,
    notice: isPlain
      ? null
      : `${file}: ${nameOf(found)} separates the ends of an edge, so the first edge joins ${a} and ${b}.`,
  };
}

/** Refuses a file in which some cells are integers and others are integers separated by blanks, as in "1, 2 0.5". */
export function refuseTwoSeparators(
  file: string,
  cells: readonly string[],
  separator: Separator,
): void {
  if (
    !cells.some((cell) => /^\d+(\s+[\d.]+)+$/.test(cell)) ||
    !cells.some((cell) => /^\d+$/.test(cell))
  ) {
    return;
  }
  throw inputError(
    `both blanks and ${nameOf(separator).replace(/^a /, '')}s separate labels: use the same separator everywhere`,
    { place: file },
  );
}

/**
 * Refuses a line with a tab in a file separated by blanks, because a label may then be split. Lines of numbers are
 * accepted.
 */
export function refuseTab(file: string, line: number, text: string): void {
  if (!trimBlanks(text).includes('\t') || /^[\d\s.+-]*$/.test(text)) return;
  throw inputError('this line has a tab, but the first lines use blanks as separator', {
    place: { file, line },
  });
}

/** Checks whether a separator splits a label in brackets, such as a Python tuple. */
export function cutsBrackets(line: string, separator: Separator): boolean {
  const cells = cellsOf(line, separator);
  const open = cells.findIndex((cell) => /^[([][^)\]]*$/.test(cell));
  return open >= 0 && cells.slice(open + 1).some((cell) => /^[^([]*[)\]]/.test(cell));
}

/**
 * Replaces commas by points if the last cells of a line are numbers such as 0,5, because these commas are not
 * separators.
 */
function withoutDecimalComma(line: string): string {
  const comma = line.indexOf(',');
  if (comma < 0 || !/^\d+([;\t]-?\d*(,\d+)?)*$/.test(line.slice(comma + 1))) return line;
  const before = line.slice(0, comma).split(/[;\s]+/);
  return before.length > 2 && /^-?\d+$/.test(before.at(-1)!) ? line.replaceAll(',', '.') : line;
}
