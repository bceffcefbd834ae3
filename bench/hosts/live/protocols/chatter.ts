import type { TimedProtocol } from 'gossip/protocols';

export default {
  summary: 'a node sends some messages to its neighbors in each period',
  parameters: {
    wait: { description: 'the time between two timers of a node', type: 'duration', default: 10 },
    batch: { description: 'the mean number of messages for a timer', type: 'number', default: 1 },
  },
  counters: { sent: 'messages that a node has sent', received: 'messages that it has got' },
  start(node) {
    node.setTimer(node.parameters.wait * node.random(), null);
    return node.neighbors();
  },
  timeout(node) {
    node.setTimer(node.parameters.wait, null);
    const count = Math.floor(node.parameters.batch + node.random());
    for (let index = 0; index < count; index++) {
      node.send(node.state[index % node.state.length], { index }, node.itemBytes);
    }
    node.count('sent', count);
  },
  publish() {},
  receive: (node) => node.count('received'),
} satisfies TimedProtocol<number[], { index: number }, null, { wait: number; batch: number }>;
