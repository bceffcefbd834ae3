/**
 * The part of the fast loop that calls a custom protocol. The WebAssembly kernel lists the exchanges and counts their
 * messages; this module applies the exchanges.
 */
import type { HostConfiguration } from '../../model/configuration.ts';
import type { NodeArrays } from '../../model/node/arrays.ts';
import { createParticipant } from '../../model/node/participants.ts';
import type { Protocol } from '../../model/protocols/protocol.ts';

/**
 * The layout of an `Exchange` record in kernel/fast/list.ts. The constants give the record's size in words, the offsets
 * of its fields, and the flag bits that say whether the request and the reply arrive.
 */
export const WORDS_PER_EXCHANGE = 6;
const NODE = 0;
const PARTNER = 1;
const SLOT = 2;
const COUNTER = 3;
const FLAGS = 5;
const REQUEST = 1;
const REPLY = 2;

/**
 * Running totals for the current round. `useful` and `rumors` are as in `Counts`. `arrived`
 * and `arrivals` track the nodes that acquired the final value. See `RoundActivity` and `ExecuteRound`.
 */
export interface RoundTally {
  useful: number;
  rumors: number;
  arrived: number;
  readonly arrivals: number[];
}

/**
 * Returns a function that applies the first `listed` exchanges in order. For speed, the returned function copies node
 * state inline instead of calling helpers. The JavaScript engine inlines only a limited amount of code into one
 * function, and that whole allowance is needed for the protocol's methods.
 */
export function createCustom(
  { aggregate, schedule }: HostConfiguration,
  protocol: Protocol,
  arrays: NodeArrays & { readonly exchanges: Uint32Array; readonly reverse: Uint32Array },
): (listed: number, final: number, tally: RoundTally) => void {
  const { exchanges, reverse, values, kept, keptForNeighbors } = arrays;
  const { node: perNode, neighbor: perNeighbor } = protocol.numbers;
  const initiatorSends = protocol.speakers !== 'partner';
  const partnerSends = protocol.speakers !== 'initiator';
  const hasArrivals = schedule === 'asynchronous' && aggregate !== 'mean';
  const initiator = createParticipant(aggregate, protocol, true);
  const partner = createParticipant(aggregate, protocol, false);
  const { said: request, kept: first, keptForNeighbor: forth } = initiator;
  const { said: reply, kept: second, keptForNeighbor: back } = partner;

  function arrive(
    at: number,
    before: number,
    after: number,
    final: number,
    tally: RoundTally,
  ): void {
    if (before === final) tally.arrived--;
    if (after !== final) return;
    tally.arrived++;
    if (hasArrivals) tally.arrivals.push(exchanges[at + COUNTER]);
  }

  return (listed, final, tally) => {
    // No value equals NaN. The conversions here and below keep checks of types and of overflow out of the loop.
    const rumor = aggregate === 'mean' ? Number.NaN : +final;
    let rumors = 0;
    for (let at = 0; at < listed * WORDS_PER_EXCHANGE; at += WORDS_PER_EXCHANGE) {
      const node = exchanges[at + NODE];
      const other = exchanges[at + PARTNER];
      const flags = exchanges[at + FLAGS];
      const nodeBefore = values[node];
      const otherBefore = values[other];
      initiator.value = nodeBefore;
      partner.value = otherBefore;
      for (let index = 0; index < perNode; index++) {
        first[index] = kept[node * perNode + index];
        second[index] = kept[other * perNode + index];
      }
      for (let index = 0; index < perNeighbor; index++) {
        forth[index] = keptForNeighbors[exchanges[at + SLOT] * perNeighbor + index];
        back[index] = keptForNeighbors[reverse[exchanges[at + SLOT]] * perNeighbor + index];
      }

      const partnerReceives = initiatorSends && (flags & REQUEST) !== 0;
      const initiatorReceives = partnerSends && (flags & REPLY) !== 0;
      if (initiatorSends) {
        protocol.say(initiator, request);
        rumors = (rumors + +(nodeBefore === rumor)) | 0;
      }
      if (partnerSends && (flags & REQUEST) !== 0) {
        protocol.say(partner, reply);
        rumors = (rumors + +(otherBefore === rumor)) | 0;
      }
      if (partnerReceives && protocol.isNews(partner, request)) tally.useful++;
      else if (initiatorReceives && protocol.isNews(initiator, reply)) tally.useful++;
      if (partnerReceives) protocol.hear(partner, request);
      if (initiatorReceives) protocol.hear(initiator, reply);

      values[node] = initiator.value;
      values[other] = partner.value;
      for (let index = 0; index < perNode; index++) {
        kept[node * perNode + index] = first[index];
        kept[other * perNode + index] = second[index];
      }
      for (let index = 0; index < perNeighbor; index++) {
        keptForNeighbors[exchanges[at + SLOT] * perNeighbor + index] = forth[index];
        keptForNeighbors[reverse[exchanges[at + SLOT]] * perNeighbor + index] = back[index];
      }
      if (aggregate === 'mean') continue;
      if (values[node] !== nodeBefore) arrive(at, nodeBefore, values[node], final, tally);
      if (values[other] !== otherBefore) arrive(at, otherBefore, values[other], final, tally);
    }
    tally.rumors += rumors;
  };
}
