import type { SimulateOptions } from './options.ts';
import type { GraphInput } from './read-graph.ts';
import { simulateWith } from './simulate-with.ts';
import type { Simulation, SimulationWithRounds } from './simulation.ts';

/**
 * Plays gossip on a graph in memory. The same seed gives the rows that `gossip run` writes to `runs.csv`, on Node, on Deno
 * and in browsers.
 *
 * @throws GossipError that names the option, or the line of the graph, if something is invalid; the signal's reason if it
 * aborts
 */
export function simulate(
  graph: GraphInput,
  options: SimulateOptions & { readonly rounds: true },
): Promise<SimulationWithRounds>;
export function simulate(graph: GraphInput, options?: SimulateOptions): Promise<Simulation>;
export function simulate(
  graph: GraphInput,
  options: SimulateOptions = {},
): Promise<Simulation | SimulationWithRounds> {
  return simulateWith(graph, options, () => {});
}
