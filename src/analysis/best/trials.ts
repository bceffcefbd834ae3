/** Runs that only serve to choose among candidates, and are never stored. */
import { type SettingValues, settingValues } from '../../simulator/model/setting-values.ts';
import type { SimulationPlan } from '../../simulator/plan/index.ts';
import type { CompletedRun } from '../../simulator/record/history.ts';
import { hasStalled } from '../../simulator/record/stalled.ts';
import type { OnResult } from '../../simulator/run/executors/execute-run.ts';
import type { RecordingSetup } from '../../simulator/run/executors/recording-executor.ts';
import type { RunResult } from '../../simulator/run/executors/tally.ts';
import { createRunSetup, type SetupOptions } from '../../simulator/run/run-setup.ts';

/** A simulation has at most 1,000,000 repetitions, so none shares a run with the trials. */
const FIRST_REPETITION = 1_000_001;

/** How trials are executed. */
export interface TrialExecution extends Pick<SetupOptions, 'measurer'> {
  /** They execute different plans at the same time. */
  readonly executors: readonly {
    executeAll(
      setup: RecordingSetup,
      repetitions: readonly number[],
      done: OnResult<RunResult | CompletedRun>,
    ): Promise<void>;
  }[];
  /** Whether the executors are other threads. */
  readonly hasThreads?: boolean;
  readonly signal?: AbortSignal;
}

/** The result of one trial run. */
export interface Trial {
  readonly rounds: number;
  /** False if it stopped at the round limit. A run that is cut off has finished. */
  readonly isFinished: boolean;
  /** See `hasStalled`. */
  readonly isStalled: boolean;
}

/** Returns the rounds of the trials that have not stalled. */
export const listRounds = (trials: readonly Trial[]): number[] =>
  trials.filter(({ isStalled }) => !isStalled).map(({ rounds }) => rounds);

function toTrial(result: RunResult, settings: SettingValues): Trial {
  const { rounds, converged, value, cutOff, holding, nodes, counts } = result;
  const shares = { reached: holding / nodes, cut_off: cutOff / nodes };
  const isStalled = hasStalled({ converged, value, useful: counts.useful, ...shares }, settings);
  return { rounds, isFinished: converged || cutOff > 0, isStalled };
}

/** Counts the trials that stopped at the round limit. */
export const countUnfinished = (trials: readonly Trial[]): number =>
  trials.filter(({ isFinished }) => !isFinished).length;

/** Executes trial runs, each only once. */
export interface Trials {
  /** Returns the first `runs` trials of each plan. */
  draw(plans: readonly SimulationPlan[], runs: number): Promise<Trial[][]>;
  /** All trials so far. */
  readonly known: ReadonlyMap<SimulationPlan, readonly Trial[]>;
}

/** Creates trials of plans with the same graph and seed. `onTrial` is called after each run. */
export function createTrials(
  { executors, measurer, hasThreads = false, signal }: TrialExecution,
  onTrial: (plan: SimulationPlan) => void = () => {},
  countPerCluster: (plan: SimulationPlan) => number = () => 1,
): Trials {
  const known = new Map<SimulationPlan, Trial[]>();
  // Notices about the weights of a candidate matter only if it is picked, and its new runs repeat them.
  const quiet = { measurer, notice() {}, latest: {} };

  async function createSetup(plan: SimulationPlan): Promise<RecordingSetup> {
    const setup = await createRunSetup(plan, { history: 'none' }, 0, 0, quiet, hasThreads);
    const runsPerCluster = countPerCluster(plan);
    return runsPerCluster === 1 ? setup : { ...setup, host: { ...setup.host, runsPerCluster } };
  }

  async function extend(plan: SimulationPlan, runs: number, executor: (typeof executors)[number]) {
    const trials = known.get(plan) ?? [];
    known.set(plan, trials);
    const first = FIRST_REPETITION + trials.length;
    const repetitions = Array.from({ length: runs - trials.length }, (_, index) => first + index);
    if (repetitions.length === 0) return;
    const settings = settingValues(plan.spec);
    await executor.executeAll(await createSetup(plan), repetitions, async (repetition, result) => {
      trials[repetition - FIRST_REPETITION] = toTrial(result as RunResult, settings);
      onTrial(plan);
      signal?.throwIfAborted();
    });
  }

  return {
    known,
    async draw(plans, runs) {
      const waiting = plans.values();
      await Promise.all(
        executors.map(async (executor) => {
          for (const plan of waiting) await extend(plan, runs, executor);
        }),
      );
      return plans.map((plan) => known.get(plan)!.slice(0, runs));
    },
  };
}
