import type { Participant, Protocol } from 'gossip/protocols';

/** Nodes change their value only when they hear the same better value twice. A single wrong message has no effect. */
export default {
  summary:
    'both nodes tell each other their value, and believe a better one when they hear it twice',
  speakers: 'both',
  aggregates: ['minimum', 'maximum'],
  supports: { synchronous: false, fanOut: true, interest: true },
  // Each node keeps one number: the last better value that it heard.
  numbers: { message: 1, node: 1, neighbor: 0 },
  begin(node) {
    node.kept[0] = node.value;
  },
  say(node, message) {
    message[0] = node.value;
  },
  hear(node, [heard]) {
    if (!isBetter(node, heard)) return;
    if (heard === node.kept[0]) node.value = heard;
    node.kept[0] = heard;
  },
  isNews: (node, [heard]) => isBetter(node, heard) && heard === node.kept[0],
} satisfies Protocol;

function isBetter({ aggregate, value }: Participant, heard: number): boolean {
  return aggregate === 'minimum' ? heard < value : heard > value;
}
