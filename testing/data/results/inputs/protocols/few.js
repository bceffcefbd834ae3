import { FAN_OUT } from '../lib/constants.ts';

function forward(node, item) {
  for (const peer of node.sample(node.neighbors(), FAN_OUT)) node.send(peer, item, node.itemBytes);
}

export default {
  summary: 'a node forwards a new item to a few neighbors',
  publish: forward,
  receive(node, from, item) {
    if (node.deliver(item, from)) forward(node, item);
  },
};
