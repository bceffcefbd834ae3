/** Converts a list of lists to the cells of a table. */
import { inputError } from '../../../base/errors/index.ts';
import { type Columns, isNumber, quotedList } from '../tables/cells.ts';
import { fieldOf, listIdFields } from './peers.ts';
import { copyTree, isBranch, type Tree, use } from './tree.ts';
import { NODE_LIST } from './unused.ts';
import type { Unwrapped } from './unwrap.ts';

/**
 * Converts a list of rows. A list of names beside it is its header, as in {"names": […], "ms": [[…], …]}.
 *
 * @param mayBeMatrix whether the rows may be those of a matrix, whose names may also be in records of the sites
 * @throws GossipError `input` if the rows differ in length, or several lists could be the header
 */
export function convertLists(
  file: string,
  { table, metadata }: Unwrapped,
  mayBeMatrix: boolean,
): Pick<Columns, 'columns' | 'lines'> {
  const [{ children: first }] = table.children;
  const areNames = ({ children }: Tree) =>
    children.length === first.length &&
    children.every(({ text }) => text !== '' && !isNumber(text));
  const countDistinct = (lists: readonly Tree[]) =>
    new Set(lists.map(({ children }) => children.map(({ text }) => text).join())).size;
  const headers = metadata.filter((field) => field.kind === 'list' && areNames(field));
  if (countDistinct(headers) > 1) {
    throw inputError(
      `the names could be in any of the lists ${quotedList(headers.map(({ key }) => key))}: call the names of the columns "columns", and those of the rows "index"`,
      { place: { file, line: headers[0].line } },
    );
  }
  const isBareMatrix =
    mayBeMatrix &&
    table.children.length === first.length &&
    first.some(({ text }) => isNumber(text));
  const sites = isBareMatrix ? metadata.flatMap((field) => listSiteNames(field, areNames)) : [];
  const [header] = headers.length === 0 && countDistinct(sites) === 1 ? sites : headers;
  const rows = header === undefined ? table.children : [header, ...table.children];
  const uneven = rows.find(({ children }) => children.length !== first.length);
  if (uneven !== undefined) {
    throw inputError(
      `this list has the length ${uneven.children.length}, but the first has ${first.length}: each list must be a row of the table, with null for each missing value`,
      { place: { file, line: uneven.line } },
    );
  }
  return {
    columns: first.map((_, column) => rows.map(({ children }) => readCell(children[column]))),
    lines: rows.map(({ line }) => line),
  };
}

/** A list or an object in the place of a cell stays unused. */
function readCell(cell: Tree): string {
  return isBranch(cell) ? '' : use(cell);
}

/** Returns the names of the sites in a list of records or in an object, if each has a name of its own. */
function listSiteNames(sites: Tree, areNames: (list: Tree) => boolean): Tree[] {
  const { kind, key, children } = sites;
  if (
    !children.every((site) => site.kind === 'object') &&
    !(kind === 'object' && NODE_LIST.test(key))
  )
    return [];
  const byKey = children.map((site) => copyTree(site, { kind: 'scalar', text: site.key }));
  const byField = (field: string) => children.map((site) => fieldOf(site, field) ?? site);
  return [...(kind === 'object' ? [byKey] : []), ...listIdFields(children).map(byField)]
    .filter((names) => new Set(names.map(({ text }) => text)).size === names.length)
    .map((names) => copyTree(sites, { children: names }))
    .filter(areNames)
    .slice(0, 1);
}
