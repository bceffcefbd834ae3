import type { Key } from '../../../base/random/index.ts';
import type { Behavior } from '../../../model/node/behavior.ts';
import { isIdle } from '../../../model/node/message.ts';
import type { Played } from '../../../model/node/progress.ts';
import { forget, remember } from '../../../model/partners/memory.ts';
import { createTurns } from '../../../model/schedule/turns.ts';
import type { Engine } from '../engine.ts';
import type { Watcher } from './watcher.ts';

/** Plays a round whose picks have this key. */
export type PlayEach = (key: Key, round: number, watcher: Watcher | null) => Played;

/** Number of turns that are prepared at a time. */
const BLOCK = 512;

/**
 * Creates a player of rounds exchange by exchange, each of which takes effect immediately, with everything that nodes
 * can do.
 */
export function createEachInTurn(
  { nodes, order, reverse, beginFaults }: Engine,
  behavior: Behavior,
): PlayEach {
  const { choice, values, participations } = nodes;
  const { offsets, neighbors, memory } = choice;
  const { partners, hasReplies, ledger, counters } = behavior;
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
            ledger?.loseRequest(node, request.content);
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
          const held = ledger?.heldBy(partner) ?? 0;
          behavior.hear(partner, back, round, false, request, reply, 0);
          ledger?.answer(partner, held, request.content, isHeard ? reply.content : null);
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
