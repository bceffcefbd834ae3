export { AGGREGATES, type Aggregate, finalValue, spread } from './aggregate.ts';
export type { Interest } from './behavior/interest.ts';
export type { Learner } from './behavior/learner.ts';
export type { Message } from './behavior/message.ts';
export {
  type BehaviorOrigin,
  type BehaviorSettings,
  type LearningOrigin,
  MOST_PARTNERS,
} from './behavior/settings.ts';
export { createChoice, pickAll, resetChoice } from './choice.ts';
export type { HostConfiguration } from './configuration.ts';
export { SCHEDULES, type Schedule } from './draws/schedule.ts';
export { mostTicks } from './draws/ticks.ts';
export { createEnding } from './ending.ts';
export type { ExplainedPick } from './explain.ts';
export type { Damage } from './faults/damage.ts';
export {
  createFaults,
  type Fate,
  type FaultsConfiguration,
  type RoundFaults,
} from './faults/faults.ts';
export { hasLedger } from './faults/ledger.ts';
export type { Duration, FaultSettings, Outage, Partition, Selection } from './faults/settings.ts';
export { createHost, type Host } from './host.ts';
export { loadRoundsKernel, type RoundsKernel } from './lanes/kernel.ts';
export { createLanes, isForLanes, type LaneCount, type Lanes } from './lanes/lanes.ts';
export type { MemoryKind } from './memory.ts';
export {
  addParts,
  type Beginning,
  beginningOf,
  countHolding,
  type Played,
  type PlayedPart,
  type Progress,
  progressOf,
} from './progress.ts';
export { exchange, learn } from './rule.ts';
export type { LastExchange } from './shards/last-exchanges.ts';
export type { Link, Meeting, ShardRound } from './shards/shard.ts';
export {
  createShards,
  type NodeRange,
  type Shards,
  type ShardsConfiguration,
} from './shards/shards.ts';
export { RANDOM_START_MAXIMUM, type Start } from './start.ts';
export { createSteps, type RoundExchanges, type Steps } from './steps.ts';
export { createOrder, createTurns } from './turns.ts';
export type { Until } from './until.ts';
