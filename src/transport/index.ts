export { exchange } from './exchange.ts';
export { createLedger } from './ledger.ts';
export { createReliable } from './reliable.ts';
export { createTcp } from './tcp.ts';
export type { ExchangeReply, ExchangeRequest, Outcome, Transport } from './transport.ts';
export { type RefusalReason, refused, TransportError } from './transport-error.ts';
