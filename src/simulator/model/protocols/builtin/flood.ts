import type { Item, TimedNode, TimedProtocol } from '../protocol.ts';
import { GO_LIMITS, messageBytes } from './frames.ts';

/** Flooding, as in libp2p's floodsub. Every item reaches each node along a shortest path, and crosses every edge. */
export default {
  summary: 'a node forwards a new item to all its neighbors',
  immutableMessages: true,
  keepsItems: true,
  libraryLimits: GO_LIMITS,
  description: {
    title: 'flooding',
    methods: [
      {
        text: 'In flooding, a node forwards a new item to all its neighbors except the sender.',
        when: { items: true },
      },
    ],
  },
  estimateCost: () => ({
    heap: { node: 8, overlap: 1 },
    keepsObjects: false,
    minCopies: Infinity,
    onFullViews: { bytes: 70, waiting: 1 },
  }),
  publish: (node, item) => forward(node, item, node.id),
  receive(node, from, item) {
    if (node.deliver(item, from)) forward(node, item, from);
  },
} satisfies TimedProtocol<undefined, Item>;

function forward(node: TimedNode<undefined, Item>, item: Item, from: number): void {
  const bytes = messageBytes(node.itemBytes);
  for (const peer of node.neighbors()) if (peer !== from) node.send(peer, item, bytes);
}
