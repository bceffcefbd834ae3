import { retry } from '../../../../base/runtime/index.ts';
import { KubernetesError } from '../../api/index.ts';

export interface UntilAllowedOptions {
  /** Called when the API server first answers that the request is forbidden. */
  readonly onRefused: () => void;
  /** Logs the first other error. */
  readonly notice: (text: string) => void;
  readonly signal: AbortSignal;
  /** Milliseconds between two attempts. */
  readonly pause: number;
}

/** Repeats a request until the API server allows it. Throws the signal's reason when the signal aborts. */
export async function untilAllowed(
  ask: () => Promise<unknown>,
  { onRefused, notice, signal, pause }: UntilAllowedOptions,
): Promise<void> {
  let [refused, failed] = [false, false];
  await retry(ask, {
    delayOf: () => 0,
    patience: Number.POSITIVE_INFINITY,
    firstPause: pause,
    longestPause: pause,
    onRetry(error) {
      if (error instanceof KubernetesError && error.status === 403) {
        if (!refused) onRefused();
        refused = true;
      } else if (!failed) {
        notice(`${(error as Error).message}; trying again …`);
        failed = true;
      }
    },
    signal,
  });
}
