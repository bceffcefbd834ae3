/** Names rows in sentences, by the settings that tell them apart from the other rows of their table. */
import { listText } from '../../../answer/format.ts';
import { countWords } from '../../../answer/headline.ts';
import type { DescribedSample } from '../samples.ts';
import { type Levels, levelText, nameText, type Variable, withText } from '../variables.ts';
import { distinguishRows } from './distinguish.ts';

/** A row as sentences refer to it. */
export interface NamedRow {
  /** The subject of a sentence, such as "flood". Empty if nothing varies. */
  readonly name: string;
  /** The phrase that follows the row's value, such as "with flood". Empty if nothing varies. */
  readonly phrase: string;
  /** Where the row lies in a sweep. */
  readonly position?: { readonly levels: Levels; readonly variables: readonly Variable[] };
}

/** A name, or a list of names, with more words than this is counted instead. */
const MAX_NAME_WORDS = 12;

/** Checks whether names are short enough for a sentence. */
export const isShort = (names: readonly string[]): boolean => countWords(names) <= MAX_NAME_WORDS;

/** Names the row that has these levels. */
export function nameRow(levels: Levels, variables: readonly Variable[]): NamedRow {
  const position = { levels, variables };
  return { name: nameText(levels, variables), phrase: withText(levels, variables), position };
}

/** Returns a phrase that fits all of these rows and no other of their table. Null if there is no short one. */
export function identifyRows(some: readonly NamedRow[], table: readonly NamedRow[]): string | null {
  const phrases = some.map(({ phrase }) => phrase);
  const others = table.filter(({ phrase }) => !phrases.includes(phrase));
  const shared = some.length > 1 && others.length > 0 && describeShared(some, others);
  const listed = some.length <= 2 && listText(phrases);
  return [shared, listed].find((text): text is string => text !== false && isShort([text])) ?? null;
}

/** Like `identifyRows`, but counts the rows that it cannot name. */
export function nameRows(some: readonly NamedRow[], table: readonly NamedRow[]): string {
  const all = table.length === 2 ? 'both' : `all ${table.length}`;
  const count = some.length === table.length ? all : `${some.length} of ${table.length}`;
  return identifyRows(some, table) ?? (table.length === 1 ? '' : `in ${count} cases`);
}

/** Like `nameRows`, for the rows of an answer. */
export function nameAmong<Row extends DescribedSample>(
  some: readonly Row[],
  rows: readonly Row[],
): string {
  const { placed, variables } = distinguishRows(rows.map((row) => ({ ...row, runs: [] })));
  const table = placed.map(({ levels }) => nameRow(levels, variables));
  return nameRows(
    table.filter((_, index) => some.includes(rows[index])),
    table,
  );
}

/**
 * Returns the row with the highest score above 0, and the words that lead up to a statement about it, such as "with
 * flood, at worst, ". Returns null if there is no such row.
 */
export function findWorst<Row extends DescribedSample>(
  rows: readonly Row[],
  score: (row: Row) => number,
): { readonly worst: Row; readonly where: string } | null {
  const affected = rows.filter((row) => score(row) > 0).sort((a, b) => score(b) - score(a));
  const [worst] = affected;
  if (worst === undefined) return null;
  const equals = affected.filter((row) => score(row) === score(worst));
  const where = `${nameAmong(equals, rows)}${equals.length < affected.length ? ', at worst' : ''}, `;
  return { worst, where: rows.length === 1 ? '' : where };
}

/** Describes the levels that only these rows share, or else the numeric level up to which all rows are among them. */
function describeShared(some: readonly NamedRow[], others: readonly NamedRow[]): string | false {
  const { levels, variables = [] } = some[0].position ?? {};
  const levelOf = ({ position }: NamedRow, { name }: Variable) => position?.levels[name];
  const agrees = (row: NamedRow, variable: Variable) =>
    levelOf(row, variable) === levelOf(some[0], variable);
  const isEnough = (subset: readonly Variable[]) =>
    others.every((row) => subset.some((variable) => !agrees(row, variable)));
  const free = variables.filter(({ name, isDerived }) => name in levels! && !isDerived);
  let shared = free.filter((variable) => some.every((row) => agrees(row, variable)));
  for (const variable of shared.toReversed()) {
    const rest = shared.filter((other) => other !== variable);
    if (isEnough(rest)) shared = rest;
  }
  if (isEnough(shared)) return withText(levels!, shared);
  for (const variable of free.filter(({ isNumeric }) => isNumeric)) {
    const limit = Math.min(...others.map((row) => Number(levelOf(row, variable))));
    const below = some
      .map((row) => Number(levelOf(row, variable)))
      .filter((level) => level < limit);
    if (2 * below.length > some.length) return `up to ${levelText(variable, Math.max(...below))}`;
  }
  return false;
}
