import { inputError } from '../../base/errors/index.ts';
import { labelOf } from '../graph.ts';
import type { GraphSource } from '../source.ts';
import {
  communityName,
  mayBeCommunity,
  numberCommunities,
  type WithCommunities,
} from './attributes.ts';
import { readTable, type Table } from './table.ts';

/**
 * Adds communities to a graph.
 *
 * @throws GossipError `input` if they do not fit its nodes
 */
type GiveCommunities = (source: GraphSource) => WithCommunities;

/**
 * Reads a file with a community for each node. It may be a table (CSV, tabs, blanks) with a node and its community in
 * each row, with or without column names. It may also have one community per line, in the order of the nodes, or be a
 * JSON object.
 *
 * @throws GossipError `input` with the file and the line
 */
export async function readCommunities(file: string): Promise<GiveCommunities> {
  const table = await readTable(file);
  return (source) => {
    const { texts, notice } = rowsFor(table, source);
    const { communities, numbering } = numberCommunities(texts);
    const notices = [notice, numbering && `${file}: communities are numbered: ${numbering}`];
    return { source: { ...source, communities }, notices: notices.filter((one) => one !== null) };
  };
}

/** The communities in a table, in the order of the graph's nodes. */
interface NodeRows {
  readonly texts: readonly string[];
  /** What users should check, or null. */
  readonly notice: string | null;
}

/**
 * Finds the community of each node of a graph.
 *
 * @throws GossipError `input` with the line, if a node is not in the graph or occurs twice; also if a node has no
 * community
 */
function rowsFor(table: Table, { name, graph }: GraphSource): NodeRows {
  const { file, columns, lines } = table;
  const { nodeCount } = graph;
  const nodes = new Map(
    Array.from({ length: nodeCount }, (_, node) => [labelOf(graph, node), node]),
  );
  const { node: named, community, first, graph: ofGraph } = columnsFor(table, nodes);
  const shown = (label: string) => JSON.stringify(label.slice(0, 60));

  if (named === null) {
    const texts = columns[community].slice(first);
    if (texts.length !== nodeCount) {
      throw inputError(
        `the file has ${texts.length} communities, but the graph ${name} has ${nodeCount} nodes: write one community per line, or a node and its community`,
        { place: file },
      );
    }
    const [start, end] = [0, nodeCount - 1].map((node) => shown(labelOf(graph, node)));
    return {
      texts,
      notice: `${file}: the communities are read in the order of the nodes of ${name}: the first line is for ${start}, the last for ${end}`,
    };
  }

  const texts: string[] = new Array(nodeCount).fill('');
  const rows = new Map<number, number>();
  for (let row = first; row < lines.length; row++) {
    if (ofGraph !== null && columns[ofGraph][row] !== name) continue;
    const label = columns[named][row];
    const node = nodes.get(label);
    const place = { file, line: lines[row] };
    if (node === undefined)
      throw inputError(`graph ${name} has no node ${shown(label)}`, { place });
    const before = rows.get(node);
    if (before !== undefined)
      throw inputError(`node ${shown(label)} is already on line ${lines[before]}`, { place });
    rows.set(node, row);
    texts[node] = columns[community][row];
    if (texts[node] === '') throw inputError(`node ${shown(label)} has no community`, { place });
  }
  const without = texts.indexOf('');
  if (without < 0) return { texts, notice: null };
  throw inputError(
    `node ${shown(labelOf(graph, without))} of graph ${name} is missing: every node needs a community`,
    { place: file },
  );
}

/** The columns of a table with communities. */
interface CommunityColumns {
  /** Null if the rows are in the order of the nodes. */
  readonly node: number | null;
  readonly community: number;
  /**
   * The column with the name of the graph, as `gossip measure --nodes` writes it for several graphs. Null if the rows
   * apply to any graph.
   */
  readonly graph: number | null;
  /** The first row after the column names. */
  readonly first: 0 | 1;
}

/** Column names for nodes. */
const NODE = /^((node|vertex)([ _-]?(id|name|label|number))?|id|name|label)$/i;

/**
 * Finds the columns with nodes and their communities.
 *
 * @throws GossipError `input` if they are ambiguous
 */
function columnsFor(
  { file, columns, lines }: Table,
  nodes: ReadonlyMap<string, number>,
): CommunityColumns {
  const names = columns.map(([name]) => name);
  if (columns.length === 1) {
    const first = lines.length === nodes.size + 1 && mayBeCommunity(names[0]) ? 1 : 0;
    return { node: null, community: 0, graph: null, first };
  }
  // R and pandas leave the name of the first column empty.
  const hasNames =
    names.some((name) => name === '' || NODE.test(name) || mayBeCommunity(name)) &&
    !names.some((name) => nodes.has(name));
  const place = { file, line: lines[0] };
  if (!hasNames) {
    if (columns.length === 2) return { node: 0, community: 1, graph: null, first: 0 };
    throw inputError('the first line must have column names, such as "node" and "community"', {
      place,
    });
  }
  const indices = [...names.keys()];
  const called = indices.filter((column) => NODE.test(names[column]));
  const chosen = communityName(names, file);
  const community =
    chosen !== undefined ? names.indexOf(chosen) : columns.length === 2 ? 1 - (called[0] ?? 0) : -1;
  if (community < 0) throw inputError('no column has the name "community"', { place });
  // Gephi writes both the ids of nodes and their labels.
  const others = called.length > 0 ? called : indices.filter((column) => column !== community);
  const isOfNodes = (column: number) =>
    columns[column].every((cell, row) => row === 0 || nodes.has(cell));
  const graph = names.indexOf('graph');
  return {
    node: others.find(isOfNodes) ?? others[0],
    community,
    graph: graph < 0 || graph === community ? null : graph,
    first: 1,
  };
}
