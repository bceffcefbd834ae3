import type { SimulateOptions, TimedOptions } from './options.ts';
import type { GraphInput } from './read-graph.ts';
import { simulateWith, splitArguments } from './simulate-with.ts';
import type { Simulation, SimulationWithRounds, TimedSimulation } from './simulation.ts';

/** Either a graph and options, or only options that include `nodes` or `nodeTable`. */
type Arguments<Options> =
  | [graph: GraphInput, options: Options]
  | [options: Options & ({ readonly nodes: number } | { readonly nodeTable: unknown })];

/**
 * Options that make a simulation timed. A built-in protocol name counts only without `protocols`, because a custom
 * exchange protocol may reuse the name.
 */
type TimedTrigger =
  | { readonly latency: string }
  | { readonly period: string }
  | { readonly regions: object }
  | {
      readonly protocol: 'flood' | 'gossipsub' | 'plumtree' | 'swim' | 'hyparview';
      readonly protocols?: never;
    }
  | { readonly protocol: `${string}+${string}` };

/**
 * Simulates gossip in memory, on a graph or on a number of `nodes`. With the same seed, it returns the rows that
 * `gossip run` writes to `runs.csv`, whether on Node, on Deno or in a browser. With `latency`, `period` or a timed
 * protocol, the simulation is timed.
 *
 * @throws GossipError that names the invalid option, or the invalid line of the graph. If the signal aborts, throws its
 * reason.
 */
export function simulate(
  ...given: Arguments<SimulateOptions & { readonly rounds: true }>
): Promise<SimulationWithRounds>;
export function simulate(
  ...given: Arguments<TimedOptions & TimedTrigger>
): Promise<TimedSimulation>;
export function simulate(...given: Arguments<SimulateOptions>): Promise<Simulation>;
/** The overload for options with a custom timed protocol, which match none of the overloads above. */
export function simulate(...given: Arguments<TimedOptions>): Promise<TimedSimulation>;
export function simulate(graph: GraphInput, options?: SimulateOptions): Promise<Simulation>;
export function simulate(
  first: GraphInput | TimedOptions,
  options?: TimedOptions,
): Promise<Simulation | TimedSimulation> {
  return simulateWith(...splitArguments(first, options), () => {});
}
