import type { Key } from '../../../base/random/index.ts';
import { word } from '../../../base/random/index.ts';
import type { Losses } from '../../../model/faults/message-loss.ts';
import { NO_COUNTS } from '../../../model/node/counters.ts';
import type { Played } from '../../../model/node/progress.ts';
import { pickAll } from '../../../model/partners/choice.ts';
import type { Turns } from '../../../model/schedule/turns.ts';
import type { Engine } from '../engine.ts';
import type { Nodes } from './exchange.ts';
import { exchangeAll, exchangeWithMemory } from './exchange.ts';

/**
 * Plays one round of turns, each of which takes effect immediately. `block` is scratch memory: turns are prepared in
 * blocks that fit into the processor's cache.
 */
export function playInTurn({ nodes, order }: Engine, block: Turns, { k0, k1 }: Key): Played {
  const { choice } = nodes;
  const arrivals: number[] = [];
  const inTime = order.hasClocks && nodes.aggregate !== 'mean' ? arrivals : null;
  let exchanges = 0;
  let useful = 0;
  for (let next = 0; next < order.places; ) {
    next = order.take(block, next);
    if (choice.memory !== null) {
      useful += exchangeWithMemory(nodes, choice.memory, block, k0, k1, inTime);
    } else {
      pickAll(choice, block, k0, k1);
      useful += exchangeAll(nodes, block, inTime);
    }
    exchanges += block.count;
  }
  return { ...NO_COUNTS, exchanges, useful, messages: 2 * exchanges, arrivals };
}

/** Turns whose messages may be lost. */
interface LossyTurns {
  readonly turns: Turns;
  /** By turn: 1 if the request arrives, and 1 if both messages arrive; else 0. */
  readonly asked: Uint8Array;
  readonly answered: Uint8Array;
  /** By turn: 1 if a node came to hold the final value, else 0. */
  readonly arrived: Uint8Array;
}

/** Plays one round like playInTurn, but loses messages. `block` is scratch memory. */
export function playLossy(
  { nodes, order }: Engine,
  { limit, keyOf }: Losses,
  block: LossyTurns,
  { k0, k1 }: Key,
  round: number,
): Played {
  const { turns, asked, answered, arrived } = block;
  const key = keyOf(round);
  const arrivals: number[] = [];
  let exchanges = 0;
  let useful = 0;
  let messages = 0;
  let delivered = 0;
  for (let next = 0; next < order.places; ) {
    next = order.take(turns, next);
    pickAll(nodes.choice, turns, k0, k1);
    for (let turn = 0; turn < turns.count; turn++) {
      const place = exchanges + turn;
      // The draws of isLost, without its branch.
      const isAsked = +(word(key.k0, key.k1, place, 0) >= limit);
      const isAnswered = isAsked & +(word(key.k0, key.k1, place, 1) >= limit);
      asked[turn] = isAsked;
      answered[turn] = isAnswered;
      messages += 1 + isAsked;
      delivered += isAsked + isAnswered;
    }
    useful += exchangeLossy(nodes, block);
    exchanges += turns.count;
    for (let turn = 0; order.hasClocks && turn < turns.count; turn++) {
      if (arrived[turn] === 1) arrivals.push(turns.counters[turn]);
    }
  }
  return { ...NO_COUNTS, exchanges, useful, messages, lost: messages - delivered, arrivals };
}

/** Plays turns whose partners and losses are known. Returns the number of exchanges that changed a value. */
function exchangeLossy(nodes: Nodes, { turns, asked, answered, arrived }: LossyTurns): number {
  const { values, participations, final } = nodes;
  const { initiators, partners, count } = turns;
  const maximum = nodes.aggregate === 'maximum';
  let useful = 0;
  let holding = 0;
  for (let turn = 0; turn < count; turn++) {
    const node = initiators[turn];
    const partner = partners[turn];
    participations[node]++;
    participations[partner] += asked[turn];
    const own = values[node];
    const other = values[partner];
    // Avoids branches on values and losses, as exchangeExtremes does.
    const learns = answered[turn] & +(maximum ? own < other : other < own);
    const teaches = asked[turn] & +(maximum ? other < own : own < other);
    values[node] = values[(node + Math.imul(partner - node, learns)) >>> 0];
    // If the initiator has learned, the partner teaches, and keeps its own value.
    values[partner] = values[(partner + Math.imul(node - partner, teaches)) >>> 0];
    const arrives = (learns & +(other === final)) | (teaches & +(own === final));
    arrived[turn] = arrives;
    useful += learns | teaches;
    holding += arrives;
  }
  nodes.holding += holding;
  return useful;
}
