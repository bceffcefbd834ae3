/**
 * What plays the model. A browser runs this wing. host.ts is the interface through which runs are played.
 *
 * rounds/ has four loops with the same results, draw by draw:
 * - general.ts plays everything, exchange by exchange. Read the rule of gossip there.
 * - fast.ts plays one run in WebAssembly, compiled for the settings of its simulation.
 * - lanes/ plays the plain exchange in WebAssembly, several repetitions at a time.
 * - shards/ plays a part of the nodes, and exchanges messages with the other parts.
 *
 * rounds/loops.ts lists the settings that each fast one supports, and chooses.
 * rounds/steps.ts and rounds/explain.ts show single exchanges. testing/ has the naive implementation that checks all loops.
 *
 * events/ plays simulations in time. run.ts joins a workload, such as broadcast.ts, with driver.ts, which calls the
 * handlers of nodes. post.ts carries their messages, and scheduler.ts and queue.ts keep the order of events.
 *
 * live/ plays the same driver by a clock: hosted-run.ts plays the nodes of one host and records facts (trace.ts), from
 * which judge.ts computes the outcomes.
 */
export type { TimedMeasurements } from './events/measurements.ts';
export { createTimedRun } from './events/run.ts';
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
