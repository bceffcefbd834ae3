import type { Participant, Protocol } from '../protocol.ts';

/**
 * Creates a protocol in which nodes send their current value, and each receiver combines the received value with its
 * own value. `speakers` says which side of an exchange sends: the initiator, the partner, or both.
 */
export function createValueProtocol(summary: string, speakers: Protocol['speakers']): Protocol {
  return {
    summary,
    speakers,
    aggregates: ['minimum', 'maximum', 'mean'],
    keepsMean: speakers === 'both',
    supports: { synchronous: true, fanOut: true, interest: true },
    numbers: { message: 1, node: 0, neighbor: 0 },
    ...(speakers === 'both' && { sum: { held: ({ value }) => value } }),
    say(node, message) {
      message[0] = node.value;
    },
    hear(node, message) {
      const received = message[0];
      if (node.aggregate === 'minimum') node.value = Math.min(node.value, received);
      else if (node.aggregate === 'maximum') node.value = Math.max(node.value, received);
      else
        node.value = speakers === 'both' ? keepSum(node, received) : halfway(node.value, received);
    },
    isNews({ aggregate, value }, message) {
      const received = message[0];
      if (aggregate === 'minimum') return received < value;
      return aggregate === 'maximum' ? received > value : received !== value;
    },
  };
}

function halfway(value: number, received: number): number {
  return value + (received - value) / 2;
}

/**
 * Returns a node's new value after averaging with another node, in a way that conserves the sum of the two values.
 *
 * In a synchronous round, a node can take part in several exchanges at once. Each exchange then moves the two values
 * toward each other by difference / (1 + n), where n is the larger of the two nodes' exchange counts in this round. These
 * are the Metropolis weights (Xiao, Boyd 2004) of the round's exchanges, not of the graph: an edge whose nodes pick each other
 * counts twice.
 */
function keepSum({ value, said, isInitiator, exchanges }: Participant, received: number): number {
  const sent = said[0];
  if (exchanges > 0) {
    const initiators = isInitiator ? sent : received;
    const step = ((isInitiator ? received : sent) - initiators) / (1 + exchanges);
    return isInitiator ? value + step : value - step;
  }
  if (sent === received) return sent;
  if (isInitiator) return halfway(sent, received);
  // The partner gets the sum of both values minus the initiator's new value, so that rounding does not change the sum.
  return received + sent - halfway(received, sent);
}
