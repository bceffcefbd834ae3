import type { Protocol } from '../protocol.ts';

/**
 * Each node keeps a sum and a weight, and estimates the mean as sum / weight. On its turn it sends half of each to its
 * partner. Kempe, Dobra, Gehrke, "Gossip-based computation of aggregate information", FOCS 2003.
 */
export default {
  summary:
    'a node keeps a sum and a weight, sends half of each to its partner, and estimates the mean as sum / weight',
  speakers: 'initiator',
  aggregates: ['mean'],
  keepsMean: true,
  supports: { synchronous: true, fanOut: false, interest: false },
  numbers: { message: 2, node: 2, neighbor: 0 },
  sum: { held: ({ kept }) => kept[0], sent: (request) => request[0] },
  begin({ value, kept }) {
    kept[0] = value;
    kept[1] = 1;
  },
  say({ kept }, message) {
    kept[0] /= 2;
    kept[1] /= 2;
    message.set(kept);
  },
  hear(node, message) {
    const { kept } = node;
    kept[0] += message[0];
    kept[1] += message[1];
    // A node that never receives a message keeps halving its weight until the weight underflows to 0. The node then
    // keeps its last estimate.
    if (kept[1] > 0) node.value = kept[0] / kept[1];
  },
  isNews: ({ value }, message) => message[0] !== value * message[1],
} satisfies Protocol;
