import {
  buildCompletedSamples,
  type Sample,
} from '../../../../../analysis/compare/data/samples.ts';
import type { HostConfiguration } from '../../../../../simulator/model/index.ts';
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
  /** Whether the side is only shown in the charts, because its workload is not that of the others. */
  readonly isUnranked?: boolean;
}

/** A request for a worker to run a timed simulation. */
export interface TimedRequest {
  readonly options: Side['options'];
  /** Whether to return a recording of the first run instead of the results. */
  readonly isRecorded?: boolean;
}

/**
 * Runs a request with the simulation library. Resolves to the runs, which are the same as those of the command
 * `gossip run`, or to a recording if `isRecorded` is set. After each run, it calls `onProgress` with the runs so far.
 *
 * @throws GossipError if an option is invalid
 */
export async function runTimedRequest(
  { options, isRecorded }: TimedRequest,
  onProgress: (sample: Sample) => void,
): Promise<Sample | RecordingFields> {
  if (isRecorded) return recordFirst(options);
  let sample: Sample;
  await simulateNodes(
    options,
    () => {},
    (results) => {
      [sample] = buildCompletedSamples(results);
      onProgress(sample);
    },
  );
  return sample!;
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
