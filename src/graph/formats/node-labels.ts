import { inputError, type Place } from '../../base/errors/index.ts';
import type { Graph } from '../graph.ts';
import { checkLabel } from './label.ts';

/**
 * Adds a resource's labels to the nodes, in their order. Without labels, returns the graph unchanged.
 *
 * @throws GossipError `input` with the place, if the labels are invalid
 */
export function withLabels(
  graph: Graph,
  labels: readonly string[] | undefined,
  place: Place,
): Graph {
  if (labels === undefined) return graph;
  const { nodeCount, numbers } = graph;
  if (labels.length !== nodeCount) {
    throw inputError(
      `there are ${labels.length} labels for ${nodeCount} nodes: use one label per node`,
      {
        place,
      },
    );
  }
  if (numbers !== null) {
    throw inputError(
      `with nodeLabels, the adjacencyList must number the nodes from 0 to ${nodeCount - 1}`,
      { place },
    );
  }
  const known = new Set<string>();
  for (const label of labels) {
    if (known.has(checkLabel(label, place)))
      throw inputError(`two nodes have the label ${JSON.stringify(label)}`, { place });
    known.add(label);
  }
  return { ...graph, labels };
}
