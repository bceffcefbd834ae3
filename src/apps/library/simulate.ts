import type { SimulateOptions, TimedOptions } from './options.ts';
import type { GraphInput } from './read-graph.ts';
import { simulateWith, splitArguments } from './simulate-with.ts';
import type { Simulation, SimulationWithRounds, TimedSimulation } from './simulation.ts';

/** A graph and options, or options with a number of nodes or a table of them. */
type Arguments<Options> =
  | [graph: GraphInput, options: Options]
  | [options: Options & ({ readonly nodes: number } | { readonly nodeTable: unknown })];

/** Options that are played in time. A custom exchange protocol may have the name of a built-in timed one. */
type InTime =
  | { readonly latency: string }
  | { readonly period: string }
  | { readonly regions: object }
  | {
      readonly protocol: 'flood' | 'gossipsub' | 'plumtree' | 'swim' | 'hyparview';
      readonly protocols?: never;
    }
  | { readonly protocol: `${string}+${string}` };

/**
 * Plays gossip in memory, on a graph or on a number of `nodes`. The same seed gives the rows that `gossip run` writes to
 * `runs.csv`, on Node, on Deno and in browsers. With `latency`, `period` or a timed protocol, it plays in time.
 *
 * @throws GossipError that names the option, or the line of the graph, if something is invalid; the signal's reason if it
 * aborts
 */
export function simulate(
  ...given: Arguments<SimulateOptions & { readonly rounds: true }>
): Promise<SimulationWithRounds>;
export function simulate(...given: Arguments<TimedOptions & InTime>): Promise<TimedSimulation>;
export function simulate(...given: Arguments<SimulateOptions>): Promise<Simulation>;
/** Only options with a custom timed protocol get this far. */
export function simulate(...given: Arguments<TimedOptions>): Promise<TimedSimulation>;
export function simulate(graph: GraphInput, options?: SimulateOptions): Promise<Simulation>;
export function simulate(
  first: GraphInput | TimedOptions,
  options?: TimedOptions,
): Promise<Simulation | TimedSimulation> {
  return simulateWith(...splitArguments(first, options), () => {});
}
