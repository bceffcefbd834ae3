/**
 * Accounts for the whole of a JSON or YAML file. The readers mark each value that they use. Of the rest, this module
 * names whatever could be a node, an edge, a latency or a unit, by its key or by its content.
 */
import { type Message, msg, setting } from '../../../base/errors/index.ts';
import { isObject } from '../../../base/schema/record.ts';
import { excerpt, formatCount } from '../../../base/text/index.ts';
import {
  findUnit,
  isOtherMeasure,
  isPlainLatencyName,
  namesLatency,
  roundTripMentions,
  unitInName,
} from '../latency-names.ts';
import { findNamedEndpoints } from '../lists/names.ts';
import { isQualifierName, isUnitName } from '../qualifiers.ts';
import { isNumber } from '../tables/cells.ts';
import { createBranch, createScalar, isBranch, isNull, isUsed, keysOf, type Tree } from './tree.ts';
import { refersToItself } from './unwrap.ts';

/** What a part of a file could be. */
type Content = 'cell' | 'nodes' | 'edges' | 'pairs' | 'latencies' | 'unit';

/** What was read from a file. */
export interface Read {
  /** The names of the nodes or sites. */
  readonly names: ReadonlySet<string>;
  /** The fields of the records that were read. */
  readonly fields: readonly string[];
  /** The fields whose every value matters, such as a node's peers or a pair's latency. */
  readonly keyFields?: readonly string[];
  /** For each content that matters in this kind of file: what a user can do to have it read. */
  readonly fixes: Partial<Record<Content, (key: string) => Message>>;
}

/** Collects the warnings about the unused parts of one file. */
export interface Account {
  /**
   * Inspects a value, or its unused parts if it has used ones.
   *
   * @param path the value's place, such as nodes[2].tags
   * @param owner the node in whose record the value is
   */
  inspect(tree: Tree, path?: string, owner?: string): void;
  /** Returns one warning for each field, however many records have it. */
  warnings(): Message[];
}

/** Matches the names of lists of nodes, and of edges. */
export const NODE_LIST =
  /(nodes|vertices|vertexes|hosts|servers|sites|regions|locations|validators|seeds|relays|routers|clients|members|peers)$/i;
const EDGE_LIST =
  /(edges|links|connections|channels|peers|peer[ _-]?ids|neighbou?rs|adjacency|adjacent|producers|targets|^arcs)([ _-]?(list|\d+))?$/i;
const EDGE_END = /(peer|neighbou?r|link|target|connects?[ _-]?to|connected[ _-]?to)([ _-]?\d+)?$/i;
/** Matches what a file writes instead of an empty list. */
const NOTHING = /^(false|none|no|0|-|n\/a)$/i;
/** How far an unused value is inspected: the levels below it, and the items of each. */
const MAX_DEPTH = 6;
const MAX_ITEMS = 100;
const MAX_WARNINGS = 8;
/** How many values of one field are inspected. A large graph may have the same details on each of its edges. */
const MAX_INSPECTED = 1000;

const NOUNS: Readonly<Record<Content, string>> = {
  cell: 'belong to its row',
  nodes: 'list nodes',
  edges: 'list edges',
  pairs: 'hold the latencies of pairs',
  latencies: 'hold latencies',
  unit: 'say what the latencies are',
};

/** Checks whether a field of a node could name its peers, by its name. */
export function mayNamePeers(key: string): boolean {
  return EDGE_LIST.test(key) || EDGE_END.test(key);
}

/** Returns what a user can do about the unused parts of a graph file. `moveEdges` is the fix for edges. */
export function listGraphFixes(moveEdges: (key: string) => Message): Read['fixes'] {
  return {
    latencies: () => 'give each edge one number, in a field "latency"',
    edges: moveEdges,
    nodes: () => 'list them with the other nodes, in a field "nodes"',
    unit: () => msg`use ${setting('latencyUnit')} or ${setting('roundTrip')}`,
  };
}

/**
 * Converts plain values to a tree, as far as an account needs them: the start of each list or object, and all of a list of
 * nodes.
 *
 * @param used the lists that were read as plain values, which become empty and count as used
 */
export function sampleValue(
  key: string,
  value: unknown,
  used?: ReadonlySet<unknown>,
  depth = 0,
): Tree {
  if (!isObject(value)) return createScalar(key, 0, String(value ?? ''));
  const kind = Array.isArray(value) ? 'list' : 'object';
  if (used?.has(value)) return { ...createBranch(kind, key, 0, []), isUsed: true };
  const isWhole = used !== undefined && (depth === 0 || (depth < 3 && NODE_LIST.test(key)));
  const keys =
    depth > MAX_DEPTH ? [] : Object.keys(value).slice(0, isWhole ? undefined : MAX_ITEMS);
  return createBranch(
    kind,
    key,
    0,
    keys.map((name) => sampleValue(name, value[name], used, depth + 1)),
  );
}

/** Creates the account of a file. */
export function createAccount(read: Read): Account {
  const found = new Map<string, { place: string; key: string; content: Content }>();
  const counts = new Map<string, number>();
  const tests = createTests(read);
  const contents = Object.keys(read.fixes) as Content[];

  function inspect(tree: Tree, path = '', owner?: string): void {
    if (hasUse(tree)) {
      inspectItems(tree, path, owner);
      return;
    }
    const field = owner === undefined ? path.replace(/\[\d+]/g, '') : `.${tree.key}`;
    const count = (counts.get(field) ?? 0) + 1;
    counts.set(field, count);
    if (found.has(field) || count > MAX_INSPECTED) return;
    const content = contents.find((candidate) => tests[candidate](tree, owner));
    if (content !== undefined)
      found.set(field, { place: describePlace(tree, path), key: tree.key, content });
  }

  function inspectItems(tree: Tree, path: string, outer: string | undefined): void {
    const isList = tree.kind === 'list';
    const owner = outer ?? findName(tree, read.names);
    const pathOf = ({ key }: Tree) => (isList ? `${path}[${key}]` : `${path}${path && '.'}${key}`);
    for (const item of tree.children) {
      if (isNull(item) || (isUsed(item) && !isBranch(item))) continue;
      const isRecord = !isList && read.names.has(item.key) && hasUse(item);
      inspect(item, pathOf(item), owner ?? (isRecord ? item.key : undefined));
    }
    if (isList || owner !== undefined) return;
    const rest = tree.children.filter((item) => item.children.length > 0 && !hasUse(item));
    const content = contents.find((name) => name === 'edges' || name === 'pairs');
    if (content === undefined || rest.length < 2 || !areTable(rest)) return;
    const place = `${describePlace(rest[0], pathOf(rest[0]))} and the fields beside it`;
    found.set(pathOf(rest[0]), { place, key: rest[0].key, content });
  }

  return {
    inspect,
    warnings() {
      const all = [...found];
      const shown = all.slice(0, MAX_WARNINGS).map(([field, { place, key, content }]) => {
        const count = counts.get(field) ?? 1;
        const more = count > 1 ? ` and ${count - 1} more of that name` : '';
        return msg`left out ${place}${more}, which could ${NOUNS[content]}. If so, ${read.fixes[content]!(key)}.`;
      });
      const rest = all.slice(MAX_WARNINGS).map(([, { place }]) => place);
      const others = `left out ${formatCount(rest.length, 'further field')} that could matter, such as ${rest[0]}.`;
      return rest.length > 0 ? [...shown, others] : shown;
    },
  };
}

function describePlace({ line }: Tree, path: string): string {
  return `${excerpt(path)}${line > 0 ? ` (line ${line})` : ''}`;
}

/** Checks whether fields are a table together: the columns of edges, or the rows of an adjacency list or a matrix. */
function areTable(fields: readonly Tree[]): boolean {
  const table = createBranch('object', '', 0, fields);
  const isRow = ({ children }: Tree) =>
    children.length === fields.length && children.every(({ text }) => isNumber(text));
  return hasEnds(table) || refersToItself(table) || (fields.length > 2 && fields.every(isRow));
}

function hasEnds(tree: Tree): boolean {
  // The style of arrows is {"from": false, "to": true}.
  const names = keysOf(tree).filter((_, at) => !/^(true|false)$/.test(tree.children[at].text));
  return tree.kind === 'object' && findNamedEndpoints([{ cells: names }]) !== null;
}

function hasUse(tree: Tree): boolean {
  return isUsed(tree) || tree.children.some(hasUse);
}

/** Returns the node that a record describes. */
function findName({ kind, children }: Tree, names: ReadonlySet<string>): string | undefined {
  if (kind !== 'object') return undefined;
  return children.find((field) => isUsed(field) && names.has(field.text))?.text;
}

function firstItems({ children }: Tree): readonly Tree[] {
  return children.slice(0, MAX_ITEMS);
}

/** Checks a value and those inside it. */
function contains(tree: Tree, test: (tree: Tree) => boolean, depth = MAX_DEPTH): boolean {
  return (
    test(tree) || (depth > 0 && firstItems(tree).some((item) => contains(item, test, depth - 1)))
  );
}

type Test = (tree: Tree, owner: string | undefined) => boolean;

function createTests({ names, fields, keyFields = [], fixes }: Read): Record<Content, Test> {
  // A number could equal a node's id by chance, so it counts only in a field whose name says that it is one.
  const isName = (text: string) => names.has(text) && !isNumber(text);
  const mentions = (tree: Tree) =>
    tree.children.some(
      (item) => (tree.kind === 'object' && names.has(item.key)) || names.has(item.text),
    );

  /** Checks whether a value puts two nodes together, or another node with `first`. */
  function relates(tree: Tree, first: string | undefined, depth = 0): boolean {
    const { kind, key, text, children } = tree;
    const isPair = kind === 'list' && depth > 0 && isNumber(key) && children.length <= 3;
    const inside = kind === 'object' || isPair ? children.map((item) => item.text) : [];
    // The unused value itself may just name several nodes, as statistics do.
    const own = depth > 0 ? [key, text, ...inside] : [];
    const [node, other] = new Set([first ?? [], own.filter(isName)].flat());
    if (other !== undefined) return true;
    return depth < MAX_DEPTH && firstItems(tree).some((item) => relates(item, node, depth + 1));
  }

  function listsEdges(tree: Tree): boolean {
    const { kind, key, children } = tree;
    if (hasEnds(tree)) return true;
    const isEdge = ({ kind, children: ends }: Tree) =>
      kind === 'list' &&
      ends.length === 2 &&
      ends[0].text !== ends[1].text &&
      ends.every(({ text }) => names.has(text));
    if (children.length > 0 && children.every(isEdge)) return !/pos|coord|layout|point/i.test(key);
    if (children.length === 0 || !mayNamePeers(key)) return false;
    const areUrls = /links$/i.test(key) && contains(tree, ({ text }) => text.includes('/'), 2);
    return contains(tree, mentions, 1) || (kind === 'list' && EDGE_LIST.test(key) && !areUrls);
  }

  function isRecord(tree: Tree): boolean {
    const { length } = keysOf(tree).filter((key) => fields.includes(key));
    return tree.kind === 'object' && length > 1 && 2 * length > fields.length;
  }

  function listsOtherNodes(tree: Tree): boolean {
    const { kind, key, children } = tree;
    const items = children.filter((item) => !isNull(item));
    const isKnown = (item: Tree) =>
      (kind === 'object' && names.has(item.key)) || names.has(item.text) || mentions(item);
    const known = items.filter(isKnown).length;
    if (known === items.length) return false;
    // If no node is among them, an object may be the style of all nodes, and plain "dns_servers" a setting.
    const areNew = items.some(isBranch) || /nodes$|vert|seeds|peers/i.test(key) || 'pairs' in fixes;
    if (NODE_LIST.test(key)) return known > 0 || (kind === 'list' && areNew);
    return (
      kind === 'list' &&
      known > 1 &&
      2 * items.filter(({ text }) => isName(text)).length > items.length
    );
  }

  const hasDigits = (tree: Tree) => contains(tree, ({ text }) => /\d/.test(text));

  function qualifies({ key, text }: Tree): boolean {
    // Only a table of latencies is sure to have no other unit.
    if (isUnitName(key)) return unitInName(text) !== undefined || (text !== '' && 'pairs' in fixes);
    if (namesLatency(key) && findUnit(text) !== undefined) return true;
    // Under another key, "us" is more often a country.
    if (text.length > 2 && findUnit(text) !== undefined) return true;
    return isQualifierName(key) && isPlainLatencyName(text) && roundTripMentions(text).length > 0;
  }

  return {
    cell: (tree) => keyFields.includes(tree.key) && tree.children.length > 0,
    edges(tree, owner) {
      const { key, text } = tree;
      const namesNodes = owner !== undefined && NODE_LIST.test(key) && mentions(tree);
      if (isBranch(tree)) return namesNodes || relates(tree, owner) || contains(tree, listsEdges);
      if (owner === undefined) return relates(tree, undefined, 1);
      if (keyFields.includes(key)) return !NOTHING.test(text);
      const mayBeCount = isNumber(text) && !EDGE_END.test(key);
      const peers = text.split(/[\s,;@]+/).concat(text);
      return (
        mayNamePeers(key) && !mayBeCount && peers.some((peer) => names.has(peer) && peer !== owner)
      );
    },
    nodes: (tree, owner) =>
      owner === undefined && contains(tree, (part) => isRecord(part) || listsOtherNodes(part), 2),
    pairs: (tree, owner) =>
      !isOtherMeasure(tree.key) &&
      hasDigits(tree) &&
      // An item of a list stands where the others are rows or cells.
      (isNumber(tree.key) ||
        relates(tree, owner) ||
        contains(tree, (part) => isRecord(part) || hasEnds(part))),
    latencies(tree) {
      // Deep inside other settings, a delay is as often that of a restart.
      const mayBeDelay = (part: Tree) =>
        part === tree || !/delay/i.test(part.key) || /link|edge|net/i.test(tree.key);
      return contains(
        tree,
        (part) => namesLatency(part.key) && mayBeDelay(part) && hasDigits(part),
      );
    },
    unit: (tree) => contains(tree, qualifies, 1),
  };
}
