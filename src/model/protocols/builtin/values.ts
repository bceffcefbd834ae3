import type { Participant, Protocol } from '../protocol.ts';

/**
 * Creates a protocol in which the `speakers` send their current value, and each receiver combines that value with its
 * own.
 */
export function tellValues(summary: string, speakers: Protocol['speakers']): Protocol {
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
      const heard = message[0];
      if (node.aggregate === 'minimum') node.value = Math.min(node.value, heard);
      else if (node.aggregate === 'maximum') node.value = Math.max(node.value, heard);
      else node.value = speakers === 'both' ? keepSum(node, heard) : halfway(node.value, heard);
    },
    isNews({ aggregate, value }, message) {
      const heard = message[0];
      if (aggregate === 'minimum') return heard < value;
      return aggregate === 'maximum' ? heard > value : heard !== value;
    },
  };
}

function halfway(value: number, heard: number): number {
  return value + (heard - value) / 2;
}

/**
 * Returns a node's new value such that the sum of the two nodes' values is conserved. In a synchronous round, each
 * exchange moves both values by their difference / (1 + the number of exchanges of the busier node) (Metropolis
 * weights; Xiao, Boyd 2004).
 */
function keepSum({ value, said, isInitiator, exchanges }: Participant, heard: number): number {
  const own = said[0];
  if (exchanges > 0) {
    const initiators = isInitiator ? own : heard;
    const step = ((isInitiator ? heard : own) - initiators) / (1 + exchanges);
    return isInitiator ? value + step : value - step;
  }
  if (own === heard) return own;
  if (isInitiator) return halfway(own, heard);
  // The partner gets the remainder, so that rounding does not change the sum.
  return heard + own - halfway(heard, own);
}
