/**
 * The model: what nodes do, independent of the engine that runs them. It also runs in the browser.
 *
 * In each round, schedule/ determines whose turn it is. That node picks its partners by the weights that a strategy
 * (src/strategies) assigned to its neighbors. A protocol (protocols/) defines what the two nodes send and how
 * they react. faults/ draws which messages are lost and which nodes are down. node/ holds node state: start values,
 * interest in a rumor, and the rules for ending a run.
 *
 * settings.ts is the table of all user settings. configuration.ts defines what a host needs to run a simulation, and
 * setup.ts is its serializable form, for threads, other processes and exported pages. notation/ has the lists,
 * defaults and flags of settings without their schemas, for node services and pages, which must start fast.
 */
export {
  type HostConfiguration,
  isTimed,
  type TimedConfiguration,
  type Until,
} from './configuration.ts';
export {
  createFaults,
  type DeliveryResult,
  type FaultsConfiguration,
  type RoundFaults,
} from './faults/faults.ts';
export type {
  Duration,
  FaultSettings,
  Outage,
  Partition,
  Selection,
} from './faults/settings.ts';
export type { Damage } from './faults/sum-balance.ts';
export { AGGREGATES, type Aggregate, finalValue, spread } from './node/aggregate.ts';
export { hasBalance } from './node/arrays.ts';
export type { Message } from './node/message.ts';
export {
  computeProgress,
  computeRunStart,
  countHolding,
  isOver,
  mergeRoundActivity,
  type PartialRoundActivity,
  type Progress,
  type RunStart,
} from './node/progress.ts';
export type { BehaviorOrigin } from './node/settings.ts';
export type { Start } from './node/start.ts';
export { createStoppingRules } from './node/stopping-rules.ts';
export type { Schedule } from './schedule/schedule.ts';
export { maxTicksPerRound } from './schedule/ticks.ts';
export { createOrder } from './schedule/turns.ts';
