import { useEffect, useState } from 'preact/hooks';
import { type Job, JobState } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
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

/** Returns a function that sends an RPC about a job, such as the one that cancels it, and the state of that request. */
export function useJobAction(
  id: string,
  rpc: (request: { id: string }) => Promise<unknown>,
): {
  /** Whether the request was sent and has not been rejected. */
  readonly isSent: boolean;
  /** The reason why it was rejected, or an empty string. */
  readonly problem: string;
  readonly send: () => Promise<void>;
} {
  const [isSent, setSent] = useState(false);
  const [problem, setProblem] = useState('');
  useEffect(() => {
    setSent(false);
    setProblem('');
  }, [id]);
  async function send() {
    setSent(true);
    setProblem('');
    try {
      await rpc({ id });
    } catch (error) {
      setProblem(errorText(error));
      setSent(false);
    }
  }
  return { isSent, problem, send };
}
