import type { Recording } from '../../../../../base/gen/gossip/v1/recording_pb.ts';
import type { HostConfiguration } from '../../../../../model/index.ts';
import type { TimedOptions } from '../../../../library/options.ts';
import { simulateNodes } from '../../../../library/simulate-with.ts';
import { recordRun } from '../../../replay/time/record.ts';

/** One side of a comparison: one of the simulations that answer a question. */
export interface Side {
  /** A label that distinguishes this side from the others, capitalized as it would be in the middle of a sentence. */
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
 * Runs a request with the simulation library. Resolves to the rows that `gossip run` would write, or to a recording if
 * `isRecorded` is set. After each run, passes the rows so far to `onProgress`.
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

async function recordFirst(options: Side['options']): Promise<Recording> {
  // Only the planned configuration is needed. The library reports it before executing any run, so abort at that point.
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
  return recordRun(host, 1, { item });
}
