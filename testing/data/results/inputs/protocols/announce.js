export default {
  summary: 'a node announces a new item, and its neighbors ask for it',
  parameters: { wait: { type: 'duration', description: 'time before it announces', default: 20 } },
  kinds: ['item', 'have', 'want'],
  counters: { requests: 'items that a node has asked for' },
  start: () => new Set(),
  publish: (node, item) => node.setTimer(node.parameters.wait, item),
  timeout(node, item) {
    for (const peer of node.neighbors()) node.send(peer, { kind: 'have', item }, 8);
  },
  receive(node, from, { kind, item }) {
    if (kind === 'want') node.send(from, { kind: 'item', item }, node.itemBytes);
    else if (kind === 'item') {
      if (node.deliver(item, from)) node.setTimer(node.parameters.wait, item);
    } else if (!node.has(item) && !node.state.has(item)) {
      node.state.add(item);
      node.count('requests');
      node.send(from, { kind: 'want', item }, 8);
    }
  },
};
