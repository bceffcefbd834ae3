import type { MembershipProtocol } from 'gossip/protocols';

/** When the node has last heard of each member. A message names members that its receiver may not know. */
type State = Map<number, number>;

export default {
  summary: 'a node sends a heartbeat to all its members each second, and drops the silent ones',
  membership: { views: 'full' },
  parameters: {
    patience: {
      description: 'a member is dead after this silence',
      type: 'duration',
      default: 3000,
    },
  },
  defaults: ({ patience }) => ({ items: 0, afterFaults: patience + 5000 }),
  start(node) {
    node.setTimer(1000 * node.random(), null);
    return new Map(node.neighbors().map((peer) => [peer, node.now]));
  },
  timeout(node) {
    node.setTimer(1000, null);
    for (const peer of node.neighbors()) {
      if (node.now - node.state.get(peer)! > node.parameters.patience) node.believe(peer, 'dead');
      else node.sendDatagram(peer, [], 1);
    }
    const contact = node.neighbors().length === 0 ? node.contact() : undefined;
    if (contact !== undefined) node.sendDatagram(contact, [], 1);
  },
  receive(node, from, named) {
    if (node.beliefOf(from) !== 'alive') {
      const members = node.neighbors();
      node.sendDatagram(from, members, 1 + 6 * members.length);
    }
    const strangers = named.filter((peer) => node.beliefOf(peer) === 'unknown');
    for (const peer of [from, ...strangers]) {
      node.believe(peer, 'alive');
      node.state.set(peer, node.now);
    }
  },
} satisfies MembershipProtocol<State, number[], null, { patience: number }>;
