export { createLedger } from './duplicate-filter.ts';
export { exchange } from './exchange.ts';
export { createReliable } from './reliable.ts';
export { createTcp } from './tcp.ts';
export type { ExchangeReply, ExchangeRequest, Outcome, Transport } from './transport.ts';
export { type RefusalReason, refused, TransportError } from './transport-error.ts';
