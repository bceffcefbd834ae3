import type { HostConfiguration } from '../../../../../model/index.ts';
import type { TimedOptions } from '../../../../library/options.ts';
import { simulateNodes } from '../../../../library/simulate-with.ts';
import { recordFields } from '../../../replay/time/record.ts';
import type { RecordingFields } from '../../../replay/time/recorder.ts';

/** One side of a comparison: one of the simulations that answer a question. */
export interface Side {
  /**
   * A label that distinguishes this side from the others. It is written as it would appear in the middle of a sentence,
   * so only proper names are capitalized.
   */
  readonly label: string;
  readonly options: TimedOptions & { readonly nodes: number };
}

/** A request for a worker to run a timed simulation. */
export interface TimedRequest {
  readonly options: Side['options'];
  /** Whether to return a recording of the first run instead of result rows. */
  readonly isRecorded?: boolean;
}

/**
 * Runs a request with the simulation library. Resolves to the result rows, which are the same as those of the command
 * `gossip run`. If `isRecorded` is set, resolves to a recording instead. After each run, it calls `onProgress` with the
 * rows so far.
 *
 * @throws GossipError if an option is invalid
 */
export async function runTimedRequest(
  { options, isRecorded }: TimedRequest,
  onProgress: (rows: unknown) => void,
): Promise<unknown> {
  if (isRecorded) return recordFirst(options);
  return (await simulateNodes(options, () => {}, onProgress)).rows;
}

async function recordFirst(options: Side['options']): Promise<RecordingFields> {
  // Call `simulateNodes` only to obtain the run configuration. That function passes the configuration to its callback
  // before it executes any run, so the callback aborts the simulation.
  const planning = new AbortController();
  const host = await new Promise<HostConfiguration>((resolve, reject) => {
    simulateNodes({ ...options, signal: planning.signal }, (planned) => {
      resolve(planned);
      planning.abort();
    }).catch(reject);
  });
  const { workload } = host.time!;
  // Record an item from the middle of the run: Plumtree floods its first item, so that item is not representative.
  const item = workload.kind === 'broadcast' ? Math.ceil(workload.items / 2) : undefined;
  return recordFields(host, 1, { item });
}
