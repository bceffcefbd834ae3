import type { Protocol } from '../protocol.ts';

/**
 * Flow updating. Each node tracks its flow to each neighbor, and estimates the mean as its start value minus its flows.
 * An exchange first restores the symmetry of the edge's two flows (each is the negative of the other), and then moves
 * both estimates to their mean. Lost messages therefore cause no permanent error. Jesus, Baquero, Almeida,
 * "Fault-tolerant aggregation by flow updating", DAIS 2009 (adapted here to pairwise exchanges).
 */
export default {
  summary:
    'both nodes average their values and record the amount transferred, so that lost messages cause no lasting error',
  speakers: 'both',
  aggregates: ['mean'],
  keepsMean: true,
  supports: { synchronous: false, fanOut: true, interest: false },
  numbers: { message: 2, node: 0, neighbor: 1 },
  sum: {
    held: ({ value }) => value,
    // The two flows of an edge sum to zero unless a message was lost.
    repaired: (request, reply) => request[0] + reply[0],
  },
  say({ value, keptForNeighbor }, message) {
    message[0] = keptForNeighbor[0];
    message[1] = value;
  },
  hear(node, received) {
    const { said, isInitiator } = node;
    const [initiator, partner] = isInitiator ? [said, received] : [received, said];
    // Compute the partner's estimate after it has replaced its flow with the negative of the initiator's flow. This
    // only changes the estimate if an earlier message was lost.
    const repaired = partner[1] + partner[0] + initiator[0];
    const mean = initiator[1] + (repaired - initiator[1]) / 2;
    const flow = initiator[0] + initiator[1] - mean;
    // In a timed simulation, the node may have had other exchanges since it sent its message. Preserve the changes that
    // those exchanges made to the node's value.
    const meanwhile = node.value - said[1] + (node.keptForNeighbor[0] - said[0]);
    node.keptForNeighbor[0] = isInitiator ? flow : -flow;
    node.value = mean + meanwhile;
  },
  isNews: ({ value }, received) => received[1] !== value,
} satisfies Protocol;
