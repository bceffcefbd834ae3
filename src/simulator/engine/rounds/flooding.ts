/** A lower bound on the rounds of every algorithm: in its turn, a node exchanges with all its neighbors at once. */
import { components } from '../../../graph/index.ts';
import { computeRunStart } from '../../model/node/progress.ts';
import { createOrder } from '../../model/schedule/turns.ts';
import type { Setup } from '../../model/setup.ts';

/**
 * Returns the rounds that flooding needs in the repetitions 1 to `runs`, with their starts and their order of turns.
 * Lost messages and partitions can only delay a value, so they are ignored.
 *
 * Returns null where flooding is no bound: if runs can end before every node has the minimum or maximum, or if a custom
 * protocol decides what nodes hold.
 */
export function countFloodingRounds(
  setup: Setup,
  runs: number,
  maxRounds: number,
): number[] | null {
  const { graph, aggregate, schedule, faults, behavior, until } = setup;
  const canEndEarly = faults?.outages.length || behavior?.interest || behavior?.beta || until;
  const isCustom = typeof behavior?.protocol.sha256 === 'string';
  if (aggregate === 'mean' || canEndEarly || isCustom || components(graph).count > 1) return null;

  const { offsets, neighbors } = graph;
  const order = createOrder(setup);

  function flood(repetition: number): number {
    const { values, final } = computeRunStart({ ...setup, behavior: undefined }, repetition);
    const knows = Uint8Array.from(values, (value) => +(value === final));
    order.reset(repetition);
    for (let round = 1; ; round++) {
      // In a synchronous round, nodes send what they knew at its start, so a value travels one hop.
      const sent = schedule === 'synchronous' ? knows.slice() : knows;
      for (const node of order.draw(round)) {
        const end = offsets[node + 1];
        for (let slot = offsets[node]; slot < end; slot++) knows[node] |= sent[neighbors[slot]];
        for (let slot = offsets[node]; slot < end; slot++) knows[neighbors[slot]] |= sent[node];
      }
      if (round === maxRounds || !knows.includes(0)) return round;
    }
  }

  return Array.from({ length: runs }, (_, run) => flood(run + 1));
}
