import type { ExchangeReply, ExchangeRequest, Transport } from './transport.ts';
import { TransportError } from './transport-error.ts';

/** Options of an exchange. */
export interface ExchangeOptions {
  /** Deadline in milliseconds; by default the transport's. */
  readonly deadline?: number;
  /** Stops waiting with `canceled` when it aborts. The partner may still apply its half. */
  readonly signal?: AbortSignal;
}

/**
 * Makes an exchange and returns the partner's half.
 *
 * @throws TransportError
 */
export function exchange(
  transport: Transport,
  peer: string,
  request: ExchangeRequest,
  { deadline, signal }: ExchangeOptions = {},
): Promise<ExchangeReply> {
  return new Promise((resolve, reject) => {
    const cancel = () =>
      reject(new TransportError('canceled', `exchange with ${peer} canceled`, false));
    if (signal?.aborted) return cancel();
    signal?.addEventListener('abort', cancel, { once: true });
    transport.send(
      peer,
      request,
      (outcome) => {
        signal?.removeEventListener('abort', cancel);
        if (outcome instanceof TransportError) reject(outcome);
        else resolve(outcome);
      },
      deadline,
    );
  });
}
