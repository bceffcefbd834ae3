/** The default of the setting `redraw`. */
import type { GraphSource } from '../../graph/index.ts';
import type { LoadedProtocol } from '../../model/protocols/index.ts';
import { hasRandomStart } from '../networks/start.ts';
import type { SimulationSource } from '../requests/simulation.ts';
import { inferModeWith } from './model/time-settings.ts';

/**
 * Draws for each run what is drawn for the user, so that an answer and its interval do not rest on one draw. The spec
 * records it, and so means the same as a resource. Where nothing is drawn, the spec and the id stay as they are.
 *
 * @param graphs includes those that the row's algorithm is left out on, because rows must agree to be compared
 */
export function withDefaultRedraw(
  simulation: SimulationSource,
  { protocol }: LoadedProtocol,
  graphs: readonly GraphSource[],
): SimulationSource {
  const { spec, hasDefaultRedraw } = simulation;
  // Broadcasts draw their sources for each run in any case.
  const isDrawn =
    inferModeWith(spec, protocol) !== 'broadcasts' &&
    graphs.some((graph) => hasRandomStart(graph, spec));
  if (!hasDefaultRedraw || !isDrawn) return simulation;
  return { ...simulation, spec: { ...spec, redraw: 'run' } };
}
