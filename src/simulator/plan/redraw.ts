/** The default of the setting `redraw`. */
import type { GraphSource } from '../../graph/index.ts';
import { isTimedProtocol } from '../model/protocols/timed-protocol.ts';
import { hasRandomEdges } from '../model/settings.ts';
import { hasRandomStart } from '../networks/start.ts';
import type { LoadedSimulation } from '../requests/overrides.ts';
import type { SimulationSource } from '../requests/simulation.ts';
import { explainOneGraph } from './model/time-settings.ts';

/**
 * Draws for each run what is drawn for the user, so that an answer and its interval do not rest on one draw. The spec
 * records it. Where nothing is drawn, the spec and the id stay as they are.
 *
 * @param graphs includes those that the row's algorithm is left out on, because rows must agree to be compared
 * @param rows all rows of the request, for the same reason
 */
export function withDefaultRedraw(
  simulation: SimulationSource,
  { protocol: { protocol } }: LoadedSimulation,
  graphs: readonly GraphSource[],
  rows: readonly LoadedSimulation[],
): SimulationSource {
  const { spec, hasDefaultRedraw } = simulation;
  if (!hasDefaultRedraw) return simulation;
  const algorithms = rows
    .filter((row) => isTimedProtocol(row.protocol.protocol))
    .map(({ algorithm }) => algorithm);
  // Broadcasts draw their sources for each run in any case.
  const isDrawn = isTimedProtocol(protocol)
    ? hasRandomEdges(spec) && explainOneGraph(spec, algorithms) === null
    : graphs.some((graph) => hasRandomStart(graph, spec));
  return isDrawn ? { ...simulation, spec: { ...spec, redraw: 'run' } } : simulation;
}
