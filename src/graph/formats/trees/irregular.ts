/** Rewrites the irregular parts of a table into the form of the rest, so that the readers need to know only that form. */
import { quoted } from '../../../base/text/index.ts';
import type { ListedNode } from '../listed-graph.ts';
import { isNumber, quotedList } from '../tables/cells.ts';
import { fieldOf, ID, listIdFields } from './peers.ts';
import { flattenRecord, toCells } from './records.ts';
import { copyTree, createBranch, isBranch, isNull, keysOf, type Tree, use } from './tree.ts';
import { NODE_LIST } from './unused.ts';
import { nameItems, refersToItself, type Unwrapped } from './unwrap.ts';

/**
 * Returns the table, with the entries that were taken for metadata by their key, but that are linked to the others.
 *
 * @param areNodes whether the entries are those of a node table, where it suffices to have the same fields
 */
export function restoreEntries({ table, skipped }: Unwrapped, areNodes = false): Tree {
  const fieldsOf = (entry: Tree) => keysOf(entry).toSorted().join('\n');
  const isAlike = (entry: Tree) =>
    areNodes && table.children.some((node) => fieldsOf(node) === fieldsOf(entry));
  const keys = new Set(keysOf(table));
  const isMatrix = refersToItself(table);
  const namesIn = ({ kind, children }: Tree) =>
    children.map(({ key, text }) => (kind === 'list' ? text : isMatrix ? key : ''));
  const mentions = (entry: Tree, test: (name: string) => boolean) =>
    [entry, ...(isMatrix ? [] : entry.children)].some((peers) => namesIn(peers).some(test));
  const isLinked = (field: Tree) =>
    table.children.some((entry) => mentions(entry, (name) => name === field.key)) ||
    (isMatrix && mentions(field, (name) => keys.has(name)));
  const restored = skipped.filter(
    (field) =>
      field.kind === table.children.find(isBranch)?.kind && (isLinked(field) || isAlike(field)),
  );
  return restored.length > 0
    ? copyTree(table, { children: [...table.children, ...restored] })
    : table;
}

/** Turns a matrix whose rows are lists, as in {"p": [0, 1], "q": [1, 0]}, into an object of objects. */
export function nameMatrixCells(table: Tree): Tree {
  const { kind, children: rows } = table;
  const isRow = ({ kind, children }: Tree) =>
    kind === 'list' &&
    children.length === rows.length &&
    children.every(
      (cell) => isNull(cell) || /^(true|false)$/.test(cell.text) || isNumber(cell.text),
    );
  if (kind !== 'object' || rows.length < 2 || !rows.every(isRow)) return table;
  const keys = keysOf(table);
  const names = new Set(keys);
  // Lists of neighbors have this form only if each of them names every node.
  const listsAll = ({ children }: Tree) =>
    names.isSubsetOf(new Set(children.map(({ text }) => text)));
  const cellAt = (row: number, column: number) => rows[row].children[column].text;
  const isHollow = keys.every((_, row) => !(Number(cellAt(row, row)) > 0));
  const isSymmetric = keys.every((_, row) =>
    keys.every((_, at) => cellAt(row, at) === cellAt(at, row)),
  );
  const repeats = ({ children }: Tree) =>
    new Set(children.map(({ text }) => text)).size < keys.length;
  // Under numbers, the other reading is lists of neighbors. Under names, it is the columns of a table.
  const isMatrix = isHollow || (keys.every(isNumber) ? rows.some(repeats) : isSymmetric);
  if (!isMatrix || rows.every(listsAll)) return table;
  return copyTree(table, { children: rows.map((row) => nameItems(row, keys)) });
}

/** Warns of the entries of an object that are read as nodes, but share no field with the others, as "settings" does. */
export function warnOfStrayRecords({ kind, children }: Tree, warn: (text: string) => void): void {
  if (kind !== 'object') return;
  const counts = new Map<string, number>();
  for (const entry of children)
    for (const { key } of entry.children) counts.set(key, (counts.get(key) ?? 0) + 1);
  const isStray = (entry: Tree) =>
    entry.children.length > 0 && entry.children.every(({ key }) => counts.get(key) === 1);
  const strays = children.filter(isStray);
  if (strays.length === 0 || 2 * strays.length >= children.filter(isBranch).length) return;
  warn(
    `read ${quotedList(strays.map(({ key }) => key))} (line ${strays[0].line}) among the nodes, although no other node has the same fields. Remove what is not a node.`,
  );
}

/** Warns of the entries that were taken for metadata, but that have some of the fields of the nodes. */
export function warnOfSkippedRecords(
  { table, skipped }: Unwrapped,
  warn: (text: string) => void,
): void {
  const fields = new Set(table.children.flatMap(keysOf));
  for (const entry of skipped) {
    if (table.children.includes(entry) || !keysOf(entry).some((key) => fields.has(key))) continue;
    warn(
      `left out ${quoted(entry.key)} (line ${entry.line}). If it is a node, give it the same fields as another node, or rename it.`,
    );
  }
}

/** Returns every name that the entries of a table have, as their key or in a field. */
function listNames({ kind, children }: Tree): Set<string> {
  const names = children.flatMap((entry) => [
    kind === 'object' ? entry.key : '',
    ...entry.children.filter(({ key }) => ID.test(key)).map(({ text }) => text),
  ]);
  return new Set(names.filter(Boolean));
}

/** Appends the other lists of nodes with peers that stand beside a table, such as "bootnodes" beside "nodes". */
export function joinNodeLists(
  table: Tree,
  beside: readonly Tree[],
  isPeerField: (key: string) => boolean,
  warn: (text: string) => void,
): Tree {
  const fields = new Set(table.children.flatMap(keysOf).filter(isPeerField));
  const lists = beside.filter(
    ({ kind, key, children }) =>
      kind === table.kind &&
      NODE_LIST.test(key) &&
      children.every((entry) => entry.kind === 'object') &&
      children.some((entry) => keysOf(entry).some((field) => fields.has(field))),
  );
  const added = lists.filter((list) => !listNames(list).isSubsetOf(listNames(table)));
  for (const { key, line } of added)
    warn(
      `${quoted(key)} (line ${line}) has the same form as ${quoted(table.key)}, so its nodes are part of the graph. If they should not be, remove that list.`,
    );
  return copyTree(table, { children: [table, ...added].flatMap(({ children }) => children) });
}

/** Puts a single peer into a list, as in `peers: d`, where other entries have several. */
export function listSinglePeers(table: Tree, isPeerField: (key: string) => boolean): Tree {
  const listed = new Set<string>();
  for (const { children } of table.children)
    for (const { kind, key } of children) if (kind === 'list' && isPeerField(key)) listed.add(key);
  const isSingle = (field: Tree) =>
    listed.has(field.key) && field.kind !== 'list' && !isNull(field);
  if (!table.children.some(({ children }) => children.some(isSingle))) return table;
  const names = listNames(table);
  const namesEntry = ({ text, children }: Tree) =>
    names.has(text) || children.some((field) => ID.test(field.key) && names.has(field.text));
  const toList = (field: Tree) =>
    isSingle(field) && namesEntry(field)
      ? createBranch('list', field.key, field.line, [field])
      : field;
  const children = table.children.map((entry) =>
    entry.children.some(isSingle)
      ? copyTree(entry, { children: entry.children.map(toList) })
      : entry,
  );
  return copyTree(table, { children });
}

/**
 * Completes the nodes that a list of edges names from a list of nodes beside it. The nodes keep their order, and those
 * without an edge follow.
 */
export function addListedNodes(
  nodes: readonly ListedNode[],
  beside: readonly Tree[],
): readonly ListedNode[] {
  const lists = beside.filter(({ key }) => NODE_LIST.test(key));
  if (lists.length === 0) return nodes;
  const all = new Map(nodes.map((node) => [node.id, node]));
  for (const list of lists) {
    const items = list.children.filter((item) => list.kind === 'object' || !isNull(item));
    const byField = (field: string) => (item: Tree) => (fieldOf(item, field) ?? item).text;
    const namings = list.kind === 'object' ? [({ key }: Tree) => key] : [];
    const countKnown = (nameOf: (item: Tree) => string) =>
      items.filter((item) => all.has(nameOf(item))).length;
    const [nameOf] = [...namings, ...['', ...listIdFields(items)].map(byField)].sort(
      (a, b) => countKnown(b) - countKnown(a),
    );
    if (2 * countKnown(nameOf) <= nodes.length) continue;
    for (const item of items.filter(nameOf)) {
      const id = nameOf(item);
      for (const field of item.children) if (field.text === id) use(field);
      use(item);
      const values = toCells(flattenRecord(item), ({ text }) => text);
      all.set(id, { id, values, place: nodes[0].place });
    }
  }
  return [...all.values()];
}
