import type { Key } from '../../../../base/random/index.ts';
import type { Choice } from '../../../../strategies/partners/choice.ts';
import type { Partners } from '../../../../strategies/partners/partners.ts';
import type { RoundFaults } from '../../../model/faults/faults.ts';
import type { Order } from '../../../model/schedule/turns.ts';

/** Placeholder for a partner that has not been picked yet. */
export const UNDECIDED = 0xffffffff;

/**
 * The exchanges of one round. A turn has one exchange per partner.
 *
 * If the weights for picking partners do not depend on earlier exchanges, the plan depends only on the seed and the
 * round. Every host can then compute the plan itself, so no coordinator is needed to keep the exchanges in order.
 *
 * Otherwise, all partners start as `UNDECIDED`, and the plan lists for each node every exchange that might involve the
 * node.
 */
export interface RoundPlan {
  /** The key of the random number generator for this round's partner picks. */
  readonly key: Key;
  /** The initiator of each exchange. `partners` holds the picked partner. */
  readonly initiators: Uint32Array;
  /** Per exchange: the counter value that the counter-based random number generator uses for the exchange's turn. */
  readonly counters: Uint32Array;
  /** Per exchange: its position among the exchanges of its turn, starting at 0. */
  readonly ordinals: Uint32Array;
  readonly partners: Uint32Array;
  /** The exchanges that may involve node i are exchanges[begin[i]..begin[i + 1]), in ascending order. */
  readonly begin: Uint32Array;
  readonly exchanges: Uint32Array;
  /** The faults of the round, or null if none are simulated. Nodes that are down have no turns. */
  readonly faults: RoundFaults | null;
}

/** Creates the plan of a round. `isFixed` is true if picks are known in advance. */
export function planRound(
  choice: Choice,
  order: Order,
  partners: Partners,
  isFixed: boolean,
  faults: RoundFaults | null,
  round: number,
): RoundPlan {
  const { offsets, neighbors } = choice;
  const nodeCount = offsets.length - 1;
  const { key } = order.turnsOf(round);
  const nodes = order.draw(round);
  /** The number of exchanges in each turn: one per partner, or 0 if the node is down. */
  const sizes = nodes.map((node) => (faults?.isDown(node) ? 0 : partners.count(node, key)));
  const count = sizes.reduce((sum, size) => sum + size, 0);
  const plan = {
    key,
    initiators: new Uint32Array(count),
    counters: new Uint32Array(count),
    ordinals: new Uint32Array(count),
    partners: new Uint32Array(count).fill(UNDECIDED),
  };
  let exchange = 0;
  for (let turn = 0; turn < nodes.length; turn++) {
    if (sizes[turn] === 0) continue;
    const node = nodes[turn];
    const counter = order.drawsByPlace ? turn : node;
    // Fixed weights do not depend on the node's value or on the round.
    if (isFixed) partners.choose(node, 0, round, counter, key);
    for (let ordinal = 0; ordinal < sizes[turn]; ordinal++, exchange++) {
      plan.initiators[exchange] = node;
      plan.counters[exchange] = counter;
      plan.ordinals[exchange] = ordinal;
      if (isFixed) plan.partners[exchange] = neighbors[partners.slots[ordinal]];
    }
  }
  const isRequestLost = (exchange: number) =>
    faults?.drawFate(exchange, plan.initiators[exchange], plan.partners[exchange]) ===
    'request lost';
  const sorted = sortByNode(nodeCount, count, (exchange, add) => {
    const node = plan.initiators[exchange];
    add(node);
    // If the request is lost, the partner never learns of the exchange.
    if (isFixed) {
      if (!isRequestLost(exchange)) add(plan.partners[exchange]);
    } else for (let slot = offsets[node]; slot < offsets[node + 1]; slot++) add(neighbors[slot]);
  });
  return { ...plan, ...sorted, faults };
}

/** Groups exchanges by the nodes that they involve, preserving their order. */
function sortByNode(
  nodeCount: number,
  count: number,
  forEachInvolvedNode: (exchange: number, add: (node: number) => void) => void,
): Pick<RoundPlan, 'begin' | 'exchanges'> {
  const begin = new Uint32Array(nodeCount + 1);
  for (let exchange = 0; exchange < count; exchange++) {
    forEachInvolvedNode(exchange, (node) => void begin[node + 1]++);
  }
  for (let node = 0; node < nodeCount; node++) begin[node + 1] += begin[node];
  const next = begin.slice(0, nodeCount);
  const exchanges = new Uint32Array(begin[nodeCount]);
  for (let exchange = 0; exchange < count; exchange++) {
    forEachInvolvedNode(exchange, (node) => {
      exchanges[next[node]++] = exchange;
    });
  }
  return { begin, exchanges };
}
