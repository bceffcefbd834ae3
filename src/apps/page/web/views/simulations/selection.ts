import type { Simulation } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';

/** The server's limit for one comparison. */
export const MOST_COMPARED = 16;
/** The same for a trend. */
export const MOST_IN_TREND = 500;

/** A selection for comparison: a simulation, or one of its executions on one graph. */
interface Selected {
  readonly folder: string;
  /** Empty: a graph that all selected simulations have. */
  readonly graph: string;
  /** From 1. */
  readonly execution: number;
}

/** Parses "folder" or "folder/graph/execution". */
export function parseSelected(text: string): Selected {
  const [folder, graph = '', execution = ''] = text.split('/');
  // A request has 32 bits for it.
  return { folder, graph, execution: /^[1-9]\d{0,8}$/.test(execution) ? Number(execution) : 1 };
}

/** Formats a selection for the URL, the inverse of parseSelected. */
export function selectedParam({ folder, graph, execution }: Selected): string {
  return graph === '' ? folder : `${folder}/${graph}/${execution}`;
}

/**
 * Returns the URL parameters of the comparison, or the reason why the choices cannot be compared. Simulations without a
 * selected graph are compared on the first graph that all have.
 */
export function comparisonOf(
  choices: readonly Selected[],
  simulations: readonly Pick<Simulation, 'folder' | 'graphs'>[],
): { readonly with: string[] } | { readonly problem: string } {
  const folders = new Map(simulations.map((simulation) => [simulation.folder, simulation.graphs]));
  const unknown = choices.find(({ folder }) => !folders.has(folder));
  if (unknown !== undefined) {
    return { problem: `Simulation ${unknown.folder.slice(0, 80)} does not exist.` };
  }
  const graphs = choices.map(({ folder, graph }) =>
    graph === '' ? folders.get(folder)! : [graph],
  );
  const [first = [], ...others] = graphs;
  const shared = first.find((graph) => others.every((list) => list.includes(graph)));
  if (shared === undefined) return { problem: 'These simulations have no graph in common.' };
  return { with: choices.map((choice) => selectedParam({ ...choice, graph: shared })) };
}
