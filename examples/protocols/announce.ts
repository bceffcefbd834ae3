import type { Item, TimedNode, TimedProtocol } from 'gossip/protocols';

type Message = { kind: 'item' | 'have' | 'want'; item: Item };
type Values = { k: number };
type Node = TimedNode<undefined, Message, never, Values>;

const ID_BYTES = 32;

export default {
  summary: 'a node tells a new item to k neighbors, and announces it to the others, who pull it',
  parameters: {
    k: { description: 'how many neighbors get the item', type: 'integer', default: 2, minimum: 0 },
  },
  kinds: ['item', 'have', 'want'],
  publish: (node, item) => tell(node, item, node.id),
  receive(node, from, { kind, item }) {
    if (kind === 'item' && node.deliver(item, from)) tell(node, item, from);
    if (kind === 'have' && !node.has(item)) node.send(from, { kind: 'want', item }, ID_BYTES);
    if (kind === 'want') node.send(from, { kind: 'item', item }, node.itemBytes);
  },
} satisfies TimedProtocol<undefined, Message, never, Values>;

function tell(node: Node, item: Item, from: number): void {
  const others = node.neighbors().filter((peer) => peer !== from);
  const chosen = node.sample(others, node.parameters.k);
  for (const peer of others) {
    if (chosen.includes(peer)) node.send(peer, { kind: 'item', item }, node.itemBytes);
    else node.send(peer, { kind: 'have', item }, ID_BYTES);
  }
}
