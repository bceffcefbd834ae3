/**
 * The general loop: the reference implementation of gossip in rounds, for every protocol and strategy. All other loops
 * must reproduce it exactly, with the same random draws.
 */
import { reverseEdges } from '../../../graph/index.ts';
import { forget, remember } from '../../../strategies/partners/memory.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import type { DeliveryResult } from '../../model/faults/faults.ts';
import type { Behavior } from '../../model/node/behavior.ts';
import { ZERO_COUNTS } from '../../model/node/counters.ts';
import { isIdle, type Message } from '../../model/node/message.ts';
import { createEngine, type Engine } from './engine.ts';
import { createNodes, type ExecuteRound, type Nodes, type Round } from './nodes.ts';

/** An exchange in progress. The object is reused for later exchanges. */
export interface Exchange {
  initiator: number;
  partner: number;
  /** Two indexes into the graph's `neighbors`. `slot` is the edge to the partner, and `back` is the reverse edge. */
  slot: number;
  back: number;
  /** The position of this exchange among the exchanges of the round. */
  place: number;
  /** The values of the two nodes before the exchange. */
  initiatorBefore: number;
  partnerBefore: number;
  fate: DeliveryResult;
  readonly request: Message;
  readonly reply: Message;
}

/** Listener for the exchanges of a round. */
export interface Watcher {
  /**
   * Called before a node chooses its partners. `counter` identifies the turn's random draws, and `place` is the
   * position of the turn's first exchange within the round.
   */
  onTurn(node: number, counter: number, place: number, round: Round): void;
  /**
   * Called for each exchange, in order, once it is complete. In a synchronous round, the calls come after all
   * exchanges.
   */
  onExchange(exchange: Readonly<Exchange>): void;
}

/** Creates an engine that uses the general loop. */
export function createGeneral(configuration: HostConfiguration, watcher?: Watcher): Engine {
  const nodes = createNodes(configuration);
  return createEngine(configuration, nodes, (behavior) =>
    createLoop(configuration, nodes, behavior, watcher),
  );
}

/**
 * Creates the function that simulates one round. Once the initiator has written its request, an exchange has four
 * steps: `answer`, `receive`, `forgetContacts` and `conclude`. Normally an exchange completes all four steps before the
 * next exchange begins. In a synchronous round, each step is performed for all exchanges before the next step begins.
 */
function createLoop(
  { graph, schedule, aggregate }: HostConfiguration,
  { choice, order, values, participations }: Nodes,
  behavior: Behavior,
  watcher: Watcher | undefined,
): ExecuteRound {
  const { draw, drawsByPlace, hasClocks } = order;
  const { offsets, neighbors, memory } = choice;
  const { partners, hasReplies, balance, counters } = behavior;
  const reverse = memory?.reverse ?? (behavior.readsSlots ? reverseEdges(graph) : null);
  /** In a synchronous round, the number of exchanges in which each node takes part. */
  const contacts = schedule === 'synchronous' ? new Uint32Array(values.length) : null;
  const hasArrivals = hasClocks && aggregate !== 'mean';
  const exchanges: Exchange[] = [];
  let counts = { ...ZERO_COUNTS };
  let arrivals: number[] = [];
  /**
   * `place` is the position of the next exchange in the round. `waiting` is the number of exchanges that have been
   * deferred to the end of a synchronous round.
   */
  let place = 0;
  let waiting = 0;

  function answer(exchange: Exchange, round: number): void {
    const { initiator, partner, fate, request, reply } = exchange;
    const arrives = fate !== 'request lost';
    if (arrives) {
      behavior.answer(partner, exchange.back, round, request, reply);
      if (behavior.isUseful(initiator, exchange.slot, reply, fate === 'delivered')) counts.useful++;
      if (behavior.carriesRumor(reply, exchange.partnerBefore)) counts.rumors++;
    }
    counts.exchanges++;
    counts.messages += arrives && hasReplies ? 2 : 1;
    if (behavior.carriesRumor(request, exchange.initiatorBefore)) counts.rumors++;
    if (fate !== 'delivered') counts.lost++;
    participations[initiator]++;
    participations[partner] += +arrives;
    if (contacts === null) return;
    contacts[initiator]++;
    contacts[partner] += +arrives;
  }

  function receive(
    { initiator, partner, slot, back, fate, request, reply }: Exchange,
    round: number,
  ) {
    if (fate === 'request lost') return balance?.loseRequest(initiator, request.content);
    const isDelivered = fate === 'delivered';
    const busier = contacts === null ? 0 : Math.max(contacts[initiator], contacts[partner]);
    const held = balance?.heldBy(partner) ?? 0;
    behavior.receive(partner, back, round, false, request, reply, busier);
    balance?.answer(partner, held, request.content, isDelivered ? reply.content : null);
    if (hasReplies && isDelivered)
      behavior.receive(initiator, slot, round, true, reply, request, busier);
  }

  function forgetContacts({ initiator, partner, initiatorBefore, partnerBefore }: Exchange): void {
    if (memory === null) return;
    if (values[initiator] !== initiatorBefore)
      forget(memory, offsets[initiator], offsets[initiator + 1]);
    if (values[partner] !== partnerBefore) forget(memory, offsets[partner], offsets[partner + 1]);
  }

  function conclude(exchange: Exchange, round: number): void {
    const { initiator, fate, request, reply } = exchange;
    const received = fate === 'delivered' ? reply : null;
    behavior.completeAsInitiator(initiator, round, exchange.place, request, received);
    if (memory !== null) remember(memory, initiator, exchange.slot);
    if (fate !== 'request lost') {
      behavior.completeAsPartner(exchange.partner, request, reply);
      if (memory !== null) remember(memory, exchange.partner, exchange.back);
    }
    watcher?.onExchange(exchange);
  }

  function takeTurn(node: number, counter: number, current: Round): void {
    const { round, faults, final } = current;
    watcher?.onTurn(node, counter, place, current);
    const chosen = partners.choose(node, values[node], round, counter, current.turns.key);
    for (let index = 0; index < chosen; index++, place++) {
      if (waiting === exchanges.length) exchanges.push(createExchange(behavior));
      const exchange = exchanges[waiting];
      const slot = partners.slots[index];
      behavior.ask(node, slot, round, exchange.request);
      if (isIdle(exchange.request)) continue;
      const partner = neighbors[slot];
      exchange.initiator = node;
      exchange.partner = partner;
      exchange.slot = slot;
      exchange.back = reverse === null ? 0 : reverse[slot];
      exchange.place = place;
      exchange.initiatorBefore = values[node];
      exchange.partnerBefore = values[partner];
      exchange.fate = faults === null ? 'delivered' : faults.drawFate(place, node, partner);
      if (contacts !== null) {
        waiting++;
        continue;
      }
      answer(exchange, round);
      receive(exchange, round);
      forgetContacts(exchange);
      conclude(exchange, round);
      if (!hasArrivals) continue;
      if (values[node] === final && exchange.initiatorBefore !== final) arrivals.push(counter);
      if (values[partner] === final && exchange.partnerBefore !== final) arrivals.push(counter);
    }
  }

  return (current) => {
    const { round, faults } = current;
    const nodes = draw(round);
    counts = counters.of(0, round);
    arrivals = [];
    place = 0;
    waiting = 0;
    for (let turn = 0; turn < nodes.length; turn++) {
      const node = nodes[turn];
      if (offsets[node] === offsets[node + 1] || faults?.isDown(node)) continue;
      takeTurn(node, drawsByPlace ? turn : node, current);
    }
    contacts?.fill(0);
    for (const step of [answer, receive, forgetContacts, conclude]) {
      for (let index = 0; index < waiting; index++) step(exchanges[index], round);
    }
    return { activity: { ...counters.take(0, round), arrivals } };
  };
}

function createExchange({ createMessage }: Behavior): Exchange {
  return {
    initiator: 0,
    partner: 0,
    slot: 0,
    back: 0,
    place: 0,
    initiatorBefore: 0,
    partnerBefore: 0,
    fate: 'delivered',
    request: createMessage(),
    reply: createMessage(),
  };
}
