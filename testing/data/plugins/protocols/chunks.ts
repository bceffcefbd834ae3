import type { TimedProtocol } from 'gossip/protocols';

type M = { item: number; chunk: number };
// Erasure coding: any k of 2k chunks give the item. Chunks are forwarded before the item is decoded.
export default {
  summary: 'erasure-coded chunks',
  parameters: { k: { description: 'chunks needed', type: 'integer', default: 3, minimum: 1 } },
  start: () => new Map(),
  publish(n, item) {
    for (let chunk = 0; chunk < 2 * n.parameters.k; chunk++)
      for (const p of n.sample(n.neighbors(), 4))
        n.send(p, { item, chunk }, n.itemBytes / n.parameters.k);
  },
  receive(n, from, m) {
    const got = n.state.get(m.item) ?? new Set<number>();
    if (got.has(m.chunk)) return;
    n.state.set(m.item, got.add(m.chunk));
    if (got.size === n.parameters.k) n.deliver(m.item, from);
    for (const p of n.sample(n.neighbors(), 4)) n.send(p, m, n.itemBytes / n.parameters.k);
  },
} satisfies TimedProtocol<Map<number, Set<number>>, M, never, { k: number }>;
