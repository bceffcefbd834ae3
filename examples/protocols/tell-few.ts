import type { Item, TimedNode, TimedProtocol } from 'gossip/protocols';

type Values = { k: number };

export default {
  summary: 'a node tells a new item to k random neighbors',
  parameters: {
    k: { description: 'how many neighbors get the item', type: 'integer', default: 3, minimum: 0 },
  },
  publish: (node, item) => tell(node, item, node.id),
  receive(node, from, item) {
    if (node.deliver(item, from)) tell(node, item, from);
  },
} satisfies TimedProtocol<undefined, Item, never, Values>;

function tell(node: TimedNode<undefined, Item, never, Values>, item: Item, from: number): void {
  const others = node.neighbors().filter((peer) => peer !== from);
  for (const peer of node.sample(others, node.parameters.k)) node.send(peer, item, node.itemBytes);
}
