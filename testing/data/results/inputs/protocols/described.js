import { log } from 'gossip/protocols';

export default {
  summary: 'a node forwards a new item after an exponential wait',
  parameters: { wait: { description: 'the mean wait', type: 'duration', default: 20 } },
  presets: { slow: { wait: 100 } },
  counters: { late: 'copies that came after the first' },
  description: {
    title: 'delayed flooding',
    methods: ['Waits are exponential.', { text: 'Nodes forward at once.', when: { wait: false } }],
    caveats: [{ text: 'short waits act like none', when: { wait: { below: 200 } } }],
    outcomes: { late: { unit: 'copies', lessIsBetter: true, warning: 'some copies were late' } },
    configs: { slow: { product: 'Example', block: 'relay', keys: { wait: 'mean_wait' } } },
  },
  publish: (node, item) => node.setTimer(0, item),
  receive(node, from, item) {
    if (node.deliver(item, from))
      node.setTimer(-node.parameters.wait * log(1 - node.random()), item);
    else node.count('late');
  },
  timeout(node, item) {
    for (const peer of node.neighbors()) node.send(peer, item, node.itemBytes);
  },
};
