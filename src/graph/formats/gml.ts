import { excerpt, inputError } from '../../base/errors/index.ts';
import { mayBeCommunity } from '../communities/attributes.ts';
import { createPairList } from '../pair-list.ts';
import type { GraphSource } from '../source.ts';
import { countUnused, type Unused } from './file-source.ts';
import { indexNodes, type ListedNode, listedSource } from './listed-graph.ts';
import { isNumeric } from './numeric-attributes.ts';
import { readText } from './read-text.ts';

const mostBytes = 64 << 20;

/**
 * Reads a GML file (networkx, igraph, Newman's networks). Nodes are named by their labels if these are unique,
 * otherwise by their ids. Directed graphs are refused, and unused attributes are counted.
 *
 * @throws GossipError with file and line
 */
export async function readGml(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
): Promise<GraphSource> {
  const top = parseGml(file, await readText(file, chunks, mostBytes));
  const graphs = listsOf(top, 'graph');
  if (graphs.length !== 1) {
    throw inputError(`a GML file must have one "graph [ … ]", but this one has ${graphs.length}`, {
      place: file,
    });
  }
  const [graph] = graphs;
  const directed = [...top, ...graph.pairs].find(
    ({ key, value }) => key === 'directed' && value !== '0',
  );
  if (directed !== undefined) {
    throw inputError(
      'the graph is directed, but exchanges go in both directions: convert it to an undirected graph (networkx: graph.to_undirected())',
      { place: { file, line: directed.line } },
    );
  }

  const unused: Unused = new Map();
  for (const { key, value } of graph.pairs) {
    // A group may contain nodes, and a node that is not a list has no id.
    const isItem = key === 'node' || key === 'edge';
    if ((typeof value === 'string') === isItem) countUnused(unused, `graph ${key}`);
  }
  const lists = listsOf(graph.pairs, 'node');
  // igraph writes names instead of labels.
  const label = lists.some(({ pairs }) => textOf(pairs, 'label') !== undefined) ? 'label' : 'name';
  const nodes = lists.map(({ pairs, line }): ListedNode => {
    const attributes = pairs
      .filter(({ key, value }) => mayBeCommunity(key) || (key !== 'id' && isNumeric(value)))
      .map(({ key, value }) => [key, typeof value === 'string' ? value : ''] as const);
    const communities = attributes.map(([name]) => name).filter(mayBeCommunity);
    countAttributes(unused, 'node', pairs, ['id', label, ...communities]);
    const place = { file, line };
    const id = textOf(pairs, 'id');
    if (id === undefined) throw inputError('this node has no id', { place });
    return { id, label: textOf(pairs, label), attributes, place };
  });
  const indices = indexNodes(nodes);
  const edges = createPairList();
  for (const { pairs, line } of listsOf(graph.pairs, 'edge')) {
    countAttributes(unused, 'edge', pairs, ['source', 'target']);
    const source = indices.get(textOf(pairs, 'source') ?? '');
    const target = indices.get(textOf(pairs, 'target') ?? '');
    if (source === undefined || target === undefined) {
      const end = source === undefined ? 'source' : 'target';
      const id = JSON.stringify(textOf(pairs, end)?.slice(0, 60) ?? null);
      throw inputError(`the ${end} of this edge is ${id}, but no node has this id`, {
        place: { file, line },
      });
    }
    edges.push(source, target);
  }
  return listedSource(file, nodes, edges, unused);
}

function listsOf(pairs: readonly GmlPair[], name: string) {
  return pairs.flatMap(({ key, value, line }) =>
    key === name && typeof value !== 'string' ? [{ pairs: value, line }] : [],
  );
}

/** Returns a text value, or undefined if it is missing or occurs more than once. */
function textOf(pairs: readonly GmlPair[], name: string): string | undefined {
  const isNamed = ({ key }: GmlPair) => key === name;
  const pair = pairs.find(isNamed);
  return typeof pair?.value === 'string' && pair === pairs.findLast(isNamed)
    ? pair.value
    : undefined;
}

function countAttributes(
  unused: Unused,
  what: string,
  pairs: readonly GmlPair[],
  used: readonly string[],
): void {
  const others = pairs.filter(({ key }) => !used.includes(key)).map(({ key }) => key);
  for (const key of new Set(others)) countUnused(unused, `${what} ${key}`);
}

/** A line `key value` of a GML text. The value of a list is more pairs. */
interface GmlPair {
  readonly key: string;
  readonly value: string | readonly GmlPair[];
  readonly line: number;
}

const token = /\s+|#.*|"([^"]*)"|[[\]]|[^\s[\]"#][^\s[\]"]*/gy;
const entities: Readonly<Record<string, string>> = {
  quot: '"',
  amp: '&',
  lt: '<',
  gt: '>',
  apos: "'",
};

/**
 * Parses a GML text into pairs. Numbers stay strings.
 *
 * @throws GossipError with file and line if it is not GML
 */
function parseGml(file: string, text: string): readonly GmlPair[] {
  let pairs: GmlPair[] = [];
  const outer: GmlPair[][] = [];
  let key: string | null = null;
  let line = 1;
  let at = 0;
  const fail = (reason: string) => inputError(`invalid GML: ${reason}`, { place: { file, line } });

  for (const [word, quoted] of text.matchAll(token)) {
    at += word.length;
    if (word === ']') {
      const parent = outer.pop();
      if (key !== null || parent === undefined)
        throw fail(`${key === null ? '' : `${shorten(key)} `}] is unexpected here`);
      pairs = parent;
    } else if (/^[^\s#]/.test(word)) {
      if (key === null) {
        if (!/^[a-z]\w*$/i.test(word)) throw fail(`found ${shorten(word)} instead of a key`);
        key = word;
      } else {
        const value: string | GmlPair[] = word === '[' ? [] : decode(quoted ?? word);
        pairs.push({ key, value, line });
        key = null;
        if (typeof value !== 'string') {
          outer.push(pairs);
          pairs = value;
        }
      }
    }
    for (let end = word.indexOf('\n'); end >= 0; end = word.indexOf('\n', end + 1)) line++;
  }
  if (at < text.length) throw fail('a quoted string has no closing quote');
  if (key !== null || outer.length > 0) throw fail('the file ends too early and may be incomplete');
  return pairs;
}

/** Resolves references such as &#233;, because GML files contain only ASCII. */
function decode(text: string): string {
  if (!text.includes('&')) return text;
  return text.replace(/&(?:#(\d{1,7})|#x([\da-f]{1,6})|(\w+));/gi, (whole, decimal, hex, name) => {
    if (name !== undefined) return entities[name] ?? whole;
    const code = decimal === undefined ? Number.parseInt(hex, 16) : Number(decimal);
    return code <= 0x10ffff ? String.fromCodePoint(code) : whole;
  });
}

function shorten(word: string): string {
  return JSON.stringify(excerpt(word));
}
