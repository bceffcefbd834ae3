import type { Item, TimedNode, TimedProtocol } from 'gossip/protocols';

/** For each item that the node is pulling, the announcers that it has not asked yet. */
type State = Map<Item, number[]>;
type Message = { kind: 'item' | 'have' | 'want'; item: Item };
type Values = { k: number; patience: number };
type Node = TimedNode<State, Message, Item, Values>;

const ID_BYTES = 32;

export default {
  summary: 'as announce, but a node pulls an item from one neighbor at a time',
  parameters: {
    k: { description: 'how many neighbors get the item', type: 'integer', default: 1, minimum: 0 },
    patience: { description: 'the wait for an answer', type: 'duration', default: 300, minimum: 1 },
  },
  kinds: ['item', 'have', 'want'],
  start: () => new Map(),
  publish: (node, item) => tell(node, item, node.id),
  receive(node, from, { kind, item }) {
    if (kind === 'item' && node.deliver(item, from)) tell(node, item, from);
    if (kind === 'have' && !node.has(item)) {
      if (node.state.has(item)) node.state.get(item)!.push(from);
      else ask(node, item, [from]);
    }
    if (kind === 'want') node.send(from, { kind: 'item', item }, node.itemBytes);
  },
  timeout(node, item) {
    const announcers = node.state.get(item)!;
    if (node.has(item) || announcers.length === 0) node.state.delete(item);
    else ask(node, item, announcers);
  },
} satisfies TimedProtocol<State, Message, Item, Values>;

function ask(node: Node, item: Item, [first, ...rest]: number[]): void {
  node.send(first, { kind: 'want', item }, ID_BYTES);
  node.state.set(item, rest);
  node.setTimer(node.parameters.patience, item);
}

function tell(node: Node, item: Item, from: number): void {
  const others = node.neighbors().filter((peer) => peer !== from);
  const chosen = node.sample(others, node.parameters.k);
  for (const peer of others) {
    if (chosen.includes(peer)) node.send(peer, { kind: 'item', item }, node.itemBytes);
    else node.send(peer, { kind: 'have', item }, ID_BYTES);
  }
}
