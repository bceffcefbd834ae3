import type { SimulateOptions, Sweep, SweepOptions, TimedOptions } from './options.ts';
import type { GraphInput } from './read-graph.ts';
import { simulateWith, splitArguments } from './simulate-with.ts';
import type { Simulation, SimulationWithRounds, TimedSimulation } from './simulation.ts';

/** Either a graph and options, or only options that include `nodes` or `nodeTable`. */
type Arguments<Options> =
  | [graph: GraphInput, options: Options]
  | [options: Options & ({ readonly nodes: Sweep<number> } | { readonly nodeTable: unknown })];

/**
 * The options whose presence makes a simulation timed. The name of a built-in timed protocol counts only if the option
 * `protocols` is absent, because `protocols` may define a custom exchange protocol with the same name.
 */
type TimedTrigger =
  | { readonly latency: string }
  | { readonly period: string }
  | { readonly regions: object }
  | {
      readonly protocol: 'flood' | 'gossipsub' | 'plumtree' | 'swim' | 'hyparview' | 'scuttlebutt';
      readonly protocols?: never;
    }
  | { readonly protocol: `${string}+${string}` };

/**
 * Simulates gossip in memory, on a graph or on a number of `nodes`. For the same seed, it returns the same rows that
 * the command `gossip run` writes to `runs.csv`. The rows are identical on Node, on Deno and in browsers. The
 * simulation is timed if the options include `latency`, `period` or a timed protocol.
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
/** The overload for a custom timed protocol. Options that contain such a protocol match none of the overloads above. */
export function simulate(...given: Arguments<TimedOptions>): Promise<TimedSimulation>;
/** The overload for lists of values, whose rows may be of both kinds. */
export function simulate(...given: Arguments<SweepOptions>): Promise<Simulation | TimedSimulation>;
export function simulate(graph: GraphInput, options?: SimulateOptions): Promise<Simulation>;
export function simulate(
  first: GraphInput | SweepOptions,
  options?: SweepOptions,
): Promise<Simulation | TimedSimulation> {
  return simulateWith(...splitArguments(first, options));
}
