export { BUILTIN_PROTOCOLS, PUSH_PULL } from './builtin-protocols.ts';
export type { Aggregate, Participant, Protocol } from './protocol.ts';
export type { LoadedProtocol } from './protocols.ts';
export type { TimedProtocol } from './timed-protocol.ts';
