import { inputError, type Place } from '../../base/errors/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import type { SimulationSource } from '../requests/simulation.ts';

/** The name and labels of a graph, by which it is selected. */
export type LabeledGraph = Pick<GraphSource, 'name' | 'labels'>;

/** Maximum number of graphs named in a message. */
const MAX_NAMED = 20;

/**
 * Returns the graphs that match the spec's label selector. An empty selector matches all graphs.
 *
 * @param unread further graphs that were not loaded; they are never returned
 * @throws GossipError `input` if the selector matches no graph in `graphs` or `unread`
 */
export function selectGraphs(
  { spec, place }: SimulationSource,
  graphs: readonly GraphSource[],
  unread: readonly LabeledGraph[] = [],
): GraphSource[] {
  const labels = Object.entries(spec.graphSelector.matchLabels);
  const isSelected = (graph: LabeledGraph) =>
    labels.every(
      ([label, value]) =>
        graph.labels[label] === value || (label === 'name' && graph.name === value),
    );
  const found = graphs.filter(isSelected);
  if (found.length === 0 && !unread.some(isSelected)) {
    throw noGraph(place, labels, graphs);
  }
  return found;
}

function noGraph(
  place: Place | string,
  labels: readonly (readonly [string, string])[],
  graphs: readonly GraphSource[],
): Error {
  const wanted = labels.map(([label, value]) => `${label}: ${value}`).join(', ');
  const names = graphs.map(({ name }) => name).slice(0, MAX_NAMED);
  const more = graphs.length > MAX_NAMED ? ' and more' : '';
  const there =
    names.length === 0
      ? 'no graph was given'
      : `the available graphs are ${names.join(', ')}${more}`;
  return inputError(`graphSelector ${wanted} matches no graph; ${there}`, {
    place,
    reason: 'NoGraph',
    field: 'spec.graphSelector',
  });
}
