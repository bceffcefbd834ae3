/** What runners, the terminal and the web UI derive from the state of a node. */
import type { NodeState } from '../base/gen/gossip/v1/node_pb.ts';
import { PLANNED } from '../strategies/builtin/timetable.ts';

/** The counts of `NodeState` are uint32, which a node on its own clock can outgrow. */
export const COUNT_MODULUS = 2 ** 32;

export function pickProbabilities(neighbors: readonly { readonly weight: number }[]): number[] {
  const sum = neighbors.reduce((sum, { weight }) => sum + weight, 0);
  return neighbors.map(({ weight }) => (sum > 0 ? weight / sum : 1 / neighbors.length));
}

/** Whether a node with these neighbors picks those with the highest weights, instead of drawing. */
export function picksHighest(neighbors: readonly { readonly strategyWeight?: number }[]): boolean {
  return neighbors[0]?.strategyWeight !== undefined;
}

/** Formats a weight as a number, unless it only marks the call that a timetable has planned. */
export function formatWeight(weight: number, format: (weight: number) => string = String): string {
  return weight === PLANNED ? 'planned' : format(weight);
}

/** Lists the values of the node in this run. The text begins with "…" if the state lacks the earliest ones. */
export function describeHistory({ history, participations }: NodeState): string {
  return [...(history.length > participations ? [] : ['…']), ...history].join(', ');
}

/** Whether all nodes take their own turns. */
export function haveClocks(nodes: readonly NodeState[]): boolean {
  return nodes.every(({ clock }) => clock !== undefined);
}

/** Whether a node has entries and members, and answers calls on them without a wait. */
export function isReady({ clock }: NodeState): boolean {
  return clock !== undefined && clock.readinessProblem === undefined;
}

export function findMinimum(nodes: readonly NodeState[]): number {
  return nodes.reduce((minimum, { value }) => Math.min(minimum, value), Infinity);
}

/** Returns the index of each node by its name. Of nodes with the same name, the last one counts. */
export function indexNames(nodes: readonly NodeState[]): Map<string, number> {
  return new Map(nodes.map(({ name }, index) => [name, index]));
}

/**
 * Says whether the nodes that are up have the same value. They are settled if they do, or if nodes that are down keep
 * them from it. A neighbor that is not among `nodes` may still pass values on.
 */
export function assessAgreement(
  nodes: readonly NodeState[],
  isDown: readonly boolean[],
): { agree: boolean; isSettled: boolean } {
  const up = nodes.filter((_, node) => !isDown[node]);
  const indexes = indexNames(nodes);
  const isStable = ({ value, neighbors }: NodeState): boolean =>
    neighbors.every(({ name }) => {
      const neighbor = indexes.get(name);
      return neighbor !== undefined && (isDown[neighbor] || nodes[neighbor].value === value);
    });
  const agree = up.every(({ value }) => value === up[0].value);
  return { agree, isSettled: agree || up.every(isStable) };
}

/** A combination of parameters and one of its runs, both from 1. */
export type RunPosition = Pick<NodeState, 'execution' | 'repetition'>;

/** Returns the position of a node after a number of runs. It stays in the last combination of parameters. */
export function locateRun(
  earlierRuns: number,
  repetitions: number,
  executions: number,
): RunPosition {
  const finished = Math.min(Math.floor(earlierRuns / repetitions), executions - 1);
  return { execution: finished + 1, repetition: earlierRuns - finished * repetitions + 1 };
}
