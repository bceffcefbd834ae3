/** Formats the state of a node service for `gossip inspect`. */
import { parametersText } from '../../../analysis/compare/samples.ts';
import type { NodeState } from '../../../base/gen/gossip/v1/node_pb.ts';
import { formatCount, visibleLine } from '../../../base/text/index.ts';
import { describeHistory, pickProbabilities } from '../../../cluster/node-service/state.ts';
import { plainTable } from './table.ts';

/** Returns the value, the history, and a table of the neighbors with their weights. */
export function nodeText(address: string, state: NodeState): string {
  const { name, algorithm, executions, execution, neighbors } = state;
  const parameters = parametersText(JSON.parse(executions[execution - 1]));
  const probabilities = pickProbabilities(neighbors);
  return [
    visibleLine(`Node ${name} at ${address}: ${algorithm} ${parameters}`.trim()),
    nodeLine(state),
    `history: ${describeHistory(state)}`,
    '',
    plainTable(
      ['neighbor', 'weight', 'probability'],
      neighbors.map(({ name, weight }, slot) => [
        visibleLine(name),
        String(Number(weight.toPrecision(6))),
        `${(100 * probabilities[slot]).toFixed(1)} %`,
      ]),
      ['left', 'right', 'right'],
    ),
  ].join('\n');
}

/** Returns the run and the value in one line, with the latest problem, if any. */
export function nodeLine({
  executions,
  execution,
  repetition,
  value,
  participations,
  problem,
}: NodeState): string {
  const run = `${executions.length > 1 ? `execution ${execution}, ` : ''}repetition ${repetition}`;
  const line = `${run}; value ${value} after ${formatCount(participations, 'exchange')}`;
  return problem === '' ? line : `${line}; ${visibleLine(problem)}`;
}
