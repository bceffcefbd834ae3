/** How a graph in several parts was connected for a simulation. */
export interface Connection {
  /** What is played: the largest part, the part of a named source if that is another one, or all parts, joined. */
  readonly played: 'largest' | 'source' | 'joined';
  /** Number of parts of the whole graph. */
  readonly parts: number;
  readonly leftOutNodes: number;
  readonly addedEdges: number;
}

/**
 * Describes what is played, such as "the largest of 2 parts, with 2 of 6301 nodes left out".
 *
 * @param nodes the number of nodes that are played
 */
export function connectionText(connection: Connection, nodes: number): string {
  const { played, parts, leftOutNodes, addedEdges } = connection;
  if (played === 'joined')
    return `${parts} parts, joined by ${addedEdges} random edge${addedEdges === 1 ? '' : 's'}`;
  const which =
    played === 'largest' ? `the largest of ${parts} parts` : `the source's part, one of ${parts}`;
  return `${which}, with ${leftOutNodes} of ${nodes + leftOutNodes} nodes left out`;
}

/**
 * Returns a note for lists of simulations, such as "2 nodes left out"; empty if there is nothing to say.
 *
 * @param cellOf returns the simulation's value of a column of its rows
 */
export function connectionNote(cellOf: (column: string) => unknown): string {
  const [nodes, edges] = [Number(cellOf('left_out_nodes')), Number(cellOf('added_edges'))];
  if (nodes > 0) return `${nodes} node${nodes === 1 ? '' : 's'} left out`;
  return edges > 0 ? `${edges} edge${edges === 1 ? '' : 's'} added` : '';
}

/** Maximum number of graphs that a caption describes one by one. */
const MOST_DESCRIBED = 3;

/** Returns the sentences of a caption about those graphs that were in several parts. A graph may occur several times. */
export function connectionSentences(
  graphs: readonly {
    readonly graph: string;
    readonly nodes: number | null;
    readonly connection?: Connection;
  }[],
): string[] {
  const bySentence = new Map<string, Connection>();
  for (const { graph, nodes, connection } of graphs) {
    if (connection === undefined) continue;
    bySentence.set(`Runs on ${graph} used ${connectionText(connection, nodes!)}.`, connection);
  }
  if (bySentence.size <= MOST_DESCRIBED) return [...bySentence.keys()];
  const kinds = Map.groupBy(bySentence.values(), ({ played }) => played);
  return Array.from(kinds, ([played, some]) => {
    const counts = some.map(({ leftOutNodes, addedEdges }) => leftOutNodes + addedEdges);
    const range = [...new Set([Math.min(...counts), Math.max(...counts)])].join(' to ');
    const what =
      played === 'joined'
        ? `all parts, joined by random edges (${range} per graph)`
        : `only the ${played === 'largest' ? 'largest' : "source's"} part (nodes left out: ${range} per graph)`;
    return `On ${some.length} graph${some.length === 1 ? '' : 's'} in several parts, runs used ${what}.`;
  });
}
