import type { NodeMeasures } from '../../../strategies/view.ts';
import { createHost } from '../../engine/host.ts';
import type { LaneCount, Lanes, RoundsKernel } from '../../engine/index.ts';
import type { LiveMeasurements } from '../../engine/live/judge.ts';
import { createLanes } from '../../engine/rounds/lanes/lanes.ts';
import { loadRoundsKernel } from '../../engine/rounds/lanes/layout.ts';
import { chooseLoop } from '../../engine/rounds/loops.ts';
import type { HostConfiguration } from '../../model/index.ts';
import { createCutOff } from '../../model/node/cut-off.ts';
import type { PlannedGraph, SimulationPlan } from '../../plan/plan.ts';
import {
  executeInLanes,
  executeRun,
  type OnResult,
  type OnRound,
  type RoundListenerFactory,
  type RunSettings,
  type TimedListeners,
} from './execute-run.ts';
import type { RunResult } from './tally.ts';

/** The setup that all runs of an execution on a graph share. */
export interface RunSetup {
  readonly host: HostConfiguration;
  readonly run: RunSettings;
  /** What the setup was made from, for nodes that compute their own weights. Worker threads do not get it. */
  readonly origin?: MeasuredPlanGraph & {
    /** From 1. */
    readonly execution: number;
  };
}

/** A graph of a plan, with the measures that the plan's strategy reads. */
export interface MeasuredPlanGraph {
  readonly plan: SimulationPlan;
  readonly graph: PlannedGraph;
  readonly measures: NodeMeasures;
}

/** Executes runs. */
export interface Executor {
  /** Number of runs that this executor can execute concurrently. */
  readonly atOnce: number;
  execute(setup: RunSetup, repetition: number, onRound?: OnRound): Promise<RunResult>;
  /**
   * Executes several repetitions together. They may finish in any order. Absent if batching would not make this
   * executor faster.
   */
  executeAll?(
    setup: RunSetup,
    repetitions: readonly number[],
    done: OnResult<RunResult>,
    listenTo?: RoundListenerFactory,
  ): Promise<void>;
  /** Executes a live run. Absent if the executor has no hosts. */
  executeLive?(
    setup: RunSetup,
    repetition: number,
    onProgress?: TimedListeners['onProgress'],
  ): Promise<LiveMeasurements>;
  /** Stops the executor immediately and aborts any runs in progress. */
  close(): Promise<void>;
}

/**
 * Minimum number of repetitions to execute together in vector lanes. With fewer repetitions, executing them
 * sequentially is faster, because an idle lane costs as much time as a busy lane.
 */
const MIN_BATCHED_RUNS = 7;
/** Above this many nodes, a single lane is faster than many, because its data fits in the CPU cache. */
const MAX_NODES_FOR_BATCHING = 2 ** 19;
/** Above this many nodes, 16 lanes are faster than 32, because their data fits better in the CPU cache. */
const MAX_NODES_FOR_32_LANES = 2 ** 13;

/** Returns the number of lanes that executes these repetitions fastest. */
function chooseLanes(repetitions: number, nodeCount: number): LaneCount {
  if (repetitions < MIN_BATCHED_RUNS || nodeCount > MAX_NODES_FOR_BATCHING) return 1;
  return repetitions > 3 * 16 && nodeCount <= MAX_NODES_FOR_32_LANES ? 32 : 16;
}

/** Creates an executor that runs in this thread. With GOSSIP_KERNEL=js, it executes all runs in JavaScript. */
export function createExecutor(): Executor {
  const host = createHost();
  const abort = new AbortController();
  const { signal } = abort;
  let configured: RunSetup | null = null;
  let kernel: RoundsKernel | null = null;
  let prepared: { setup: RunSetup; wanted: LaneCount; lanes: Lanes | null } | null = null;

  function lanesFor(setup: RunSetup, repetitions: number): Lanes | null {
    const { nodeCount } = setup.host.graph;
    if (chooseLoop(setup.host, repetitions) !== 'lanes') return null;
    kernel ??= loadRoundsKernel();
    const wanted = chooseLanes(repetitions, nodeCount);
    if (
      prepared?.wanted === wanted &&
      (prepared.setup === setup || prepared.lanes?.reweigh(setup.host))
    ) {
      prepared.setup = setup;
    } else {
      prepared = { setup, wanted, lanes: kernel && createLanes(kernel, setup.host, wanted) };
    }
    return prepared.lanes;
  }

  async function execute(
    setup: RunSetup,
    repetition: number,
    onRound?: OnRound,
  ): Promise<RunResult> {
    if (configured !== setup) {
      // If this fails, the host has lost its earlier configuration too.
      configured = null;
      await host.configure(setup.host);
      configured = setup;
    }
    return executeRun(host, setup.run, repetition, signal, onRound);
  }

  return {
    atOnce: 1,
    execute,
    async executeAll(setup, repetitions, done, listenTo) {
      const lanes = lanesFor(setup, repetitions.length);
      if (lanes === null) return executeSequentially(execute)(setup, repetitions, done, listenTo);
      const cutOff = setup.host.endsCutOff && createCutOff(setup.host);
      await executeInLanes(lanes, { ...setup.run, cutOff }, repetitions, done, listenTo, signal);
    },
    async close() {
      abort.abort();
      await host.stop();
    },
  };
}

/** Returns a function that executes repetitions sequentially. */
export function executeSequentially(
  execute: Executor['execute'],
): NonNullable<Executor['executeAll']> {
  return async (setup, repetitions, done, listenTo) => {
    for (const repetition of repetitions) {
      await done(repetition, await execute(setup, repetition, listenTo?.(repetition)));
    }
  };
}
