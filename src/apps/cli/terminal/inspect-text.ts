import { visibleLine } from '../../../base/errors/index.ts';
import {
  type DescribeResponse,
  type ExplainResponse,
  Fate,
  type InspectResponse,
  type LastExchange,
  type Neighbor,
  type WatchResponse,
} from '../../../base/gen/gossip/v1/host_pb.ts';
import { plainTable } from './table.ts';

/** Maximum numbers of neighbors and values per line. */
const MOST_NEIGHBORS = 8;
const MOST_VALUES = 16;

/** Returns the name of the message that simulated faults lost; null: none. */
function lostMessage({ fate }: LastExchange): string | null {
  if (fate === Fate.REQUEST_LOST) return 'request';
  return fate === Fate.REPLY_LOST ? 'reply' : null;
}

/** Formats the state of a host for `gossip inspect`. */
export function hostText(address: string, host: DescribeResponse, held: InspectResponse): string {
  const { version, peerPort, nodeCount } = host;
  const lines = [`Host ${address}: gossip ${visibleLine(version)}, peer port ${peerPort}`];
  if (host.epoch === 0n) return [...lines, 'not configured yet'].join('\n');
  if (held.nodes.length === 0) return [...lines, 'configured; no run started yet'].join('\n');
  lines.push(
    `epoch ${held.epoch}, repetition ${held.repetition}, round ${held.round}; ${held.nodes.length} of ${nodeCount} nodes`,
    '',
    plainTable(
      ['node', 'value', 'participations', 'weights of its neighbors', 'last exchange'],
      held.nodes.map(({ name, value, participations, neighbors, lastExchange }) => [
        visibleLine(name),
        String(value),
        String(participations),
        weightsText(neighbors),
        lastExchange === undefined ? '-' : exchangeText(lastExchange),
      ]),
      ['left', 'right', 'right', 'left', 'left'],
    ),
  );
  return lines.join('\n');
}

/** Formats the explanation of a node's choice for `gossip inspect --why`. */
export function explanationText(explained: ExplainResponse): string {
  const exchange = explained.exchange!;
  const { round, turn, otherName, valueBefore, valueAfter } = exchange;
  const sum = explained.neighbors.reduce((sum, { weight }) => sum + weight, 0);
  const share = (weight: number) => (sum > 0 ? weight / sum : 1 / explained.neighbors.length);
  const changed =
    valueBefore === valueAfter
      ? `kept its ${valueAfter}`
      : `went from ${valueBefore} to ${valueAfter}`;
  const lost = lostMessage(exchange);
  return [
    `Node ${visibleLine(explained.name)} picked ${visibleLine(otherName)} in round ${round}, turn ${turn}, and ${changed}.${lost === null ? '' : ` The ${lost} was lost (simulated fault).`}`,
    '',
    plainTable(
      ['neighbor', 'weight', 'probability', ''],
      explained.neighbors.map(({ name, weight, node }) => [
        visibleLine(name),
        String(weight),
        `${(100 * share(weight)).toFixed(1)} %`,
        node === exchange.other ? 'picked' : '',
      ]),
      ['left', 'right', 'right', 'left'],
    ),
    '',
    `${explained.draws.length > 1 ? 'Draws' : 'Draw'}: ${visibleLine(explained.derivation)}.`,
  ].join('\n');
}

/**
 * Formats a round as one line for `gossip inspect --watch`.
 *
 * @param names the names of the nodes by number
 */
export function roundText(
  { repetition, round, nodes }: WatchResponse,
  names: ReadonlyMap<number, string>,
): string {
  const values = nodes
    .slice(0, MOST_VALUES)
    .map(({ node, value }) => `${visibleLine(names.get(node) ?? String(node))}: ${value}`);
  const all =
    nodes.length > MOST_VALUES
      ? [`${new Set(nodes.map(({ value }) => value)).size} values among ${nodes.length} nodes`]
      : [];
  return [
    `repetition ${repetition}, round ${round}`,
    ...all,
    values.join(', ') + (all.length > 0 ? ' …' : ''),
  ].join('; ');
}

function weightsText(neighbors: readonly Neighbor[]): string {
  const some = neighbors
    .slice(0, MOST_NEIGHBORS)
    .map(({ name, weight }) => `${visibleLine(name)}: ${Number(weight.toPrecision(6))}`);
  const more = neighbors.length - some.length;
  return some.join(', ') + (more > 0 ? `, … ${more} more` : '');
}

function exchangeText(exchange: LastExchange): string {
  const { round, initiated, otherName, valueBefore, valueAfter } = exchange;
  const who = initiated
    ? `picked ${visibleLine(otherName)}`
    : `picked by ${visibleLine(otherName)}`;
  const lost = lostMessage(exchange);
  return `round ${round}, ${who}, ${valueBefore} to ${valueAfter}${lost === null ? '' : `, ${lost} lost`}`;
}
