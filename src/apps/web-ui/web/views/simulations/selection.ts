import type { Simulation } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { placeLink } from '../../place.ts';

/** The maximum number of (execution, graph) pairs that the server ranks run by run. */
export const MAX_RANKED = 16;
/** The maximum number of selections that the server accepts in one comparison. */
export const MAX_SELECTED = 500;

/** A selection for comparison: a simulation, or one or all of its executions on one graph. */
interface Selected {
  readonly folder: string;
  /** The name of the graph. An empty string selects all executions on all graphs. */
  readonly graph: string;
  /** The number of the execution, starting at 1, or 0 for all executions. */
  readonly execution: number;
}

/** Parses "folder", "folder/graph/all" or "folder/graph/execution". */
export function parseSelected(text: string): Selected {
  const [folder, graph = '', execution = ''] = text.split('/');
  if (graph === '' || execution === 'all') return { folder, graph, execution: 0 };
  // Allow at most 9 digits, because the execution is a 32-bit field in requests.
  return { folder, graph, execution: /^[1-9]\d{0,8}$/.test(execution) ? Number(execution) : 1 };
}

/** Formats a selection for the URL, the inverse of parseSelected. */
export function selectedParam({ folder, graph, execution }: Selected): string {
  return graph === '' ? folder : `${folder}/${graph}/${execution || 'all'}`;
}

/** Returns the selections that cover a simulation on some of its graphs. */
export function selectOnGraphs(
  { folder, graphs }: Pick<Simulation, 'folder' | 'graphs'>,
  wanted: readonly string[],
): string[] {
  if (wanted.length === graphs.length) return [folder];
  return wanted.map((graph) => selectedParam({ folder, graph, execution: 0 }));
}

/** Returns the distinct selections in the URL parameter `with`. */
export function parseSelections(params: URLSearchParams): string[] {
  const list = params.getAll('with').map((text) => selectedParam(parseSelected(text)));
  return [...new Set(list)].slice(0, MAX_SELECTED);
}

/** Returns the link to a run of an execution, in the view for its kind. */
export function watchLink(
  { folder, graph, execution }: Selected,
  isTimed: boolean,
  run = 1,
): string {
  return placeLink(isTimed ? 'time' : 'run', { simulation: folder, graph, execution, run });
}
