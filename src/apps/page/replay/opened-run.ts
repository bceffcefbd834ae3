import type { RunPlace } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import type { Aggregate } from '../../../model/index.ts';
import type { Replay } from './replay.ts';

/** An open run from which runHandlers answer. It does not change while it is open. */
export interface OpenedRun {
  /** The labels of the nodes in order, as in GetGraph. */
  readonly names: readonly string[];
  readonly aggregate: Aggregate;
  /** The tolerance for mean, as a share of max - min at the start; otherwise unused. */
  readonly tolerance: number;
  /** The last round; null if it is unknown. It is then found by reading the history. */
  readonly lastRound: number | null;
  /**
   * Yields the values of all nodes at the start and after each round. Each array is valid until the next one is
   * requested. It can be called several times, also in parallel, and callers can stop early. Long computations let
   * other tasks run, and throw the signal's reason once it aborts.
   */
  history(signal: AbortSignal): AsyncIterable<Float64Array> | Iterable<Float64Array>;
  /** The replay of the run, or the reason why it cannot be replayed. */
  readonly replay: Replay | { readonly problem: string };
}

/**
 * Opens a run; place.execution and place.run are 1 or more. The result is cached for several callers, so it takes no
 * signal.
 *
 * @throws ConnectError NotFound if the run does not exist, GossipError `input` if it cannot be read
 */
export type OpenRun = (place: RunPlace) => Promise<OpenedRun>;

/**
 * Opens a run that exists only as a replay.
 *
 * @param names the labels of its nodes
 */
export function openReplay(
  replay: Replay,
  names: readonly string[],
  lastRound: number | null,
): OpenedRun {
  const { aggregate, tolerance } = replay.configuration;
  return { names, aggregate, tolerance, lastRound, history: replay.history, replay };
}
