export { createHost, type Host } from './host.ts';
export type { ExplainedPick } from './rounds/explain.ts';
export { loadRoundsKernel, type RoundsKernel } from './rounds/lanes/kernel.ts';
export { createLanes, isForLanes, type LaneCount, type Lanes } from './rounds/lanes/lanes.ts';
export type { LastExchange } from './rounds/shards/last-exchanges.ts';
export type { Link, Meeting, ShardRound } from './rounds/shards/shard.ts';
export {
  createShards,
  type NodeRange,
  type Shards,
  type ShardsConfiguration,
} from './rounds/shards/shards.ts';
export { createSteps, type RoundExchanges, type Steps } from './rounds/steps.ts';
