import { useEffect, useState } from 'preact/hooks';
import { type Job, JobState } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useClient } from '../../calls/client.ts';
import { errorText } from '../../calls/use-request.ts';
import { count } from '../../format.ts';

/** Describes the state of a job. */
export function jobText({
  state,
  before,
  finished,
  runs,
  problem,
}: Pick<Job, 'state' | 'before' | 'finished' | 'runs' | 'problem'>): string {
  switch (state) {
    case JobState.WAITING:
      return before === 0 ? 'queued, next in line' : `queued, ${count(before)} ahead`;
    case JobState.MEASURING:
      return 'measuring the graph';
    case JobState.PLAYING:
      return `running, ${count(finished)} of ${count(runs)} runs finished`;
    case JobState.FINISHED:
      return `finished, ${count(finished)} of ${count(runs)} runs`;
    case JobState.FAILED:
      return `failed: ${problem || 'the server gave no reason'}`;
    case JobState.CANCELED:
      return `canceled after ${count(finished)} of ${count(runs)} runs`;
    default:
      return '';
  }
}

/** Returns whether a job has finished, failed or been canceled. */
export function isOver({ state }: Pick<Job, 'state'>): boolean {
  return state >= JobState.FINISHED;
}

/** Returns the text for screen readers. It announces when jobs start and end, but not each finished run. */
export function announcement(jobs: readonly Pick<Job, 'name' | 'state'>[]): string {
  const words: Partial<Record<JobState, string>> = {
    [JobState.PLAYING]: 'is running',
    [JobState.FINISHED]: 'is finished',
    [JobState.FAILED]: 'failed',
    [JobState.CANCELED]: 'was canceled',
  };
  return jobs
    .filter(({ state }) => words[state] !== undefined)
    .slice(0, 10)
    .map(({ name, state }) => `${name.slice(0, 80)} ${words[state]}`)
    .join(', ');
}

/**
 * Returns a function that cancels a queued or running job, and the state of the cancellation.
 *
 * @param send the RPC, if the job is no simulation
 */
export function useCancel(
  id: string,
  send?: (request: { id: string }) => Promise<unknown>,
): {
  /** Whether cancellation was requested and has not been rejected. */
  readonly isEnding: boolean;
  /** The reason why cancellation was rejected, or an empty string. */
  readonly problem: string;
  readonly cancel: () => Promise<void>;
} {
  const client = useClient();
  const [isEnding, setEnding] = useState(false);
  const [problem, setProblem] = useState('');
  useEffect(() => {
    setEnding(false);
    setProblem('');
  }, [id]);
  async function cancel() {
    setEnding(true);
    setProblem('');
    try {
      await (send ?? client.cancelSimulation)({ id });
    } catch (error) {
      setProblem(errorText(error));
      setEnding(false);
    }
  }
  return { isEnding, problem, cancel };
}
