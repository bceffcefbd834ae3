import type { Fate } from '../../../../../../base/gen/gossip/v1/host_pb.ts';
import type { GetExchangesResponse } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatNumber } from '../../../charts/axis.ts';
import { describeLoss } from '../words.ts';

/** The exchanges of a round, in order. */
export type Exchanges = Omit<GetExchangesResponse, '$typeName'>;

/** An exchange, with the values of its two nodes. */
export interface Exchange {
  readonly initiator: number;
  readonly partner: number;
  readonly before: readonly [initiator: number, partner: number];
  readonly after: readonly [initiator: number, partner: number];
  /** Absent without simulated faults. */
  readonly fate?: Fate;
}

/** Returns the exchange at an index, from 0. */
export function exchangeAt(exchanges: Exchanges, index: number): Exchange {
  return {
    initiator: exchanges.initiators[index],
    partner: exchanges.partners[index],
    before: [exchanges.initiatorsBefore[index], exchanges.partnersBefore[index]],
    after: [exchanges.initiatorsAfter[index], exchanges.partnersAfter[index]],
    fate: exchanges.fates[index],
  };
}

/** Applies the first `count` exchanges to the values of the nodes. */
export function applyExchanges(values: Float64Array, exchanges: Exchanges, count: number): void {
  for (let index = 0; index < count; index++) {
    values[exchanges.initiators[index]] = exchanges.initiatorsAfter[index];
    values[exchanges.partners[index]] = exchanges.partnersAfter[index];
  }
}

/** Describes an exchange: "12 asked 33: 7 and 2 → 2". `atOnce`: all exchanges of a round take effect at its end. */
export function exchangeText(
  { initiator, partner, before, after, fate }: Exchange,
  names: readonly string[],
  atOnce: boolean,
): string {
  const [mine, theirs] = after.map(formatNumber);
  const held = before.map(formatNumber).join(' and ');
  const result = mine === theirs ? mine : `${mine} and ${theirs}`;
  const when = atOnce ? ' at the end of the round' : '';
  return `${names[initiator]} asked ${names[partner]}: ${held} → ${result}${when}${describeLoss(fate)}`;
}
