import type { Host } from '../../../engine/index.ts';
import type { Damage, Played, Progress } from '../../../model/index.ts';
import type { CountedNumbers } from '../../plan/model/counted.ts';

/** Further numbers of a run; absent if its simulation does not have them. */
export interface FurtherNumbers {
  /** Requests and replies of all exchanges. */
  readonly messages?: number;
  /** Share of the nodes that never got the rumor. */
  readonly residue?: number;
  /** Messages with the rumor, per node. */
  readonly traffic?: number;
  /** The last round in which a node got the rumor; 0: none did. */
  readonly tLast?: number;
  /** When 50, 90, 99 and 100 % of the nodes held the final value, in rounds; null: never. */
  readonly times?: readonly (number | null)[];
  /** Messages that were lost by simulated faults. */
  readonly lost?: number;
  /** Share of the nodes that hold the final value at the end. */
  readonly reached?: number;
  /**
   * What became of the sum of all start values: what nodes that are up hold, what nodes that are down hold, and what is
   * missing. Together they are the sum at the start, up to rounding.
   */
  readonly sums?: { readonly up: number; readonly down: number; readonly missing: number };
}

/** Collects the further numbers of a run. */
export interface Further {
  /** Adds a round. */
  add(round: number, played: Played & Progress): Promise<void>;
  /** Returns the numbers of the whole run. `damage` is null without faults. */
  numbers(damage: Damage | null): FurtherNumbers;
}

/**
 * Creates a collector.
 *
 * @param holding number of nodes that hold the final value at the start
 */
export function createFurther(
  { timeOf }: Pick<Host, 'timeOf'>,
  { counted }: { readonly counted?: CountedNumbers },
  nodeCount: number,
  holding: number,
): Further {
  const shares = [0.5, 0.9, 0.99, 1].map((share) => Math.ceil(share * nodeCount));
  const times: (number | null)[] = shares.map((share) => (holding >= share ? 0 : null));
  let messages = 0;
  let lost = 0;
  let rumors = 0;
  let tLast = 0;
  return {
    async add(round, played) {
      messages += played.messages;
      lost += played.lost;
      rumors += played.rumors;
      if (played.holding > holding) tLast = round;
      if (counted?.times) {
        // Nodes can only forget the value between two rounds.
        const before = played.holding - played.arrivals.length;
        for (const [index, share] of shares.entries()) {
          if (times[index] !== null || played.holding < share) continue;
          times[index] = await timeOf!(round, played.arrivals[share - before - 1]);
        }
      }
      holding = played.holding;
    },
    numbers: (damage) => ({
      ...(counted?.messages && { messages }),
      ...(counted?.rumor && {
        residue: 1 - holding / nodeCount,
        traffic: rumors / nodeCount,
        tLast,
      }),
      ...(counted?.times && { times }),
      ...(counted?.faults && { lost }),
      ...(counted?.reached && { reached: holding / nodeCount }),
      ...(counted?.sums && { sums: sumsOf(damage!) }),
    }),
  };
}

/** Adds up the ledger in the order of nodes, so that the sums are the same wherever the nodes are. */
function sumsOf({ isDown, sums }: Damage): FurtherNumbers['sums'] {
  const { held, missing } = sums!;
  const total = { up: 0, down: 0, missing: 0 };
  for (let node = 0; node < held.length; node++) {
    total[isDown(node) ? 'down' : 'up'] += held[node];
    total.missing += missing[node];
  }
  return total;
}
