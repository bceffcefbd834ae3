import type { Key } from '../../../base/random/index.ts';
import { NO_COUNTS } from '../../../model/node/counters.ts';
import type { Played } from '../../../model/node/progress.ts';
import { pickAll } from '../../../model/partners/choice.ts';
import type { Turns } from '../../../model/schedule/turns.ts';
import type { Engine } from '../engine.ts';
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
