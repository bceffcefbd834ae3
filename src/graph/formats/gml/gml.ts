import { inputError } from '../../../base/errors/index.ts';
import { mayBeCommunity } from '../../communities/names.ts';
import { createPairList } from '../../pair-list.ts';
import type { GraphSource } from '../../source.ts';
import { countUnused, type Unused } from '../file-source.ts';
import { indexNodes, type ListedNode, listedSource } from '../listed-graph.ts';
import { isNumeric } from '../numeric-attributes.ts';
import { readText } from '../read-text.ts';
import { type GmlPair, parseGml } from './gml-text.ts';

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
