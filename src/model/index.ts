/**
 * What nodes do, apart from what plays it. A browser runs this wing.
 *
 * In a round, schedule/ says whose turn it is. That node picks its partners in partners/, by the weights that one of the
 * strategies/ gave its neighbors. What the two say and do is one of the protocols/. faults/ draws which messages are
 * lost and which nodes are down. node/ holds the state of nodes: start values, interest in a rumor, and when a run ends.
 *
 * settings.ts is the table of all that users can set. configuration.ts is what a host must know to play a simulation,
 * and setup.ts is the same as data, for threads, other processes and exported pages.
 */
export type { HostConfiguration, Until } from './configuration.ts';
export {
  createFaults,
  type Fate,
  type FaultsConfiguration,
  type RoundFaults,
} from './faults/faults.ts';
export type {
  Duration,
  FaultSettings,
  Joining,
  Outage,
  Partition,
  Selection,
} from './faults/settings.ts';
export type { Damage } from './faults/sum-balance.ts';
export { AGGREGATES, type Aggregate, finalValue, spread } from './node/aggregate.ts';
export { hasBalance } from './node/arrays.ts';
export { createEnding } from './node/ending.ts';
export { exchange, learn } from './node/exchange.ts';
export type { Message } from './node/message.ts';
export {
  addParts,
  type Beginning,
  beginningOf,
  countHolding,
  isOver,
  type PlayedPart,
  type Progress,
  progressOf,
} from './node/progress.ts';
export type {
  BehaviorOrigin,
  LearningOrigin,
} from './node/settings.ts';
export { RANDOM_START_MAXIMUM, type Start } from './node/start.ts';
export { createChoice, pickOne, resetChoice } from './partners/choice.ts';
export type { Learner } from './partners/learner.ts';
export type { MemoryKind } from './partners/memory.ts';
export type { Schedule } from './schedule/schedule.ts';
export { mostTicks } from './schedule/ticks.ts';
export { createOrder } from './schedule/turns.ts';
