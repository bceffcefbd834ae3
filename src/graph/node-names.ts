import { excerpt, nearest } from '../base/text/index.ts';
import { isNumeric } from './formats/numeric-attributes.ts';
import { labelOf, numberOf } from './graph.ts';
import { firstFrom } from './search.ts';
import type { GraphSource } from './source.ts';

/** Resolves the names that users write for nodes to node indices. */
export interface NodeNames {
  /**
   * Returns the nodes that a string names. These rules are tried in order, until one matches at least one node:
   *
   * 1. The string is the node's label.
   * 2. It is the node's `name`, `label` or `alias` attribute.
   * 3. It is the node's `id` attribute.
   * 4. It is numerically equal to the label. For example, 1.0e+00 matches the label 1.
   */
  find(text: string): readonly number[];
  /** Splits a list such as "ann,bob" at its commas, except for commas within a node's name. */
  split(text: string): string[];
  /**
   * Explains why `text` does not name exactly one node, and what to write instead. The result is meant to follow `text`
   * in a message, as in "is not a node of the graph …".
   */
  findProblem(text: string): string;
  /** Returns a hint for a string that names no node: the most similar names, or else examples of valid names. */
  hintFor(text: string): string;
  /** Returns a node's quoted label, followed by its name attribute if that differs. */
  describe(node: number): string;
}

const NAME = /^(name|label|alias)$/i;
/** Maximum number of nodes in a message. */
const MAX_SHOWN = 3;
/** Names longer than this are truncated in messages. */
const MAX_SHOWN_LENGTH = 200;
/**
 * The first lookups scan all nodes, and an index is built only after this many lookups. Building the index is far more
 * expensive than one scan. It pays off only for tables, which need a lookup for every row.
 */
const MAX_SCANS_BEFORE_INDEX = 16;
/** When searching for similar names to suggest, the known names are split into this many batches. */
const BATCHES = 10_000;
/**
 * A node name may contain commas. When a list is split at commas, at most this many adjacent pieces are tried as a
 * single name.
 */
const MAX_PIECES = 8;

/** Creates the node name lookup for a graph. All work is deferred until a name is looked up. */
export function createNodeNames({
  name,
  graph,
  attributes = new Map(),
}: Pick<GraphSource, 'name' | 'graph' | 'attributes'>): NodeNames {
  const { nodeCount, labels, numbers } = graph;
  const createAttributeGetters = (isWanted: (attribute: string) => boolean) =>
    [...attributes]
      .filter(([attribute]) => isWanted(attribute))
      .map(
        ([, texts]) =>
          (node: number): string | undefined =>
            texts.get(labelOf(graph, node)),
      );
  const names = createAttributeGetters((attribute) => NAME.test(attribute));
  const ids = createAttributeGetters((attribute) => attribute === 'id');

  function withNumber(number: number): number[] {
    const node = numbers === null ? number : firstFrom(numbers, number, 0, nodeCount);
    const isNode = Number.isInteger(node) && node >= 0 && node < nodeCount;
    return isNode && numberOf(graph, node) === number ? [Math.abs(node)] : [];
  }
  const byLabel =
    labels === null
      ? (text: string) => (String(Number(text)) === text ? withNumber(Number(text)) : [])
      : createSearch(nodeCount, [(node) => labels[node]]);
  const byNumber =
    labels === null ? withNumber : createSearch(nodeCount, [(node) => exactNumber(labels[node])]);
  const rules = [
    byLabel,
    createSearch(nodeCount, names),
    createSearch(nodeCount, ids),
    (text: string) => {
      const number = exactNumber(text);
      return number === undefined ? [] : byNumber(number);
    },
  ];

  function find(text: string): readonly number[] {
    const nodes = byRules(text);
    if (nodes.length > 0) return nodes;
    // An accented letter may be encoded as one character or as two, which look the same, so also try the other Unicode
    // normalization.
    const other = [text.normalize('NFC'), text.normalize('NFD')].find(
      (normalized) => normalized !== text,
    );
    return other === undefined ? nodes : byRules(other);
  }

  function byRules(text: string): readonly number[] {
    for (const rule of rules) {
      const nodes = rule(text);
      // Match an empty string only against labels, because an empty attribute is not a name.
      if (nodes.length > 0 || text === '') return nodes;
    }
    return [];
  }

  function split(text: string): string[] {
    const pieces = text.split(',');
    if (pieces.length === 1 || find(text).length > 0) return [text];
    const texts: string[] = [];
    for (let start = 0, end = 0; start < pieces.length; start = end) {
      let found: string | undefined;
      for (end = Math.min(pieces.length, start + MAX_PIECES) + 1; !found && end > start + 1; ) {
        const joined = pieces.slice(start, --end).join();
        found = [joined, joined.trim()].find((candidate) => find(candidate).length > 0);
      }
      texts.push(found ?? pieces[start].trim());
    }
    return texts.filter((piece) => piece !== '');
  }

  function describeProblem(text: string): string {
    const nodes = find(text);
    if (nodes.length > 1) {
      const shown = formatNames(nodes.slice(0, MAX_SHOWN).map((node) => labelOf(graph, node)));
      return `names ${nodes.length} nodes of the graph ${name}, whose ids are ${shown}${nodes.length > MAX_SHOWN ? ' …' : ''}: give one of these ids`;
    }
    return `is not a node of the graph ${name}: ${hintFor(text)}`;
  }

  function hintFor(text: string): string {
    const known: string[] = [];
    for (const getName of [
      ...names,
      ...(labels === null ? [] : [(node: number) => labels[node]]),
    ]) {
      for (let node = 0; node < nodeCount; node++) {
        const nodeName = getName(node);
        if (nodeName) known.push(nodeName);
      }
    }
    const near = nearestNames(text, known);
    return near.length > 0
      ? `the nearest ${near.length === 1 ? 'name is' : 'names are'} ${formatNames(near)}`
      : known.length > 0
        ? `its nodes have names such as ${formatNames(known.slice(0, MAX_SHOWN))}`
        : `its ${nodeCount} nodes have ids between ${numberOf(graph, 0)} and ${numberOf(graph, nodeCount - 1)}`;
  }

  function describe(node: number): string {
    const label = labelOf(graph, node);
    const other = names
      .map((getName) => getName(node))
      .find((nodeName) => nodeName && nodeName !== label);
    return `${formatNames([label])}${other === undefined ? '' : ` (${formatNames([other])})`}`;
  }

  return { find, split, findProblem: describeProblem, hintFor, describe };
}

/**
 * Parses a number. Returns undefined if the string is not numeric, or is too large for integers to be distinguished
 * exactly.
 */
function exactNumber(text: string): number | undefined {
  return isNumeric(text) && Math.abs(Number(text)) <= Number.MAX_SAFE_INTEGER
    ? Number(text)
    : undefined;
}

/**
 * Creates a function that returns the nodes with a given key, in ascending order. Each function in `keyGetters` returns
 * one key of a node.
 */
function createSearch<Key>(
  nodeCount: number,
  keyGetters: readonly ((node: number) => Key | undefined)[],
): (key: Key) => readonly number[] {
  if (keyGetters.length === 0) return () => [];
  let scans = 0;
  let index: Map<Key | undefined, number | number[]> | undefined;

  function indexed() {
    const all = new Map<Key | undefined, number | number[]>();
    for (let node = 0; node < nodeCount; node++) {
      for (const getKey of keyGetters) {
        const key = getKey(node);
        const before = all.get(key) ?? node;
        if (typeof before === 'number') all.set(key, before === node ? node : [before, node]);
        else if (before.at(-1) !== node) before.push(node);
      }
    }
    return all;
  }

  return (key) => {
    if (++scans > MAX_SCANS_BEFORE_INDEX) {
      index ??= indexed();
      const found = index.get(key) ?? [];
      return typeof found === 'number' ? [found] : found;
    }
    const nodes: number[] = [];
    for (let node = 0; node < nodeCount; node++) {
      for (const getKey of keyGetters)
        if (getKey(node) === key && nodes.at(-1) !== node) nodes.push(node);
    }
    return nodes;
  };
}

/** Returns the names most similar to `text`, ignoring case, followed by names that contain `text`. */
function nearestNames(text: string, known: readonly string[]): string[] {
  const word = text.trim().toLowerCase();
  const found = new Set<string>();
  // First reduce each batch to its closest name, and choose the suggestions from those. This way, a list of millions of
  // names is scanned only once, instead of once per suggestion.
  const best: string[] = [];
  const size = Math.ceil(known.length / BATCHES);
  const closestIn = (names: readonly string[]) => {
    const lower = names.map((name) => name.toLowerCase());
    const closest = nearest(word, lower);
    return closest === null ? [] : [names[lower.indexOf(closest)]];
  };
  for (let at = 0; at < known.length; at += size)
    best.push(...closestIn(known.slice(at, at + size)));
  for (let place = 0; place < MAX_SHOWN; place++) {
    for (const name of closestIn(best.filter((name) => !found.has(name)))) found.add(name);
  }
  for (const name of word.length > 2 ? known : []) {
    if (found.size === MAX_SHOWN) break;
    if (name.toLowerCase().includes(word)) found.add(name);
  }
  return [...found];
}

/**
 * Formats names as a quoted list. Even long names, such as the 66-character public key of a Lightning node, are shown
 * in full so that users can copy them. Only names longer than `MAX_SHOWN_LENGTH` are truncated.
 */
function formatNames(names: readonly string[]): string {
  return names
    .map((name) => JSON.stringify(name.length > MAX_SHOWN_LENGTH ? excerpt(name) : name))
    .join(', ');
}
