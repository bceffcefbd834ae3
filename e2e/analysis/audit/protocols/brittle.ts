import type { Item } from 'gossip/protocols';
import reliable from '../../../../testing/protocols/reliable.ts';

const time = (description: string) => ({ type: 'number', description, default: 0 });

const receive: typeof reliable.receive = (node, sender, message) => {
  const { from, until, interval } = node.parameters as Record<string, number>;
  const deliver = (item: Item) => {
    const isLost = node.now >= from && item * interval < until;
    return !isLost && node.deliver(item, sender);
  };
  reliable.receive(Object.create(node, { deliver: { value: deliver } }), sender, message);
};

export default {
  ...reliable,
  summary: 'is reliable, but never delivers an item that is on its way during a given period',
  parameters: {
    from: time('the start of the period, in ms'),
    until: time('the end of the period, in ms'),
    interval: time('the time between items, in ms'),
  },
  receive,
};
