/**
 * The engine, which simulates the model and also runs in browsers. host.ts is the interface through which
 * round-based runs are executed.
 *
 * rounds/ has four implementations of the simulation loop. They produce identical results, down to each random draw:
 * - general.ts supports all settings and simulates one exchange at a time. Read it first to understand the gossip rule.
 * - fast.ts simulates one run in WebAssembly that is compiled for the settings of its simulation. With
 *   fast-learning.ts, it also runs `timetable` and the `overdue` and `untold` strategies.
 * - lanes/ simulates plain push-pull exchanges in WebAssembly, several repetitions at a time.
 * - shards/ simulates a subset of the nodes, and exchanges messages with the other shards.
 *
 * rounds/loops.ts lists the settings that each fast loop supports, and chooses a loop. rounds/steps.ts and
 * rounds/explain.ts expose individual exchanges. testing/ has the naive implementation against which all loops are
 * tested.
 *
 * events/ runs timed simulations. run.ts connects a workload, such as broadcast.ts, to driver.ts, which calls the
 * nodes' handlers. post.ts carries their messages, and scheduler.ts and queue.ts keep events in order.
 *
 * live/ runs the same driver by a real clock. hosted-run.ts runs the nodes of one host and records what they do in a
 * trace (trace.ts). judge.ts computes the outcomes from that trace.
 */
export { createHost, type Host } from './host.ts';
export type { ExplainedPick } from './rounds/explain.ts';
export { createLanes, type LaneCount, type Lanes } from './rounds/lanes/lanes.ts';
export { loadRoundsKernel, type RoundsKernel } from './rounds/lanes/layout.ts';
export { chooseLoop, type Loop } from './rounds/loops.ts';
export type { LastExchange } from './rounds/shards/last-exchanges.ts';
export type { Link, Meeting, ShardRound } from './rounds/shards/shard.ts';
export {
  createShards,
  type NodeRange,
  type Shards,
} from './rounds/shards/shards.ts';
export { createSteps, type RoundExchanges, type Steps } from './rounds/steps.ts';
