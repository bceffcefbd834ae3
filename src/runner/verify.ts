/** Results say which settings gave their runs, so node services must really have these settings. */

import { inputError } from '../base/errors/index.ts';
import type { NodeState } from '../base/gen/gossip/v1/node_pb.ts';
import { excerpt, quoted } from '../base/text/index.ts';
import { numberOf, reverseEdges } from '../graph/index.ts';
import type { ConnectedNode } from '../node/client.ts';
import { OPTION_VARIABLES } from '../node/variables.ts';
import { hashLearningInputs } from '../node/weights.ts';
import type { HostConfiguration } from '../simulator/model/index.ts';
import { createBehavior } from '../simulator/model/node/behavior.ts';
import { computeRunStart } from '../simulator/model/node/progress.ts';
import type { RunSetup } from '../simulator/run/executors/executor.ts';
import { createAlgorithms } from '../strategies/algorithms.ts';
import { createChoice } from '../strategies/partners/choice.ts';
import type { NodeSimulation } from './simulation.ts';

const RECONFIGURE =
  'if you started the nodes, give them the variables that "gossip configure" writes for the same settings and seed';

/** Throws GossipError `input` if a node takes its own turns. A runner calls it before it stores anything. */
export function rejectOwnClocks(nodes: readonly ConnectedNode<NodeState | null>[]): void {
  for (const { state, address } of nodes) {
    if (state?.clock === undefined) continue;
    throw inputError(
      `the node ${quoted(state.name)} at ${address} takes its own turns, so no runner can drive it: start it without GOSSIP_PERIOD`,
    );
  }
}

/** The parameters that a runner has variables for. */
const RUNNER_PARAMETERS = ['factor', 'priorPartnerFactor', 'weightingParamA'];

/** Throws GossipError `input` if nodes have another algorithm or other parameters than their runner, or than each other. */
export async function rejectOtherSettings(
  { algorithm, executions }: NodeSimulation,
  states: readonly NodeState[],
): Promise<void> {
  // This algorithm has all of these parameters. A result without a value means that the nodes had the default.
  const { parameters } = await createAlgorithms().load('betweenness_weighted_memory');
  for (const state of states) {
    if (state.algorithm !== algorithm) {
      throw inputError(
        `the node ${quoted(state.name)} would use ${state.algorithm} in runs that are stored as ${algorithm}: give the runner and all nodes the same ALGORITHM`,
      );
    }
    for (const [index, stored] of executions.entries()) {
      const used = JSON.parse(state.executions[index] ?? state.executions.at(-1));
      const name = RUNNER_PARAMETERS.find(
        (key) =>
          used[key] !== stored[key] && used[key] !== (stored[key] ?? parameters[key].default),
      );
      if (name === undefined) continue;
      const show = (value: unknown) => (value === undefined ? `no ${name}` : `${name}=${value}`);
      const variable = OPTION_VARIABLES.get(`parameters.${name}`);
      const fix =
        name in used ? `give the runner and all nodes the same ${variable}` : `unset ${variable}`;
      throw inputError(
        `the node ${quoted(state.name)} would use ${show(used[name])} in runs that are stored as ${show(stored[name])}: ${fix}`,
      );
    }
  }
  for (const problem of findOtherAlgorithms(states)) throw inputError(problem);
}

/** Yields a problem if the nodes differ in their algorithm or its parameters. */
export function* findOtherAlgorithms([first, ...others]: readonly NodeState[]): Generator<string> {
  const describe = ({ algorithm, executions }: NodeState) =>
    [algorithm, ...executions.filter((parameters) => parameters !== '{}')].join(' ');
  const other = others.find((state) => describe(state) !== describe(first));
  if (other === undefined) return;
  yield `the node ${quoted(first.name)} uses ${describe(first)}, but ${quoted(other.name)} uses ${describe(other)}: start all nodes with the same ALGORITHM and parameters`;
}

/** Throws GossipError `input` unless the states at the start of a repetition are those of the plan. */
export function verifyNodes(
  states: readonly NodeState[],
  { host, origin }: RunSetup,
  repetition: number,
): void {
  const { plan, execution } = origin!;
  const { graph } = host;
  const { values, final } = computeRunStart(host, repetition);
  const choice = createChoice(graph, host, () => reverseEdges(graph));
  const { begin, partners } = createBehavior(host, choice);
  begin(repetition, values, final);
  const show = (value: unknown): string => excerpt(JSON.stringify(value));
  for (const [node, state] of states.entries()) {
    const row = [...graph.neighbors.subarray(graph.offsets[node], graph.offsets[node + 1])];
    const weights = partners.weightsOf(node, values[node], 1);
    const pairs = {
      algorithm: [state.algorithm, plan.algorithm.name],
      'number of parameter combinations': [state.executions.length, plan.executions.length],
      parameters: [
        JSON.parse(state.executions[state.execution - 1]),
        plan.executions[execution - 1],
      ],
      neighbors: [
        state.neighbors.map(({ name }) => name),
        row.map((neighbor) => states[neighbor].name),
      ],
      'start value': [state.value, values[node]],
      // The first weights of a strategy that learns do not show all that its later ones depend on.
      'hash of measures and NODE_NUMBERS': [state.learningHash, hashInputs(host, node, row)],
      weights: [
        state.neighbors.map(({ weight, strategyWeight }) => strategyWeight ?? weight),
        [...(weights.ofStrategy ?? weights)],
      ],
    };
    for (const [what, [actual, planned]] of Object.entries(pairs)) {
      if (JSON.stringify(actual) === JSON.stringify(planned)) continue;
      const causes = [RECONFIGURE];
      if (what === 'weights' && plan.algorithm.sha256 !== null)
        causes.unshift(
          'a strategy must depend only on its view and parameters, so remove any state that it keeps between calls',
        );
      throw inputError(
        `the node ${quoted(state.name)} has the ${what} ${show(actual)}, but ${plan.name} needs ${show(planned)}: ${causes.join('; ')}`,
      );
    }
  }
}

/** Returns the `learningHash` that a node must have. `row` lists its neighbors. */
function hashInputs({ graph, behavior }: HostConfiguration, node: number, row: number[]): string {
  const learning = behavior?.origin.learning;
  if (learning === undefined) return '';
  const { offsets } = graph;
  return hashLearningInputs(
    [node, ...row].map((index) => numberOf(graph, index)),
    Object.values(learning.measures).map((all) => all.subarray(offsets[node], offsets[node + 1])),
  );
}
