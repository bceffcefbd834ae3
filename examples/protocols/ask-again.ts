import type { Item, TimedNode, TimedProtocol } from 'gossip/protocols';

interface State {
  readonly items: Item[];
  /** For each item that the node is pulling, the announcers in the order in which it will ask them. */
  readonly pulling: Map<Item, number[]>;
  /** The peers that have missed a message since the node last announced its items to them. */
  readonly cutOff: Set<number>;
}
type Message = { kind: 'item' | 'have' | 'want'; item: Item };
type Values = { k: number; patience: number };
type Node = TimedNode<State, Message, Item, Values>;

const ID_BYTES = 32;

export default {
  summary: 'as ask-one, but a node keeps asking, and announces its items again after a timeout',
  parameters: {
    k: { description: 'how many neighbors get the item', type: 'integer', default: 1, minimum: 0 },
    patience: { description: 'the wait for an answer', type: 'duration', default: 300, minimum: 1 },
  },
  kinds: ['item', 'have', 'want'],
  start: () => ({ items: [], pulling: new Map(), cutOff: new Set() }),
  publish: (node, item) => tell(node, item, node.id),
  receive(node, from, { kind, item }) {
    if (kind === 'item' && node.deliver(item, from)) tell(node, item, from);
    if (kind === 'have' && !node.has(item)) {
      if (node.state.pulling.has(item)) node.state.pulling.get(item)!.push(from);
      else ask(node, item, [from]);
    }
    if (kind === 'want') node.send(from, { kind: 'item', item }, node.itemBytes);
  },
  timeout(node, item) {
    const announcers = node.state.pulling.get(item)!;
    if (node.has(item)) node.state.pulling.delete(item);
    else ask(node, item, announcers);
  },
  unreachable: (node, peer) => node.state.cutOff.add(peer),
  reachable(node, peer) {
    if (!node.state.cutOff.has(peer)) return;
    node.state.cutOff.delete(peer);
    for (const item of node.state.items) node.send(peer, { kind: 'have', item }, ID_BYTES);
  },
} satisfies TimedProtocol<State, Message, Item, Values>;

function ask(node: Node, item: Item, [first, ...rest]: number[]): void {
  node.send(first, { kind: 'want', item }, ID_BYTES);
  node.state.pulling.set(item, [...rest, first]);
  node.setTimer(node.parameters.patience, item);
}

function tell(node: Node, item: Item, from: number): void {
  node.state.items.push(item);
  const others = node.neighbors().filter((peer) => peer !== from);
  const chosen = node.sample(others, node.parameters.k);
  for (const peer of others) {
    if (chosen.includes(peer)) node.send(peer, { kind: 'item', item }, node.itemBytes);
    else node.send(peer, { kind: 'have', item }, ID_BYTES);
  }
}
