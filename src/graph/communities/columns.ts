import { inputError } from '../../base/errors/index.ts';
import { communityName, mayBeCommunity } from './names.ts';
import type { Table } from './table.ts';

/** The columns of a table with communities. */
export interface CommunityColumns {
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
export function columnsFor(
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
