import type { Random } from './random.ts';
import type { Request } from './request.ts';

/** A clique of 60 nodes, with node 60 as a leaf. */
const LEAF = 'testing/data/limits/leaf.txt';

/** Draws a request in which most runs are alike, and a few are much worse. */
export function drawRareEvent({ pick }: Random): Request {
  const exclusion = {
    nodes: pick([4, 5]),
    protocol: 'swim',
    preset: 'memberlist',
    latency: '1ms',
    loss: pick([0.2, 0.25]),
  };
  const retransmission = {
    nodes: pick([2, 3]),
    protocol: 'flood',
    items: 1,
    latency: pick(['1ms', '10ms']),
    streams: pick(['tcp', 'quic', 'retransmitted']),
    loss: pick([0.02, 0.05]),
  };
  const shuffle = { nodes: pick([3, 4]), protocol: 'hyparview', items: 0, duration: '200ms' };
  const outbreak = { protocol: 'cascade', beta: pick([0.06, 0.08]), source: 60 };
  return pick<Request>([
    { flags: exclusion, faults: [] },
    { flags: retransmission, faults: [] },
    { flags: shuffle, faults: [] },
    { graph: LEAF, flags: outbreak, faults: [] },
  ]);
}
