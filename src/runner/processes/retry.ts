import { GossipError, type Message, msg, withPlace } from '../../base/errors/index.ts';

/** How a runner treats a run that fails. */
export interface RetrySettings {
  /** How many times a failed run is retried. */
  readonly retries: number;
  readonly notice: (text: Message) => void;
}

const PERMANENT = 'Permanent';

/** Creates an error `failed` that `retryRun` does not retry. */
export function permanentFailure(text: Message): GossipError {
  return new GossipError('failed', text, { reason: PERMANENT });
}

/** Whether a run that threw this error may succeed at another attempt. */
function isRetryable(error: unknown): error is GossipError {
  return error instanceof GossipError && error.code === 'failed' && error.reason !== PERMANENT;
}

/**
 * Attempts a run until it succeeds. Throws its last error if the retries are exhausted or the signal has aborted.
 *
 * @param attempt receives the number of attempts that have failed
 */
export async function retryRun<Result>(
  repetition: number,
  { retries, notice }: RetrySettings,
  signal: AbortSignal,
  attempt: (failures: number) => Promise<Result>,
): Promise<Result> {
  for (let failures = 0; ; failures++) {
    try {
      return await attempt(failures);
    } catch (error) {
      if (!isRetryable(error) || failures >= retries || signal.aborted) throw error;
      notice(msg`run ${repetition}: ${withPlace(error)}; retrying the run`);
    }
  }
}
