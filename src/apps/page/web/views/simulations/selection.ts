import type { Simulation } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';

/** The maximum number of (execution, graph) pairs that the server accepts in one comparison. */
export const MAX_COMPARED = 16;
/** The maximum number of simulations that the server accepts in one trend. */
export const MAX_IN_TREND = 500;

/** A selection for comparison: a simulation, or one of its executions on one graph. */
interface Selected {
  readonly folder: string;
  /** The name of the graph. An empty string selects a graph that all selected simulations share. */
  readonly graph: string;
  /** The number of the execution, starting at 1. */
  readonly execution: number;
}

/** Parses "folder" or "folder/graph/execution". */
export function parseSelected(text: string): Selected {
  const [folder, graph = '', execution = ''] = text.split('/');
  // Allow at most 9 digits, because the execution is a 32-bit field in requests.
  return { folder, graph, execution: /^[1-9]\d{0,8}$/.test(execution) ? Number(execution) : 1 };
}

/** Formats a selection for the URL, the inverse of parseSelected. */
export function selectedParam({ folder, graph, execution }: Selected): string {
  return graph === '' ? folder : `${folder}/${graph}/${execution}`;
}

/**
 * Returns the values to put in the URL parameter `with` in order to compare the selected simulations. If the
 * simulations cannot be compared, returns the reason instead. If the selections name no graph, the comparison uses the
 * first graph that all the simulations share.
 */
export function resolveComparison(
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
