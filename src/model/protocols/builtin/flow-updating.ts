import type { Protocol } from '../protocol.ts';

/**
 * Each node keeps the flow to each neighbor. Its estimate of the mean is its start value without its flows. An exchange
 * first makes the two flows of the edge opposite again, and then moves both estimates to their mean. Lost messages
 * therefore change nothing for good. Jesus, Baquero, Almeida, "Fault-tolerant aggregation by flow updating", DAIS 2009
 * (here for pairs of nodes).
 */
export default {
  summary:
    'both nodes move to their mean and remember the flow between them, so that lost messages are repaired',
  speakers: 'both',
  aggregates: ['mean'],
  keepsMean: true,
  supports: { synchronous: false, fanOut: true, interest: false },
  numbers: { message: 2, node: 0, neighbor: 1 },
  sum: {
    held: ({ value }) => value,
    // The two flows of an edge are opposite, unless a message was lost.
    repaired: (request, reply) => request[0] + reply[0],
  },
  say({ value, keptForNeighbor }, message) {
    message[0] = keptForNeighbor[0];
    message[1] = value;
  },
  hear(node, heard) {
    const { said, isInitiator } = node;
    const [initiator, partner] = isInitiator ? [said, heard] : [heard, said];
    // The partner takes over the initiator's flow, which differs from its own only after a lost message.
    const repaired = partner[1] + partner[0] + initiator[0];
    const mean = initiator[1] + (repaired - initiator[1]) / 2;
    const flow = initiator[0] + initiator[1] - mean;
    // In time, the node may have had other exchanges since it spoke. What they added to its value stays.
    const meanwhile = node.value - said[1] + (node.keptForNeighbor[0] - said[0]);
    node.keptForNeighbor[0] = isInitiator ? flow : -flow;
    node.value = mean + meanwhile;
  },
  isNews: ({ value }, heard) => heard[1] !== value,
} satisfies Protocol;
