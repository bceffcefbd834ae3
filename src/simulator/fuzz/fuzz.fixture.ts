import { strategiesWith } from '../../apps/library/plugins.ts';
import { resolveTarget } from './target.ts';

/** A protocol whose source sends each item once to each neighbor. */
export const SEND_ONCE = {
  summary: 'a test',
  publish(node, item) {
    for (const peer of node.neighbors()) node.sendDatagram(peer, item, 10);
  },
  receive: (node, from, item) => node.deliver(item, from),
};

/** Returns the target of a search for `SEND_ONCE` with other handlers. */
export function createTarget(handlers = {}, { settings = {}, ...request } = {}) {
  const strategies = strategiesWith({ protocols: { mine: { ...SEND_ONCE, ...handlers } } });
  return resolveTarget({ settings: { protocol: 'mine', ...settings }, ...request }, strategies);
}

/** Returns a case. By default, the first of two nodes publishes one item. */
export function createCase(changes = {}) {
  return { seed: 1, nodes: 2, items: 1, interval: 100, sources: [0], faults: [], ...changes };
}

/** Returns a fault that cuts off node 1 from the start. */
export const cutUntil = (until) => ({ kind: 'partition', nodes: [1], from: 0, until });
