import { type Traffic, type Transport, TransportError } from './transport.ts';

/** Settings for retries. */
export interface Reliability {
  /** Maximum number of attempts; by default 8. */
  readonly attempts?: number;
  /** The backoff before the second attempt, in milliseconds (default: 10). It doubles for each further attempt. */
  readonly pause?: number;
  /** The maximum backoff, in milliseconds (default: 1000). */
  readonly maxBackoffMs?: number;
}

/**
 * Wraps a transport so that it retries exchanges that fail with a retryable error. If the partner uses a duplicate
 * filter, an exchange is applied only once no matter how often it is sent, and always gets the same reply. The deadline
 * applies to each attempt separately.
 */
export function createReliable(inner: Transport, reliability: Reliability = {}): Transport {
  const { attempts = 8, pause = 10, maxBackoffMs = 1000 } = reliability;
  const waiting = new Map<ReturnType<typeof setTimeout>, (error: TransportError) => void>();
  let retries = 0;
  let closed = false;

  return {
    ...inner,
    get traffic(): Traffic {
      return { ...inner.traffic, retries: inner.traffic.retries + retries };
    },
    send(peer, request, done, deadline, cost) {
      let attempt = 1;
      const sendAttempt = () =>
        inner.send(
          peer,
          request,
          (result) => {
            if (!(result instanceof TransportError) || !result.retryable || closed) done(result);
            else if (attempt >= attempts) done(lastError(result, attempts));
            else scheduleRetry();
          },
          deadline,
          cost,
        );
      const scheduleRetry = () => {
        const timer = setTimeout(
          () => {
            waiting.delete(timer);
            attempt++;
            retries++;
            if (cost) cost.retries++;
            sendAttempt();
          },
          Math.min(maxBackoffMs, pause * 2 ** (attempt - 1)),
        );
        waiting.set(timer, done);
      };
      sendAttempt();
    },
    async close(grace) {
      closed = true;
      const error = new TransportError('closed', 'the transport is closed', false);
      for (const [timer, done] of waiting) {
        clearTimeout(timer);
        done(error);
      }
      waiting.clear();
      await inner.close(grace);
    },
  };
}

function lastError({ reason, message, refusal }: TransportError, attempts: number): TransportError {
  return new TransportError(reason, `${message} (tried ${attempts} times)`, false, refusal);
}
