import type { Item, TimedNode, TimedProtocol } from 'gossip/protocols';

// Every node ships its log of items to each neighbor in datagrams, and resends until they are acknowledged.
// A node's epoch is its start time. A new epoch tells its neighbors to start the link again.
const TICK = 500;
const BATCH = 4;

interface Link {
  /** The peer's latest epoch; -1 until it is heard. */
  epoch: number;
  /** How much of our log the peer has; -1 until it has acknowledged our epoch. */
  acked: number;
  /** How much of the peer's log we have. */
  got: number;
}
interface State {
  epoch: number;
  log: Item[];
  links: Map<number, Link>;
}
type Message =
  | { kind: 'data'; epoch: number; offset: number; items: Item[] }
  | { kind: 'ack'; epoch: number; yourEpoch: number; got: number };
type Node = TimedNode<State, Message, number>;

export default {
  summary: 'a node ships its log to each neighbor until it is acknowledged',
  kinds: ['data', 'ack'],
  start(node) {
    const wait = node.random() * TICK;
    node.setTimer(wait, node.now + wait);
    const links = new Map(node.neighbors().map((peer) => [peer, { epoch: -1, acked: -1, got: 0 }]));
    return { epoch: node.now, log: [], links };
  },
  publish: (node, item) => append(node, item),
  receive(node, from, message) {
    const { epoch, log, links } = node.state;
    const link = links.get(from)!;
    if (message.epoch < link.epoch) return;
    if (message.epoch > link.epoch)
      Object.assign(link, { epoch: message.epoch, acked: -1, got: 0 });
    if (message.kind === 'ack') {
      if (message.yourEpoch === epoch) link.acked = Math.max(link.acked, message.got);
      return;
    }
    const end = message.offset + message.items.length;
    if (message.offset <= link.got) {
      for (const item of message.items.slice(link.got - message.offset)) {
        node.deliver(item, from);
        const told = [from, ...node.topology()[from]];
        const isCovered = node.neighbors().every((peer) => told.includes(peer));
        if (!log.includes(item) && !isCovered) append(node, item);
      }
      link.got = Math.max(link.got, end);
    }
    node.sendDatagram(from, { kind: 'ack', epoch, yourEpoch: link.epoch, got: link.got }, 24);
  },
  timeout(node, due) {
    const { log, links } = node.state;
    for (const [peer, link] of links) {
      if (link.acked < log.length) ship(node, peer, Math.max(0, link.acked));
    }
    const next = Math.max(due + TICK, node.now + 1);
    node.setTimer(next - node.now, next);
  },
} satisfies TimedProtocol<State, Message, number>;

function append(node: Node, item: Item): void {
  const offset = node.state.log.push(item) - 1;
  for (const peer of node.neighbors()) ship(node, peer, offset);
}

function ship(node: Node, peer: number, offset: number): void {
  const { epoch, log } = node.state;
  const items = log.slice(offset, offset + BATCH);
  node.sendDatagram(
    peer,
    { kind: 'data', epoch, offset, items },
    16 + items.length * node.itemBytes,
  );
}
