/** Command-line support for live simulations: flag validation, and a countdown of the remaining wall-clock time. */

import { inputError } from '../../../base/errors/index.ts';
import {
  computeLiveSizes,
  liveTimeText,
  realTimeText,
  rejectLongTraces,
  sumLiveRuns,
} from '../../../simulator/estimate/live.ts';
import { partOfAllRuns, type SimulationPlan, sizeOfPart } from '../../../simulator/plan/index.ts';
import { parseBlockKey } from '../../../simulator/results/index.ts';
import type { Storage } from '../../../storage/index.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import { checkOutputs } from '../output/kinds.ts';

/**
 * Throws GossipError `input` if there are live plans that cannot run with these flags. These checks apply both to host
 * processes and to Kubernetes.
 */
export function checkLivePlans(
  plans: readonly SimulationPlan[],
  { trace, log, only, overlay }: RunFlags,
): void {
  if (!plans.some(({ spec }) => spec.live)) return;
  if (trace !== undefined) {
    throw inputError(
      '--trace cannot be combined with --live: remove --trace. Every live run already stores its trace with the results, in a file whose name ends in _trace.csv.gz',
    );
  }
  if (log !== undefined || only !== undefined) {
    const flag = log === undefined ? '--only' : '--log';
    const instead = plans.some(({ protocol }) => protocol.isExecutable)
      ? '. To debug an executable, let it write to a file'
      : ', or remove --live and --on to simulate the run';
    throw inputError(
      `${flag} cannot be combined with --live, because it only works for simulated runs: remove ${flag}${instead}`,
    );
  }
  if (overlay !== undefined) {
    throw inputError(
      '--overlay cannot be combined with --live: remove the flags --live and --on to get the overlay of a simulated run. For live runs, the result files that end in _trace.csv.gz record what each node believes about its peers',
    );
  }
  rejectLongTraces(plans);
}

/** Checks, before any run starts, that the file of --save-latency can be written. Throws GossipError `input`. */
export function checkSaveLatency(file: string | undefined, hasLiveRuns: boolean): void {
  if (file === undefined) return;
  if (!hasLiveRuns)
    throw inputError(
      '--save-latency requires live runs, which measure the latencies: use gossip run --live --on processes, or remove the flag',
    );
  checkOutputs({ saveLatency: file });
}

/** Counts down the wall-clock time that the remaining live runs will take. */
interface Countdown {
  /** A sentence, without a final period, that says how long the remaining runs take. Null if no runs remain. */
  readonly sentence: string | null;
  /** Marks one more run as finished. */
  step(): void;
  /**
   * Formats the total remaining time. `share` is the fraction of the current run that has elapsed. Returns undefined if
   * any plan is not live.
   */
  left(share: number): string | undefined;
}

/**
 * Creates a countdown for the runs that are not in the storage yet. It assumes that they run one after the other, in
 * the order of the plans.
 */
export async function openCountdown(
  plans: readonly SimulationPlan[],
  storage: Storage,
): Promise<Countdown> {
  const live = plans.filter(({ spec }) => spec.live);
  const missing = new Map<SimulationPlan, number>();
  for (const plan of live) {
    let runs = sizeOfPart(partOfAllRuns(plan));
    // Count the finished runs by counting stored blocks. In a timed simulation, each block holds exactly one run.
    for await (const key of storage.list(`${plan.folder}/`))
      if (parseBlockKey(key) !== null) runs--;
    missing.set(plan, runs);
  }
  const remainingRuns = (plan: SimulationPlan) => missing.get(plan)!;
  const next = () => live.find((plan) => remainingRuns(plan) > 0);
  return {
    sentence: liveTimeText(live, remainingRuns),
    step() {
      const plan = next();
      if (plan !== undefined) missing.set(plan, remainingRuns(plan) - 1);
    },
    left(share) {
      if (live.length < plans.length) return undefined;
      const plan = next();
      const total = sumLiveRuns(live, remainingRuns);
      const passed =
        plan === undefined ? 0 : Math.min(1, Math.max(0, share)) * computeLiveSizes(plan).seconds;
      return realTimeText({ ...total, seconds: total.seconds - passed });
    },
  };
}
