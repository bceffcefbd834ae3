import type { OnRound, RunSetup } from '../../../../simulator/index.ts';
import { computeRunStart, type FaultsConfiguration } from '../../../../simulator/model/index.ts';
import type { RunPlace } from '../../../../simulator/results/index.ts';

/**
 * Index into the Int32Array that the worker thread shares with the server. This element counts the followers, which are
 * the clients that watch the job.
 */
export const FOLLOWERS = 0;
/**
 * Index into the same shared Int32Array. This element counts the rounds that the thread has sent but the server has not
 * yet received.
 */
export const PENDING_ROUNDS = 1;

/** A message from the worker thread about one run in progress: the run that the web UI is displaying. */
export type RoundSamplerEvent =
  | {
      readonly kind: 'run';
      readonly place: Pick<RunPlace, 'folder' | 'graph' | 'execution' | 'run'>;
      readonly aggregate: 'minimum' | 'maximum' | 'mean';
      readonly tolerance: number;
      readonly start: Float64Array;
      readonly simulation?: FaultsConfiguration;
    }
  | { readonly kind: 'round'; readonly round: number; readonly values: Float64Array };

/** Maximum number of rounds sent per second. */
const MAX_ROUNDS_PER_SECOND = 15;
/**
 * Backpressure limit. If this many rounds have been sent but not yet received, the server is busy, so further rounds
 * are skipped.
 */
const MAX_PENDING_ROUNDS = 2;

/**
 * Creates a callback that sends rounds to the server for display, as long as at least one client follows the
 * simulation. It sends the rounds of only one run at a time.
 *
 * To stay within the rate limit, it skips rounds and even whole runs. However, once it has sent any round of a run, it
 * also sends that run's last round. The overhead does not depend on the number of clients. Without clients, the
 * overhead is one counter read per round.
 */
export function createRoundSampler(
  counters: Int32Array,
  post: (event: RoundSamplerEvent, transfer: ArrayBuffer[]) => void,
  now = () => performance.now(),
): (setup: RunSetup, place: RunPlace) => OnRound {
  const pause = 1000 / MAX_ROUNDS_PER_SECOND;
  let next = 0;
  /** The run whose rounds are being sent. It stays selected until it ends, even if other runs execute concurrently. */
  let shown: RunPlace | null = null;

  function begin(setup: RunSetup, { folder, graph, execution, run }: RunPlace): void {
    const { aggregate, tolerance, faults, seed, graphWords, runningFor } = setup.host;
    const start = computeRunStart(setup.host, run).values;
    const place = { folder, graph, execution, run };
    const simulation = { faults, seed, graphWords, runningFor, graph: { nodeCount: start.length } };
    post({ kind: 'run', place, aggregate, tolerance, start, simulation }, [
      start.buffer as ArrayBuffer,
    ]);
  }

  return (setup, place) => {
    return (round, values, over) => {
      if (Atomics.load(counters, FOLLOWERS) === 0) {
        shown = null;
        return;
      }
      const isShown = shown === place;
      if (!isShown && shown !== null) return;
      const time = now();
      const isLast = over && isShown;
      if (!isLast && (time < next || Atomics.load(counters, PENDING_ROUNDS) >= MAX_PENDING_ROUNDS))
        return;
      if (!isShown) begin(setup, place);
      shown = over ? null : place;
      // The last round of a run is sent even if that exceeds the rate limit. To compensate, the next round is delayed
      // accordingly.
      next = Math.max(time, next) + pause;
      Atomics.add(counters, PENDING_ROUNDS, 1);
      const copy = values.slice();
      post({ kind: 'round', round, values: copy }, [copy.buffer as ArrayBuffer]);
    };
  };
}
