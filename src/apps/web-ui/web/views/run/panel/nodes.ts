import type { LastExchange, Neighbor } from '../../../../../../base/gen/gossip/v1/host_pb.ts';
import type { GetNodeResponse } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatWeight } from '../../../../../../node/state.ts';
import { foldForSearch } from '../../../../search.ts';
import { formatNumber } from '../../../charts/axis.ts';
import { shortName } from '../../../graph/names.ts';
import { type Paint, stateOf, valueText } from '../../../graph/paint.ts';
import type { Exchanges } from '../playback/exchanges.ts';

/**
 * Searches nodes by name, ignoring case and accents. The name as it was typed comes first, then other whole names, then
 * prefix matches, then substring matches.
 */
export function findNodes(names: readonly string[], typed: string, limit: number): number[] {
  const text = typed.trim();
  const wanted = foldForSearch(text);
  if (wanted === '') return [];
  const ranks: number[][] = [[], [], [], []];
  for (const [node, name] of names.entries()) {
    const folded = foldForSearch(name);
    if (!folded.includes(wanted)) continue;
    const rank = [name === text, folded === wanted, folded.startsWith(wanted), true].indexOf(true);
    if (ranks[rank].length < limit) ranks[rank].push(node);
  }
  return ranks.flat().slice(0, limit);
}

/** A neighbor of a node, with the exchanges between the two so far. */
export interface NeighborRow {
  readonly node: number;
  readonly name: string;
  readonly weight: number;
  /** The probability that the node selects this neighbor next, from 0 to 1. In an epidemic, it is beta. */
  readonly chance: number;
  /** See `readWeight`. */
  readonly isNext?: boolean;
  /** `asked` counts the exchanges that the node initiated, and `answered` counts those that the neighbor initiated. */
  readonly asked: number;
  readonly answered: number;
  /** The round of the most recent exchange between the node and this neighbor, or null if there has been none. */
  readonly lastRound: number | null;
}

/**
 * Returns the weight that a strategy gives to a neighbor. If the strategy picks the highest weights instead of drawing,
 * `isNext` says whether it picks this neighbor.
 */
export function readWeight({
  weight,
  strategyWeight,
}: Pick<Neighbor, 'weight' | 'strategyWeight'>): Pick<NeighborRow, 'weight' | 'isNext'> {
  return strategyWeight === undefined ? { weight } : { weight: strategyWeight, isNext: weight > 0 };
}

/** Formats the weight of a neighbor. */
export function weightText({ weight }: Pick<NeighborRow, 'weight'>): string {
  return formatWeight(weight, formatNumber);
}

/** Returns a node's neighbors, sorted by descending probability of being selected next, and then by weight. */
export function neighborRows({
  neighbors,
  meetings,
  beta,
}: Pick<GetNodeResponse, 'neighbors' | 'meetings' | 'beta'>): NeighborRow[] {
  const met = new Map(meetings.map((meeting) => [meeting.node, meeting]));
  // Divide all weights by the largest weight, because the sum of large weights could overflow.
  const greatest = neighbors.reduce((max, { weight }) => Math.max(max, weight), 0);
  const sum = neighbors.reduce(
    (total, { weight }) => total + (greatest === 0 ? 1 : weight / greatest),
    0,
  );
  return neighbors
    .map(({ node, name, weight, strategyWeight }) => ({
      node,
      name,
      ...readWeight({ weight, strategyWeight }),
      chance: beta ?? (greatest === 0 ? 1 : weight / greatest) / sum,
      asked: met.get(node)?.initiated ?? 0,
      answered: met.get(node)?.answered ?? 0,
      lastRound: met.get(node)?.lastRound ?? null,
    }))
    .sort((a, b) => b.chance - a.chance || b.weight - a.weight || a.node - b.node);
}

/**
 * Returns the rounds in which a node learns or forgets a rumor. Each entry also has the first words of a sentence that
 * describes the change.
 *
 * @param values the node's value in each round, or null for a round that the history omits
 * @param rumor the value of nodes that know the rumor
 */
export function findRumorChanges(
  values: readonly (number | null)[],
  rumor: number,
): { round: number; text: string }[] {
  let knows = false;
  return values.flatMap((value, round) => {
    if (value === null || (value === rumor) === knows) return [];
    knows = !knows;
    const when = values[round - 1] === null ? 'by' : 'in';
    const text =
      round === 0
        ? 'It knows the rumor from'
        : `It ${knows ? 'learns' : 'forgets'} the rumor ${when}`;
    return { round, text };
  });
}

/** The values of an exchange that a node has initiated. */
type OwnExchange = Pick<LastExchange, 'other' | 'otherName' | 'valueBefore' | 'valueAfter'>;

/** Describes how an exchange changed the value of its initiator. */
export function describeValueChange({ valueBefore, valueAfter }: OwnExchange): string {
  const [before, after] = [valueBefore, valueAfter].map(formatNumber);
  return `This node’s value ${before === after ? `stayed ${after}` : `went from ${before} to ${after}`}.`;
}

/**
 * Returns the partner's values before and after a node's last exchange with it, or undefined if there is none.
 *
 * @param done how many of the round's exchanges have taken place; 0 for all
 */
export function findPartnerValues(
  exchanges: Exchanges,
  [node, partner]: readonly [number, number],
  done: number,
): readonly [before: number, after: number] | undefined {
  for (let index = (done || exchanges.initiators.length) - 1; index >= 0; index--) {
    if (exchanges.initiators[index] === node && exchanges.partners[index] === partner)
      return [exchanges.partnersBefore[index], exchanges.partnersAfter[index]];
  }
  return undefined;
}

/**
 * Says who knew the rumor before an exchange, and who learned it. Without the partner's values, it speaks only of the
 * initiator.
 *
 * @param isAtOnce whether the values are those at the start and the end of the round, which other exchanges change too
 */
export function describeRumorExchange(
  { otherName, valueBefore, valueAfter }: OwnExchange,
  partnerValues: readonly [before: number, after: number] | undefined,
  rumor: number,
  isAtOnce: boolean,
): string {
  const learns = (value: number): string => (value === rumor ? 'learned' : 'did not learn');
  const end = isAtOnce ? ' in that round.' : '.';
  const knew = valueBefore === rumor;
  if (partnerValues === undefined)
    return knew ? 'This node knew the rumor.' : `This node ${learns(valueAfter)} the rumor${end}`;
  const [before, after] = partnerValues;
  if (knew === (before === rumor))
    return knew ? 'Both knew the rumor already.' : 'Neither knew the rumor.';
  const partner = shortName(otherName);
  return knew
    ? `This node knew the rumor, and ${partner} ${learns(after)} it${end}`
    : `${partner} knew the rumor, and this node ${learns(valueAfter)} it${end}`;
}

/** Formats a probability as a percentage with 3 significant digits. */
export function percent(share: number): string {
  return `${Number((100 * share).toPrecision(3))} %`;
}

/**
 * Returns the values of all nodes as CSV records, with a header. The numbers of a rumor mean nothing, so it gets the
 * words of the table.
 */
export function valueRecords(
  names: readonly string[],
  values: ArrayLike<number>,
  rumor: number | null,
  paint: Pick<Paint, 'held' | 'active'>,
): (string | number)[][] {
  if (rumor === null)
    return [['node', 'value'], ...names.map((name, node) => [name, values[node]])];
  const textOf = (node: number): string => stateOf(paint, node) ?? valueText(values[node], rumor);
  return [['node', 'rumor'], ...names.map((name, node) => [name, textOf(node)])];
}
