import type { Recording } from '../../../../../base/gen/gossip/v1/recording_pb.ts';
import type { HostConfiguration } from '../../../../../model/index.ts';
import type { TimedOptions } from '../../../../library/options.ts';
import { simulateNodes } from '../../../../library/simulate-with.ts';
import { recordRun } from '../../../replay/time/record.ts';

/** One of the simulations that answer a question. */
export interface Side {
  /** What tells it from the other sides, as it stands within a sentence. */
  readonly label: string;
  readonly options: TimedOptions & { readonly nodes: number };
}

/** What a worker is asked to play in time. */
export interface TimedRequest {
  readonly options: Side['options'];
  /** Whether it asks for the recording of the first run, instead of rows. */
  readonly isRecorded?: boolean;
}

/**
 * Plays a request with the library. Resolves to the rows that `gossip run` writes, and tells those so far after each run.
 *
 * @throws GossipError if an option is invalid
 */
export async function playTimed(
  { options, isRecorded }: TimedRequest,
  tell: (rows: unknown) => void,
): Promise<unknown> {
  if (isRecorded) return recordFirst(options);
  return (await simulateNodes(options, () => {}, tell)).rows;
}

async function recordFirst(options: Side['options']): Promise<Recording> {
  // The library has planned the runs when it tells their settings. It need not play them.
  const planning = new AbortController();
  const host = await new Promise<HostConfiguration>((resolve, reject) => {
    simulateNodes({ ...options, signal: planning.signal }, (planned) => {
      resolve(planned);
      planning.abort();
    }).catch(reject);
  });
  const { workload } = host.time!;
  // Plumtree floods its first item, so one from the middle shows more.
  const item = workload.kind === 'broadcast' ? Math.ceil(workload.items / 2) : undefined;
  return recordRun(host, 1, { item });
}
