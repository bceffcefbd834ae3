import { learn } from '../../../../strategies/partners/memory.ts';
import { createLastExchanges, type LastExchanges } from './last-exchanges.ts';
import type { Picks } from './picks.ts';
import type { Rounds } from './rounds.ts';
import type { ShardSettings, Side } from './shard-nodes.ts';

/** The bookkeeping for the exchanges of a shard's nodes in the current run. */
export interface Records {
  /** Per local node: the number of exchanges in which it took part. */
  readonly participations: Uint32Array;
  /** Each node's last exchange, and the last exchange that it initiated. */
  readonly last: LastExchanges;
  readonly initiated: LastExchanges;
  /** Records exchanges of a node. See `ShardNodes.record`. */
  add(rounds: Rounds, node: number, before: number, sides: readonly Side[], useful: number): void;
}

/** Creates the records. `roundOf` is the current round of each node of the shard. */
export function createRecords(
  { choice, behavior, first, last, plan, awaited }: ShardSettings,
  picks: Picks,
  roundOf: Uint32Array,
): Records {
  const { memory } = choice;
  const { values, hasReplies, counters } = behavior;
  const participations = new Uint32Array(last - first);
  const lastExchanges = createLastExchanges(last - first);
  const initiated = createLastExchanges(last - first);
  return {
    participations,
    last: lastExchanges,
    initiated,
    add(rounds, node, before, sides, useful) {
      const index = node - first;
      const round = roundOf[index];
      const after = values[node];
      const counts = counters.of(node, round);
      participations[index] += sides.length;
      for (const { turn, isInitiator, other, sent, fate } of sides) {
        lastExchanges.note(index, round, turn, other, before, after, fate);
        if (behavior.carriesRumor(sent, before)) counts.rumors++;
        if (!isInitiator) continue;
        initiated.note(index, round, turn, other, before, after, fate);
        picks.confirm(node);
        counts.exchanges++;
        counts.messages += hasReplies && fate !== 'request lost' ? 2 : 1;
        if (fate !== 'delivered') counts.lost++;
      }
      counts.useful += useful;
      if (after === awaited && before !== awaited) {
        rounds.arrive(round, plan(round).counters[sides[0].turn]);
      }
      if (memory === null) return;
      const met = sides.map(({ other }) => picks.slotOf(node, other));
      learn(memory, node, after !== before, met);
    },
  };
}
