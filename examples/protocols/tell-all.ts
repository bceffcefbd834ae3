import type { Item, TimedNode, TimedProtocol } from 'gossip/protocols';

export default {
  summary: 'a node tells a new item to all its neighbors',
  publish: (node, item) => tell(node, item, node.id),
  receive(node, from, item) {
    if (node.deliver(item, from)) tell(node, item, from);
  },
} satisfies TimedProtocol<undefined, Item>;

function tell(node: TimedNode<undefined, Item>, item: Item, from: number): void {
  for (const peer of node.neighbors()) if (peer !== from) node.send(peer, item, node.itemBytes);
}
