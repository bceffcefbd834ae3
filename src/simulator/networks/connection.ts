/** How a disconnected graph was made connected for a simulation. */
export interface Connection {
  /**
   * What is simulated: the largest connected component, the component of a named source (if that is not the largest),
   * or all components joined by random edges.
   */
  readonly played: 'largest' | 'source' | 'joined';
  /** The number of connected components in the original graph. */
  readonly parts: number;
  readonly leftOutNodes: number;
  readonly addedEdges: number;
}

/**
 * Describes what is simulated, such as "the largest of 2 components, with 2 of 6301 nodes left out".
 *
 * @param nodes the number of simulated nodes
 */
export function connectionText(connection: Connection, nodes: number): string {
  const { played, parts, leftOutNodes, addedEdges } = connection;
  if (played === 'joined')
    return `${parts} components, joined by ${addedEdges} random edge${addedEdges === 1 ? '' : 's'}`;
  const which =
    played === 'largest'
      ? `the largest of ${parts} components`
      : `the source's component, one of ${parts}`;
  return `${which}, with ${leftOutNodes} of ${nodes + leftOutNodes} nodes left out`;
}

/**
 * Returns a note for simulation listings, such as "2 nodes left out". Returns an empty string if the graph was not
 * changed.
 *
 * @param getCell returns the value of a column in the simulation's rows
 */
export function connectionNote(getCell: (column: string) => unknown): string {
  const nodes = Number(getCell('left_out_nodes'));
  const edges = Number(getCell('added_edges'));
  if (nodes > 0) return `${nodes} node${nodes === 1 ? '' : 's'} left out`;
  return edges > 0 ? `${edges} edge${edges === 1 ? '' : 's'} added` : '';
}

/** The maximum number of graphs that a caption describes individually. */
const MAX_DESCRIBED = 3;

/**
 * Returns sentences for a caption, which say what was simulated for each graph that was disconnected. `graphs` may
 * contain the same graph several times.
 */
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
  if (bySentence.size <= MAX_DESCRIBED) return [...bySentence.keys()];
  const kinds = Map.groupBy(bySentence.values(), ({ played }) => played);
  return Array.from(kinds, ([selection, connections]) => {
    const counts = connections.map(({ leftOutNodes, addedEdges }) => leftOutNodes + addedEdges);
    const range = [...new Set([Math.min(...counts), Math.max(...counts)])].join(' to ');
    const what =
      selection === 'joined'
        ? `all components, joined by random edges (edges added: ${range} per graph)`
        : `only the ${selection === 'largest' ? 'largest' : "source's"} component (nodes left out: ${range} per graph)`;
    return `On ${connections.length} disconnected graph${connections.length === 1 ? '' : 's'}, runs used ${what}.`;
  });
}
