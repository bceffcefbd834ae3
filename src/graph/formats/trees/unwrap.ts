/** Finds the table in a JSON or YAML file, which may wrap it in a key and put metadata beside it. */

import { inputError } from '../../../base/errors/index.ts';
import {
  findLatencyNames,
  namesLatency,
  roundTripMentions,
  unitInName,
  unitsInText,
} from '../latency-names.ts';
import { isUnitName } from '../qualifiers.ts';
import { quotedList } from '../tables/cells.ts';
import { copyTree, isBranch, isNull, keysOf, type Tree, type TreeFile, use } from './tree.ts';

/** The part of a file that holds a table. */
export interface Unwrapped {
  readonly table: Tree;
  /** The fields around the table. */
  readonly metadata: readonly Tree[];
  /** The entries of the table's own object that look like metadata, such as `unit`. */
  readonly skipped: readonly Tree[];
  /** What the file says about the table, such as its unit. */
  readonly title: string;
}

const DATA = /^(data|results?|items|rows|records|response)$/i;
const METADATA = /^_?(meta|metadata|info|defaults)$/i;
const DESCRIPTION = /^(title|description|_?comment|notes?|metric|measurement|type)$/i;
/** Matches the fields in which networkx and graphology keep the attributes of a whole graph. */
const GRAPH_ATTRIBUTES = /^(graph|attributes)$/;

/**
 * Returns the table of a file.
 *
 * @param wrapper matches the keys under which such a table is expected
 * @param form says how to write the table, since none of several may have a form that can be read
 * @throws GossipError `input` if several fields could be the table
 */
export function unwrapTable(
  { file, root, comments = '' }: TreeFile,
  wrapper: RegExp,
  form = '',
): Unwrapped {
  let table = root;
  let metadata: Tree[] = [];
  const titles = [comments];
  let found = findTables(root, wrapper, true);
  while (found.length > 0) {
    if (found.length > 1) {
      throw inputError(
        `the table could be under any of the keys ${quotedList(found.map(({ key }) => key))}: keep only one of them in the file${form && `, and ${form}`}`,
        { place: { file, line: found[0].line } },
      );
    }
    metadata = metadata.concat(table.children.filter((field) => field !== found[0]));
    [table] = found;
    titles.push(describeKey(table.key));
    found = findTables(table, wrapper, DATA.test(table.key));
  }
  const hasRecords = table.kind === 'object' && table.children.some(isBranch);
  const skipped = hasRecords ? table.children.filter(isMetadata) : [];
  if (skipped.length > 0) {
    metadata = metadata.concat(skipped);
    table = copyTree(table, { children: table.children.filter((field) => !isMetadata(field)) });
  }
  const title = titles.concat(metadata.flatMap(describe)).join('\n');
  return { table: applyAxes(table, metadata), metadata, skipped, title };
}

/** Returns what the comments and the top-level fields of a file say about its numbers. */
export function describeFile({ root, comments = '' }: TreeFile): string {
  return [comments, ...root.children.flatMap(describe)].join('\n');
}

/** Returns the units that the fields of a graph state. Its other texts are about the graph, not about its latencies. */
export function describeUnits({ children }: Tree): string[] {
  return children.flatMap((field) => {
    if (METADATA.test(field.key) || GRAPH_ATTRIBUTES.test(field.key)) return describeUnits(field);
    return isUnitName(field.key) ? describe(field) : [];
  });
}

/** Returns the title for the numbers under a key. A unit in a name such as "rtt_us" would not be found in prose. */
export function describeKey(key: string): string {
  const unit = findLatencyNames([key]).length > 0 && unitInName(key);
  return unit ? `${key}\nunit: ${unit}` : key;
}

/** Names the rows and the cells of a list of lists after the "index" and the "columns" that pandas writes beside it. */
function applyAxes(table: Tree, metadata: readonly Tree[]): Tree {
  const [index, columns] = ['index', 'columns'].map((axis) => {
    const names = metadata.find(({ key }) => key === axis)?.children.map(({ text }) => text);
    // By default, pandas numbers both axes.
    return names?.some((name, at) => name !== `${at}`) && !names.includes('') ? names : [];
  });
  if (index.length + columns.length === 0) return table;
  const children = table.children.map((row) => nameItems(row, columns));
  return nameItems(copyTree(table, { children }), index);
}

/** Turns a list into an object, if there is a name for each of its items. */
export function nameItems(list: Tree, names: readonly string[]): Tree {
  if (list.kind !== 'list' || list.children.length !== names.length) return list;
  const children = list.children.map((item, at) => copyTree(item, { key: names[at] }));
  return copyTree(list, { kind: 'object', children });
}

/** Checks whether a field among the records of an object is not itself a record. */
function isMetadata(field: Tree): boolean {
  if (isBranch(field)) return /^(_meta|_?metadata)$/i.test(field.key);
  return isUnitName(field.key) || DESCRIPTION.test(field.key);
}

/** Leaves out other fields, because a URL or "rtt": false would read as a mention of round trips. */
function describe(field: Tree): string[] {
  const { key, text, children } = field;
  if (METADATA.test(key)) return children.flatMap(describe);
  if (isUnitName(key) && children.length > 0) {
    // As in {"units": {"latency": "us", "size": "kB"}}.
    const units = children.filter((unit) => namesLatency(unit.key) && unitInName(unit.text));
    return units.map((unit) => `unit: ${use(unit)}`);
  }
  const isFlag = text === 'true' && !DESCRIPTION.test(key);
  const line = isUnitName(key) ? `unit: ${text}` : isFlag ? key : DESCRIPTION.test(key) ? text : '';
  if (unitsInText(line).length + roundTripMentions(line).length > 0) use(field);
  return line === '' ? [] : [line];
}

/**
 * Returns the fields that may hold the table, or none if the value is the table itself.
 *
 * @param takesAnyKey false below a key that already names the table, where an unknown key is the name of a row
 */
function findTables(tree: Tree, wrapper: RegExp, takesAnyKey: boolean): Tree[] {
  if (tree.kind !== 'object' || refersToItself(tree)) return [];
  const branches = tree.children.filter(
    ({ key, children }) => children.length > 0 && !METADATA.test(key),
  );
  const pickNamed = (fields: readonly Tree[]) =>
    [wrapper, DATA]
      .map((names) => fields.filter(({ key }) => names.test(key)))
      .find(({ length }) => length > 0);
  const tables = branches.filter(hasRows);
  const named = pickNamed(tables);
  if (named !== undefined) return named;
  if (branches.length > 0 && branches.every(refersToItself)) return branches;
  if (!takesAnyKey || areAlike(branches)) return [];
  return tables.length > 0 ? tables : (pickNamed(branches) ?? []);
}

function hasRows({ children }: Tree): boolean {
  return children.some(isBranch) && children.every((row) => isBranch(row) || isNull(row));
}

/** Checks for the records or the columns of one table: lists of scalars, or objects that mostly share a key. */
function areAlike(branches: readonly Tree[]): boolean {
  const [first, ...others] = branches;
  if (others.length === 0 || others.some(({ kind }) => kind !== first.kind)) return false;
  if (first.kind === 'list') return !branches.some(hasRows);
  const keys = new Set(keysOf(first));
  const sharing = others.filter(({ children }) => children.some(({ key }) => keys.has(key)));
  return 2 * sharing.length > others.length;
}

/** Checks whether the entries of an object name each other, as those of a matrix or an adjacency list do. */
export function refersToItself({ kind, children }: Tree): boolean {
  if (kind !== 'object') return false;
  const entries = children.filter((entry) => entry.text === '' && !METADATA.test(entry.key));
  // A table and a summary such as {"nodes": 3} beside it differ in form.
  const forms = entries
    .filter((entry) => !entry.children.every(isNull))
    .map((entry) => `${entry.kind} ${entry.children.some(isBranch)}`);
  if (new Set(forms).size > 1) return false;
  const keys = new Set(entries.map(({ key }) => key));
  return entries.some((entry) => {
    const isOther = (name: string) => name !== entry.key && keys.has(name);
    if (entry.kind === 'object') return entry.children.some(({ key }) => isOther(key));
    return entry.children.some((item) =>
      [item, ...item.children].some(({ text }) => isOther(text)),
    );
  });
}
