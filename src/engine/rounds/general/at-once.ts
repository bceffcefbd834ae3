import type { Fate } from '../../../model/faults/faults.ts';
import type { Behavior } from '../../../model/node/behavior.ts';
import { isIdle, type Message } from '../../../model/node/message.ts';
import { forget, remember } from '../../../model/partners/memory.ts';
import { createTurns } from '../../../model/schedule/turns.ts';
import type { Engine } from '../engine.ts';
import type { PlayEach } from './in-turn.ts';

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
export function createEachAtOnce(
  { nodes, order, reverse, beginFaults }: Engine,
  behavior: Behavior,
): PlayEach {
  const { choice, values, participations } = nodes;
  const { offsets, neighbors, memory } = choice;
  const { partners, hasReplies, ledger, counters } = behavior;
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
        ledger?.loseRequest(initiator, request.content);
        continue;
      }
      const partner = neighbors[slot];
      const busier = Math.max(contacts[initiator], contacts[partner]);
      const isLost = fate === 'reply lost';
      const held = ledger?.heldBy(partner) ?? 0;
      behavior.hear(partner, reverse[slot], round, false, request, reply, busier);
      ledger?.answer(partner, held, request.content, isLost ? null : reply.content);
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
