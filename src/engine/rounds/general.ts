import type { Key } from '../../base/random/index.ts';
import type { Fate } from '../../model/faults/faults.ts';
import type { Behavior } from '../../model/node/behavior.ts';
import { isIdle, type Message } from '../../model/node/message.ts';
import type { Played } from '../../model/node/progress.ts';
import { forget, remember } from '../../model/partners/memory.ts';
import type { Schedule } from '../../model/schedule/schedule.ts';
import { createTurns } from '../../model/schedule/turns.ts';
import type { Engine } from './engine.ts';

/** Creates the player of rounds for a schedule, with everything that nodes can do. */
export function createEach(engine: Engine, behavior: Behavior, schedule: Schedule): PlayEach {
  return schedule === 'synchronous'
    ? createEachAtOnce(engine, behavior)
    : createEachInTurn(engine, behavior);
}

/** Listener for the exchanges of a round. */
export interface Watcher {
  /** Called before a node chooses its partners. `place` is that of its first exchange in the round. */
  onTurn(node: number, round: number, counter: number, place: number): void;
  /**
   * Called after each exchange, in order; in a synchronous round, after all of them. The arguments are its place in the
   * round, the two nodes, their values before it, and what happened to its messages.
   */
  onExchange(
    place: number,
    initiator: number,
    partner: number,
    initiatorBefore: number,
    partnerBefore: number,
    fate: Fate,
  ): void;
}

/** Plays a round whose picks have this key. */
export type PlayEach = (key: Key, round: number, watcher: Watcher | null) => Played;

/** Number of turns that are prepared at a time. */
const BLOCK = 512;

/**
 * Creates a player of rounds exchange by exchange, each of which takes effect immediately, with everything that nodes
 * can do.
 */
function createEachInTurn(
  { nodes, order, reverse, beginFaults }: Engine,
  behavior: Behavior,
): PlayEach {
  const { choice, values, participations } = nodes;
  const { offsets, neighbors, memory } = choice;
  const { partners, hasReplies, balance, counters } = behavior;
  const request = behavior.createMessage();
  const reply = behavior.createMessage();
  const block = createTurns(Math.min(BLOCK, values.length));
  const hasArrivals = order.hasClocks && nodes.aggregate !== 'mean';

  return (key, round, watcher) => {
    const { final } = nodes;
    const faults = beginFaults(round);
    const arrivals: number[] = [];
    /** The place of the next exchange in the round. */
    let place = 0;
    const counts = counters.of(0, round);
    if (faults !== null) behavior.restartAll(faults);
    for (let next = 0; next < order.places; ) {
      next = order.take(block, next);
      for (let turn = 0; turn < block.count; turn++) {
        const node = block.initiators[turn];
        const counter = block.counters[turn];
        if (faults?.isDown(node)) continue;
        watcher?.onTurn(node, round, counter, place);
        const count = partners.choose(node, values[node], round, counter, key);
        for (let index = 0; index < count; index++, place++) {
          const slot = partners.slots[index];
          behavior.ask(node, slot, round, request);
          if (isIdle(request)) continue;
          const partner = neighbors[slot];
          const back = reverse[slot];
          const own = values[node];
          const other = values[partner];
          const fate = faults === null ? 'delivered' : faults.fateOf(place, node, partner);
          counts.exchanges++;
          counts.messages++;
          participations[node]++;
          if (fate === 'request lost') {
            counts.lost++;
            balance?.loseRequest(node, request.content);
            counts.rumors += behavior.countRumors(request, null);
            behavior.concludeAsked(node, round, place, request, null);
            if (memory !== null) remember(memory, slot);
            watcher?.onExchange(place, node, partner, own, other, fate);
            continue;
          }
          participations[partner]++;
          behavior.answer(partner, back, round, request, reply);
          const isHeard = fate === 'delivered';
          if (behavior.isUseful(node, slot, reply, isHeard)) counts.useful++;
          const held = balance?.heldBy(partner) ?? 0;
          behavior.hear(partner, back, round, false, request, reply, 0);
          balance?.answer(partner, held, request.content, isHeard ? reply.content : null);
          if (hasReplies) {
            counts.messages++;
            if (isHeard) behavior.hear(node, slot, round, true, reply, request, 0);
            else counts.lost++;
          }
          behavior.concludeAsked(node, round, place, request, isHeard ? reply : null);
          behavior.concludeAnswered(partner, request, reply);
          counts.rumors += behavior.countRumors(request, reply);
          if (hasArrivals) {
            if (values[node] === final && own !== final) arrivals.push(counter);
            if (values[partner] === final && other !== final) arrivals.push(counter);
          }
          if (memory !== null) {
            if (values[node] !== own) forget(memory, offsets[node], offsets[node + 1]);
            if (values[partner] !== other) forget(memory, offsets[partner], offsets[partner + 1]);
            remember(memory, slot);
            remember(memory, back);
          }
          watcher?.onExchange(place, node, partner, own, other, fate);
        }
      }
    }
    behavior.endRound(0, values.length, round);
    return { ...counters.take(0, round), arrivals };
  };
}

/** An exchange of a synchronous round. The objects are used again in later rounds. */
interface Exchange {
  initiator: number;
  slot: number;
  place: number;
  fate: Fate;
  readonly request: Message;
  readonly reply: Message;
}

/**
 * Creates a player of synchronous rounds with everything that nodes can do: all nodes choose partners and speak by their
 * state at the start of the round, and then hear in the order of turns.
 */
function createEachAtOnce(
  { nodes, order, reverse, beginFaults }: Engine,
  behavior: Behavior,
): PlayEach {
  const { choice, values, participations } = nodes;
  const { offsets, neighbors, memory } = choice;
  const { partners, hasReplies, balance, counters } = behavior;
  const turns = createTurns(values.length);
  const before = new Float64Array(values.length);
  const contacts = new Uint32Array(values.length);
  const exchanges: Exchange[] = [];

  /** Returns the next exchange to fill in. */
  function exchangeAt(index: number): Exchange {
    exchanges[index] ??= {
      ...{ initiator: 0, slot: 0, place: 0, fate: 'delivered' },
      request: behavior.createMessage(),
      reply: behavior.createMessage(),
    };
    return exchanges[index];
  }

  return (key, round, watcher) => {
    const faults = beginFaults(round);
    if (faults !== null) behavior.restartAll(faults);
    before.set(values);
    contacts.fill(0);
    let place = 0;
    let count = 0;
    const counts = counters.of(0, round);
    order.take(turns, 0);
    for (let turn = 0; turn < turns.count; turn++) {
      const initiator = turns.initiators[turn];
      if (faults?.isDown(initiator)) continue;
      watcher?.onTurn(initiator, round, turns.counters[turn], place);
      const chosen = partners.choose(
        initiator,
        before[initiator],
        round,
        turns.counters[turn],
        key,
      );
      for (let index = 0; index < chosen; index++, place++) {
        const slot = partners.slots[index];
        const exchange = exchangeAt(count);
        behavior.ask(initiator, slot, round, exchange.request);
        if (isIdle(exchange.request)) continue;
        exchange.initiator = initiator;
        exchange.slot = slot;
        exchange.place = place;
        exchange.fate =
          faults === null ? 'delivered' : faults.fateOf(place, initiator, neighbors[slot]);
        contacts[initiator]++;
        if (exchange.fate !== 'request lost') contacts[neighbors[slot]]++;
        count++;
      }
    }
    for (let index = 0; index < count; index++) {
      const { initiator, slot, fate, request, reply } = exchanges[index];
      counts.exchanges++;
      counts.messages++;
      if (fate === 'request lost') {
        counts.lost++;
        counts.rumors += behavior.countRumors(request, null);
        continue;
      }
      behavior.answer(neighbors[slot], reverse[slot], round, request, reply);
      if (behavior.isUseful(initiator, slot, reply, fate === 'delivered')) counts.useful++;
      if (hasReplies) counts.messages++;
      if (fate === 'reply lost') counts.lost++;
      counts.rumors += behavior.countRumors(request, reply);
    }
    for (let index = 0; index < count; index++) {
      const { initiator, slot, fate, request, reply } = exchanges[index];
      if (fate === 'request lost') {
        balance?.loseRequest(initiator, request.content);
        continue;
      }
      const partner = neighbors[slot];
      const busier = Math.max(contacts[initiator], contacts[partner]);
      const isLost = fate === 'reply lost';
      const held = balance?.heldBy(partner) ?? 0;
      behavior.hear(partner, reverse[slot], round, false, request, reply, busier);
      balance?.answer(partner, held, request.content, isLost ? null : reply.content);
      if (!hasReplies || isLost) continue;
      behavior.hear(initiator, slot, round, true, reply, request, busier);
    }
    for (let node = 0; node < values.length; node++) {
      participations[node] += contacts[node];
      if (memory !== null && values[node] !== before[node]) {
        forget(memory, offsets[node], offsets[node + 1]);
      }
    }
    for (let index = 0; index < count; index++) {
      const { initiator, slot, place, fate, request, reply } = exchanges[index];
      const partner = neighbors[slot];
      const heard = fate === 'delivered' ? reply : null;
      behavior.concludeAsked(initiator, round, place, request, heard);
      if (fate !== 'request lost') behavior.concludeAnswered(partner, request, reply);
      if (memory !== null) {
        remember(memory, slot);
        if (fate !== 'request lost') remember(memory, reverse[slot]);
      }
      watcher?.onExchange(place, initiator, partner, before[initiator], before[partner], fate);
    }
    behavior.endRound(0, values.length, round);
    return { ...counters.take(0, round), arrivals: [] };
  };
}
