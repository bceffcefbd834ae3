/** Works out from a trace which items the nodes hold, without the code of checks or outcomes. */
import type { Run } from './answer.ts';
import type { Request } from './request.ts';
import type { Absence, Trace } from './trace.ts';

/** Less than the time between any two instants of a trace. */
const TICK_MS = 0.0005;

/** How a protocol treats items. */
export interface ItemRules {
  /** Whether a node loses its items with its state. */
  readonly forgets: boolean;
  readonly supersedes: boolean;
}

/** Returns how the built-in protocol of a run treats items. */
export function findItemRules({ flags: { protocol } }: Request, run: Run): ItemRules {
  return {
    forgets: protocol === 'swim' || protocol === 'scuttlebutt',
    supersedes: protocol === 'swim' && `${run.broadcasts}` !== 'true',
  };
}

/**
 * Returns the outcomes on held items. `lossTime` says whether a node's state is lost when it stops or only when it
 * starts again, which a trace does not tell.
 */
export function countHoldings(trace: Trace, rules: ItemRules, lossTime: 'from' | 'until') {
  const { nodes, absences, publications, deliveries, isUp, end } = trace;
  type Publication = (typeof publications)[number];
  const copies = Map.groupBy([...publications, ...deliveries], ({ node }) => node);
  const sources = new Map(publications.map(({ item, node }) => [item, node]));
  const survivors = nodes.filter((node) => isUp(node, end));

  /** Lists when a node got an item, or one that supersedes it. */
  const listArrivals = (node: number, { item, node: source }: Publication) =>
    (copies.get(node) ?? [])
      .filter((copy) =>
        rules.supersedes
          ? copy.item >= item && sources.get(copy.item) === source
          : copy.item === item,
      )
      .map(({ time_ms }) => time_ms)
      .sort((a, b) => a - b);

  /** Whether an update has gone with the state of its source. */
  const hasLapsed = (publication: Publication, time: number) =>
    rules.supersedes &&
    absences[publication.node].some(
      (absence) =>
        absence.from > publication.time_ms &&
        (absence.until === Infinity
          ? absence.from <= time
          : absence.isReset && absence[lossTime] <= time),
    );

  /** Whether a node that has an item at time `since` is without it at `time`. */
  function isLost(node: number, publication: Publication, since: number, time: number): boolean {
    const loses = (absence: Absence) =>
      absence.until === Infinity ||
      (absence.isReset && rules.forgets && !hasLapsed(publication, time));
    return absences[node].some(
      (absence) => since < absence.until && absence[lossTime] <= time && loses(absence),
    );
  }

  /** Whether a node has an item from an arrival up to `time`, and has not lost it by `now`. */
  const holds = (node: number, publication: Publication, time: number, now = time) =>
    listArrivals(node, publication).some(
      (arrival) => arrival <= time && !isLost(node, publication, arrival, now),
    );

  function followReturn(node: number, back: number, stop: number) {
    const last = Math.min(stop, end) - TICK_MS;
    const others = stop < end ? nodes : survivors;
    const owed = publications.filter(({ time_ms }) => time_ms < back);
    const gains = owed.flatMap((publication) => {
      const first = listArrivals(node, publication).find((time) => back <= time && time <= last);
      return first === undefined || holds(node, publication, first - TICK_MS, first) ? [] : first;
    });
    const isBehind = owed.some(
      (publication) =>
        !holds(node, publication, last) &&
        others.some((other) => other !== node && holds(other, publication, Math.min(stop, end))),
    );
    return { isBehind, delay: Math.max(...gains) - back };
  }

  const returns = nodes.flatMap((node) =>
    absences[node].flatMap(({ until }, index, all) =>
      until < end ? followReturn(node, until, all[index + 1]?.from ?? Infinity) : [],
    ),
  );
  const counted = returns.filter(({ isBehind, delay }) => isBehind || delay >= 0);
  return {
    held_at_end: mean(
      survivors.flatMap((node) =>
        publications.map((item) => +(!hasLapsed(item, end) && holds(node, item, end))),
      ),
    ),
    catch_up_ms: mean(counted.filter(({ isBehind }) => !isBehind).map(({ delay }) => delay)),
    caught_up: mean(counted.map(({ isBehind }) => +!isBehind)),
  };
}

function mean(values: readonly number[]): number | null {
  return values.length === 0 ? null : values.reduce((sum, value) => sum + value) / values.length;
}
