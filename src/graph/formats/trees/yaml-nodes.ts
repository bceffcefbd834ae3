import {
  type Alias,
  type Document,
  isAlias,
  isCollection,
  isMap,
  isPair,
  isScalar,
  type LineCounter,
  type Node,
  type Pair,
  type Scalar,
} from 'yaml';
import { inputError, placeText } from '../../../base/errors/index.ts';
import { formatCount } from '../../../base/text/index.ts';

/** Maximum number of values that all aliases of a document can expand to. */
const MAX_ALIASED_VALUES = 10_000;
/** Maximum number of duplicate keys that are reported individually. */
const MAX_REPORTED_DUPLICATES = 10;

/**
 * Checks the nodes of a YAML document in a single linear-time pass, and replaces aliases with copies of their values.
 * Returns a warning for each duplicate key whose values are equal.
 *
 * @throws GossipError `input` if a duplicate key has different values, or if aliases are undefined or expand to too
 * many values
 */
export function checkNodes(document: Document, file: string, lines: LineCounter): string[] {
  /**
   * Maps each anchor (&name) to its YAML node and the total number of nodes in that subtree. The entry is undefined
   * while the anchor's own content is still being checked.
   */
  const anchors = new Map<string, { readonly node: Node; readonly size: number } | undefined>();
  const repeated: string[] = [];
  let nodes = 0;
  let aliased = 0;

  const lineOf = (node: unknown) => lines.linePos((node as Node).range?.[0] ?? 0).line;

  function checkNode(node: unknown): unknown {
    if (isAlias(node)) return resolveAlias(node);
    const before = nodes++;
    const anchor = (node as Scalar | null)?.anchor;
    if (anchor) anchors.set(anchor, undefined);
    if (isMap(node)) checkMap(node.items);
    else if (isCollection(node)) node.items = node.items.map(checkNode);
    if (anchor) anchors.set(anchor, { node: node as Node, size: nodes - before });
    return node;
  }

  function resolveAlias(alias: Alias): Node {
    const place = { file, line: lineOf(alias) };
    const anchor = anchors.get(alias.source);
    if (anchor === undefined) {
      throw inputError(
        `*${alias.source} refers to &${alias.source}, which is not defined above it: define it, or quote "*${alias.source}" if it is text`,
        { place },
      );
    }
    nodes += anchor.size;
    aliased += anchor.size;
    if (aliased > MAX_ALIASED_VALUES) {
      throw inputError(
        `aliases (*name) expand to more than ${MAX_ALIASED_VALUES} values: replace the aliases with the values themselves`,
        { place },
      );
    }
    const copy = anchor.node.clone() as Node;
    copy.range = alias.range;
    return copy;
  }

  function checkMap(pairs: readonly Pair[]): void {
    const known = new Map<string, Pair>();
    for (const pair of pairs) {
      pair.key = checkNode(pair.key);
      pair.value = checkNode(pair.value);
      const key = String(pair.key);
      const first = known.get(key);
      if (first === undefined) {
        known.set(key, pair);
        continue;
      }
      const place = { file, line: lineOf(pair.key) };
      const shown = key.slice(0, 100);
      const line = lineOf(first.key);
      if (!isSame(first.value, pair.value)) {
        throw inputError(
          `the key ${shown} is already on line ${line}, with another value: remove one of them`,
          { place },
        );
      }
      repeated.push(
        `${placeText(place)}: the key ${shown} is already on line ${line}, with the same value`,
      );
    }
  }

  checkNode(document.contents);
  const more = repeated.length - MAX_REPORTED_DUPLICATES;
  return more > 0
    ? [
        ...repeated.slice(0, MAX_REPORTED_DUPLICATES),
        `${file}: ${formatCount(more, 'more duplicate key')}`,
      ]
    : repeated;
}

/**
 * Checks whether two YAML nodes have the same value. Numbers must also be spelled the same, because 007 and 7 may be
 * used as different names.
 */
function isSame(a: unknown, b: unknown): boolean {
  if (isScalar(a) && isScalar(b)) {
    return a.value === b.value && (typeof a.value === 'string' || a.source === b.source);
  }
  if (isPair(a) && isPair(b)) return isSame(a.key, b.key) && isSame(a.value, b.value);
  return (
    isCollection(a) &&
    isCollection(b) &&
    isMap(a) === isMap(b) &&
    a.items.length === b.items.length &&
    a.items.every((item, i) => isSame(item, b.items[i]))
  );
}
