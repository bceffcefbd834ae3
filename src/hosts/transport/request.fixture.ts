import {
  type ExchangeRequest,
  type ExchangeResult,
  exchange,
  type Transport,
  TransportError,
} from './transport.ts';

/** For tests: returns a request with some fields replaced. */
export function request(given: Partial<ExchangeRequest> = {}): ExchangeRequest {
  const rest = {
    epoch: 1,
    lane: 0,
    repetition: 1,
    round: 1,
    turn: 0,
    initiator: 0,
    partner: 1,
    value: 0,
    pickOnly: false,
  };
  return { ...rest, ...given };
}

/** For tests: makes an exchange and returns its outcome, also if it is an error. */
export function result(
  transport: Transport,
  peer: string,
  given: Partial<ExchangeRequest> = {},
  deadline?: number,
): Promise<ExchangeResult> {
  return exchange(transport, peer, request(given), { deadline }).catch((error) => {
    if (error instanceof TransportError) return error;
    throw error;
  });
}

/**
 * For tests: makes an exchange and returns the partner's value, or the reason of its failure, with `!` if it is not
 * retryable.
 */
export async function ending(...args: Parameters<typeof result>): Promise<number | string> {
  const end = await result(...args);
  if (!(end instanceof TransportError)) return end.value;
  return `${end.reason}${end.refusal ? ` ${end.refusal}` : ''}${end.retryable ? '' : '!'}`;
}
