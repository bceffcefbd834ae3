import { type GossipError, inputError } from '../../../base/errors/index.ts';
import { type GraphSource, labelOf } from '../../../graph/index.ts';
import type { SelectionSpec } from '../../../model/faults/fault-spec.ts';
import type { Selection } from '../../../model/index.ts';

/** Returns the error for a field of the spec, such as faults.crash. */
export function refusal(field: string, problem: string): GossipError {
  return inputError(`${field}: ${problem}`, { field: `spec.${field}` });
}

/**
 * Returns the nodes that a fault affects.
 *
 * @param field the path of the fault, such as faults.crash
 * @param isAll whether all nodes are the default
 * @throws GossipError `input` if the fields select no nodes of this graph
 */
export function selectionOf(
  { graph, name }: Pick<GraphSource, 'graph' | 'name'>,
  { share, count, nodes }: SelectionSpec,
  field: string,
  isAll: boolean,
): Selection {
  const { nodeCount } = graph;
  const refuse = (which: string, problem: string) =>
    refusal(which === '' ? field : `${field}.${which}`, problem);
  const given = Object.entries({ share, count, nodes }).filter(([, value]) => value !== undefined);
  if (given.length > 1) {
    const names = given.map(([one]) => one).join(' and ');
    throw refuse(given[1][0], `${names} are given: remove all but one`);
  }
  if (given.length === 0 && !isAll) {
    throw refuse('', 'no nodes are chosen: add share, count or nodes');
  }
  if (count !== undefined && count > nodeCount) {
    throw refuse('count', `count is ${count}, but the graph ${name} has ${nodeCount} nodes`);
  }
  if (nodes !== undefined) return { kind: 'nodes', nodes: nodes.map(indexOf) };
  const chosen = count ?? Math.round((share ?? 1) * nodeCount);
  if (chosen === 0) {
    throw refuse(
      'share',
      `share ${share} of the ${nodeCount} nodes of ${name} is no node: use count: 1`,
    );
  }
  return { kind: 'random', count: chosen };

  function indexOf(id: string): number {
    for (let node = 0; node < nodeCount; node++) {
      if (labelOf(graph, node) === id) return node;
    }
    throw refuse('nodes', `${id} is not a node of the graph ${name}: use ids of its nodes`);
  }
}
