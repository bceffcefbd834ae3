import type { WatchResponse } from '../../../base/gen/gossip/v1/host_pb.ts';

/** A round that all hosts have completed. */
export interface WholeRound {
  readonly repetition: number;
  readonly round: number;
  /** The values, by node index. */
  readonly values: Float64Array;
}

/** Combines the values of all hosts into complete rounds. */
export interface RoundJoiner {
  /**
   * Adds the values that one host reports for a round. Returns the whole round if all hosts have now reported it and it
   * should be displayed. Otherwise returns null.
   */
  add(piece: Pick<WatchResponse, 'repetition' | 'round' | 'nodes'>): WholeRound | null;
}

/** Maximum number of values to buffer for incomplete rounds. */
const MAX_PENDING_VALUES = 1 << 20;
/** A run counts as finished if it has no new rounds for this many milliseconds. */
const IDLE_TIMEOUT_MS = 1000;

/**
 * Creates a joiner for a graph of `nodeCount` nodes. The joiner returns rounds in order, and skips any round that one
 * of the hosts did not report. If several runs are in progress, it returns the rounds of only one run at a time. It
 * switches to another run once all nodes of the current run agree, or once that run stops producing rounds.
 */
export function createRoundJoiner(nodeCount: number, now = () => performance.now()): RoundJoiner {
  const waiting = new Map<string, { values: Float64Array; missing: number }>();
  const maxPendingRounds = Math.max(16, Math.floor(MAX_PENDING_VALUES / Math.max(1, nodeCount)));
  let shown = { repetition: 0, round: 0, at: 0, agree: true };
  /** The highest repetition number seen so far. */
  let newest = 0;
  /** Whether several runs are in progress at the same time. */
  let hasConcurrentRuns = false;

  function isNext({ repetition, round }: WholeRound): boolean {
    const begins = repetition > newest;
    newest = Math.max(newest, repetition);
    if (repetition === shown.repetition) return round > shown.round;
    hasConcurrentRuns ||= repetition < shown.repetition;
    if (!hasConcurrentRuns) return true;
    return (begins && shown.agree) || now() - shown.at > IDLE_TIMEOUT_MS;
  }

  return {
    add({ repetition, round, nodes }) {
      const key = `${repetition} ${round}`;
      let whole = waiting.get(key);
      if (whole === undefined) {
        whole = { values: new Float64Array(nodeCount).fill(Number.NaN), missing: nodeCount };
        waiting.set(key, whole);
        if (waiting.size > maxPendingRounds) waiting.delete(waiting.keys().next().value!);
      }
      const { values } = whole;
      for (const { node, value } of nodes) {
        if (node >= nodeCount || !Number.isFinite(value)) continue;
        if (Number.isNaN(values[node])) whole.missing--;
        values[node] = value;
      }
      if (whole.missing > 0) return null;
      waiting.delete(key);
      const joined = { repetition, round, values };
      if (!isNext(joined)) return null;
      shown = { repetition, round, at: now(), agree: values.every((value) => value === values[0]) };
      return joined;
    },
  };
}
