export { createDuplicateFilter } from './duplicate-filter.ts';
export { createReliable } from './reliable.ts';
export { createTcp } from './tcp.ts';
export type {
  ExchangeCost,
  ExchangeReply,
  ExchangeRequest,
  ExchangeResult,
  Transport,
} from './transport.ts';
export { exchange, type RefusalReason, refused, TransportError } from './transport.ts';
