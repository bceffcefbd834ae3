import { computeRunStart, type FaultsConfiguration } from '../../../../model/index.ts';
import type { OnRound, RunSetup } from '../../../../simulation/index.ts';
import type { RunPlace } from '../../../../simulation/storage/index.ts';

/**
 * Index of the counter of followers (clients that watch the job), in the Int32Array that the worker thread shares with
 * the server.
 */
export const FOLLOWERS = 0;
/** Index of the counter of rounds that the thread has sent but the server has not yet received. */
export const PENDING_ROUNDS = 1;

/** A message about the run that the web UI displays while it executes. */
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
/** Backpressure limit: rounds are skipped while this many are pending, because the server is busy. */
const MAX_PENDING_ROUNDS = 2;

/**
 * Creates a callback that sends the rounds of one run at a time while the simulation has followers. To stay within the
 * rate limit it skips rounds and even whole runs, but it always sends the last round of a run that it has begun to
 * send. The cost does not depend on the number of followers. Without followers, the cost is one counter read per round.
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
    const { aggregate, tolerance, faults, seed, graphWords } = setup.host;
    const start = computeRunStart(setup.host, run).values;
    const place = { folder, graph, execution, run };
    const simulation = { faults, seed, graphWords, graph: { nodeCount: start.length } };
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
      // The last round of a run can exceed the rate. The next pause compensates for it.
      next = Math.max(time, next) + pause;
      Atomics.add(counters, PENDING_ROUNDS, 1);
      const copy = values.slice();
      post({ kind: 'round', round, values: copy }, [copy.buffer as ArrayBuffer]);
    };
  };
}
