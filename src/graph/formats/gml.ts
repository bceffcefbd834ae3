import { inputError } from '../../base/errors/index.ts';
import { quoted } from '../../base/text/index.ts';
import type { Collector, FileMetadata } from './collector.ts';
import { addValue, collectListed } from './listed-graph.ts';
import { wholeText } from './text.ts';

const MAX_BYTES = 64 << 20;

/**
 * Reads a GML file (networkx, igraph, Newman's networks). Nodes are named by their labels if these are unique,
 * otherwise by their ids.
 *
 * @throws GossipError with file and line
 */
export async function readGml(
  chunks: AsyncGenerator<Uint8Array>,
  into: Collector,
): Promise<FileMetadata> {
  const { file } = into;
  const top = parseGml(file, await wholeText(chunks, file, MAX_BYTES));
  const graphs = findLists(top, 'graph');
  if (graphs.length !== 1) {
    throw inputError(
      `a GML file must have exactly one "graph [ … ]", but this file has ${graphs.length}`,
      {
        place: file,
      },
    );
  }
  const [{ pairs }] = graphs;
  const isArc = [...top, ...pairs].some(({ key, value }) => key === 'directed' && value !== '0');
  const isItem = ({ key }: GmlPair) => key === 'node' || key === 'edge';
  const skipped = pairs.find((pair) =>
    typeof pair.value === 'string' ? isItem(pair) : !isItem(pair) && pair.value.some(isItem),
  );
  if (skipped !== undefined) {
    into.warn(
      `skipped ${quoted(skipped.key)} in line ${skipped.line}: only "node [ … ]" and "edge [ … ]" entries directly inside "graph [ … ]" are read.`,
    );
  }

  const items = (name: string) =>
    findLists(pairs, name).map(({ pairs, line }) => {
      const values = new Map<string, unknown>();
      for (const { key, value } of pairs) addValue(values, key, value);
      return { values, place: { file, line } };
    });
  const take = ({ values, place }: ReturnType<typeof items>[0], what: string, key: string) => {
    const text = getString(values, key);
    if (text === undefined)
      throw inputError(`this ${what} must have exactly one ${key}`, { place });
    values.delete(key);
    return text;
  };
  const listed = items('node');
  // igraph writes a node's label under the key "name" instead of "label".
  const label = listed.some(({ values }) => getString(values, 'label') !== undefined)
    ? 'label'
    : 'name';
  const nodes = listed.map((node) => ({
    id: take(node, 'node', 'id'),
    label: getString(node.values, label),
    ...node,
  }));
  const edges = items('edge')
    .values()
    .map((edge) => ({
      source: take(edge, 'edge', 'source'),
      target: take(edge, 'edge', 'target'),
      isArc,
      ...edge,
    }));
  return { format: collectListed(into, 'GML', nodes, edges) };
}

function findLists(pairs: readonly GmlPair[], name: string) {
  return pairs.flatMap(({ key, value, line }) =>
    key === name && typeof value !== 'string' ? [{ pairs: value, line }] : [],
  );
}

function getString(values: ReadonlyMap<string, unknown>, name: string): string | undefined {
  const value = values.get(name);
  return typeof value === 'string' ? value : undefined;
}

/** A `key value` entry in a GML file. The value of a list is an array of nested pairs. */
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
 * Parses GML into key-value pairs. Numbers are kept as strings.
 *
 * @throws GossipError with file and line if the text is not valid GML
 */
function parseGml(file: string, text: string): readonly GmlPair[] {
  let pairs: GmlPair[] = [];
  const outer: GmlPair[][] = [];
  let key: string | null = null;
  let line = 1;
  let at = 0;
  const fail = (reason: string) => inputError(`invalid GML: ${reason}`, { place: { file, line } });

  for (const [word, inQuotes] of text.matchAll(token)) {
    at += word.length;
    if (word === ']') {
      const parent = outer.pop();
      if (key !== null || parent === undefined)
        throw fail(`${key === null ? '' : `${quoted(key)} `}] is unexpected here`);
      pairs = parent;
    } else if (/^[^\s#]/.test(word)) {
      if (key === null) {
        if (!/^[a-z]\w*$/i.test(word)) throw fail(`found ${quoted(word)} instead of a key`);
        key = word;
      } else {
        const value: string | GmlPair[] = word === '[' ? [] : decode(inQuotes ?? word);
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

/** Decodes character references such as &#233;, which GML uses because its files contain only ASCII. */
function decode(text: string): string {
  if (!text.includes('&')) return text;
  return text.replace(/&(?:#(\d{1,7})|#x([\da-f]{1,6})|(\w+));/gi, (whole, decimal, hex, name) => {
    if (name !== undefined) return entities[name] ?? whole;
    const code = decimal === undefined ? Number.parseInt(hex, 16) : Number(decimal);
    return code <= 0x10ffff ? String.fromCodePoint(code) : whole;
  });
}
