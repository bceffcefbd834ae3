/** Formats the state of a node service for `gossip inspect`. */
import { parametersText } from '../../../analysis/compare/samples.ts';
import type { NodeNeighbor, NodeState } from '../../../base/gen/gossip/v1/node_pb.ts';
import { formatCount, visibleLine } from '../../../base/text/index.ts';
import {
  describeHistory,
  pickProbabilities,
  picksHighest,
} from '../../../cluster/node-service/state.ts';
import { plainTable } from './table.ts';

/** Explains the asterisk after a weight, for nodes that pick the highest weights. */
export const NEXT_PICK_NOTE =
  '* would be called if the turn came now: the highest weight wins, without a draw. An incoming call can change that.';

/** Formats the weight that a strategy gives to a neighbor, with an asterisk if it is picked without a draw. */
export function weightText({
  weight,
  strategyWeight,
}: Pick<NodeNeighbor, 'weight' | 'strategyWeight'>): string {
  const text = String(Number((strategyWeight ?? weight).toPrecision(6)));
  return strategyWeight !== undefined && weight > 0 ? `${text} *` : text;
}

/** Returns the value, the history, and a table of the neighbors with their weights. */
export function nodeText(address: string, state: NodeState): string {
  const { name, algorithm, executions, execution, neighbors } = state;
  const parameters = parametersText(JSON.parse(executions[execution - 1]));
  return [
    visibleLine(`Node ${name} at ${address}: ${algorithm} ${parameters}`.trim()),
    nodeLine(state),
    `history: ${describeHistory(state)}`,
    '',
    neighborsText(neighbors),
  ].join('\n');
}

function neighborsText(neighbors: readonly NodeNeighbor[]): string {
  const rows = neighbors.map((neighbor) => [visibleLine(neighbor.name), weightText(neighbor)]);
  if (picksHighest(neighbors))
    return `${plainTable(['neighbor', 'weight'], rows, ['left', 'left'])}\n\n${NEXT_PICK_NOTE}`;
  const probabilities = pickProbabilities(neighbors);
  return plainTable(
    ['neighbor', 'weight', 'probability'],
    rows.map((row, slot) => [...row, `${(100 * probabilities[slot]).toFixed(1)} %`]),
    ['left', 'right', 'right'],
  );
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
