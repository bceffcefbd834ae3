import type { MessageInitShape } from '@bufbuild/protobuf';
import { useEffect, useState } from 'preact/hooks';
import type { Recording } from '../../../../base/gen/gossip/v1/recording_pb.ts';
import type {
  GetRecordingRequestSchema,
  GetTimedSimulationResponse,
  TimedSummary,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { Titled } from '../simulation-titles.ts';
import { useClient } from './client.ts';
import { errorText, type RequestState, useRetainedRequest } from './use-request.ts';

/** One execution of a timed simulation on one graph. */
export interface TimedExecution extends Titled {
  readonly folder: string;
  readonly about: GetTimedSimulationResponse;
  readonly summary: TimedSummary;
}

/**
 * Loads the executions of the timed simulations in `folders`, and reloads them when `version` changes. If the first
 * folder cannot be loaded, the result is an error. Any other folder that cannot be loaded is skipped.
 */
export function useExecutions(
  folders: readonly string[],
  version: string,
): RequestState<TimedExecution[]> {
  const client = useClient();
  return useRetainedRequest(
    async (signal) => {
      const calls = folders.map((folder) => client.getTimedSimulation({ folder }, { signal }));
      const [answers] = await Promise.all([Promise.allSettled(calls), calls[0]]);
      return answers.flatMap((answer) => {
        if (answer.status === 'rejected') return [];
        const about = answer.value;
        return about.summaries.map((summary) => ({
          ...about.simulation!,
          about,
          summary,
          fields: summary.fields,
          graphs: [summary.graph],
        }));
      });
    },
    [client, folders.join('/'), version],
  );
}

/** The delay between polls for the recording of a live run that is in progress, in milliseconds. */
const POLL_INTERVAL_MS = 500;

/** A recording to load, and its title. */
export interface LabeledRecordingRequest {
  readonly label: string;
  readonly request: Omit<MessageInitShape<typeof GetRecordingRequestSchema>, '$typeName'>;
}

/**
 * Loads the recording `first`. If it belongs to a live run in progress, polls it until the run ends. If `first` is
 * undefined, nothing is loaded.
 *
 * `second` is an optional recording for side-by-side comparison. It follows the same item as `first`, and is not loaded
 * while the run of `first` is still in progress.
 */
export function useRecordings(
  first: LabeledRecordingRequest | undefined,
  second: LabeledRecordingRequest | undefined,
): RequestState<{
  sides: { label: string; recording: Recording }[];
  subject: string;
  problem?: string;
}> {
  const client = useClient();
  const [polls, setPolls] = useState(0);
  const subject = JSON.stringify([first?.request, second?.request]);
  const answer = useRetainedRequest(
    async (signal) => {
      if (first === undefined) return undefined;
      const load = async ({ label, request }: LabeledRecordingRequest, item = request.item) => {
        const { recording } = await client.getRecording({ ...request, item }, { signal });
        return { label, recording: recording! };
      };
      const primary = await load(first);
      const { item, isRunning } = primary.recording;
      if (second === undefined || isRunning)
        return { sides: [primary], subject: `${subject} ${isRunning}` };
      return load(second, item).then(
        (other) => ({ sides: [primary, other], subject }),
        (error) => ({ sides: [primary], subject, problem: `${second.label}: ${errorText(error)}` }),
      );
    },
    [client, subject, first?.label, second?.label, polls],
  );
  const isRunning = answer.value?.sides[0].recording.isRunning;
  useEffect(() => {
    if (!isRunning) return;
    const timer = setTimeout(() => setPolls((count) => count + 1), POLL_INTERVAL_MS);
    return () => clearTimeout(timer);
  }, [answer.value]);
  return { ...answer, isPending: answer.isPending && !isRunning };
}
