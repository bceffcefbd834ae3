import type { Metric } from '../../server/telemetry/metrics.ts';
import { intersectParts, type Part } from '../../simulator/plan/index.ts';

/** The phases of a runner: measuring graphs, waiting for its hosts, and executing runs. */
const PHASES = ['measuring', 'waiting', 'playing'] as const;
type Phase = (typeof PHASES)[number];

export interface StorageProblem {
  readonly message: string;
  /** The machine-readable reason of the underlying error. */
  readonly reason: string | null;
  /** When the problem began, in ISO 8601. */
  readonly since: string;
}

export interface RunnerProgress {
  readonly phase: Phase;
  /** Number of ready hosts and total number of hosts. Both are 0 for in-memory runs. */
  readonly hostsReady: number;
  readonly hosts: number;
  readonly runsDone: number;
  readonly runs: number;
  /**
   * Number of runs in the whole simulation that this process knows to be finished, whichever worker executed them. The
   * true number may be higher.
   */
  readonly runsKnown: number;
  /** The simulation's folder in the results storage, or null until it is known. */
  readonly folder: string | null;
  /** The current problem with the storage. Absent if the storage works or has not been used yet. */
  readonly trouble?: StorageProblem | undefined;
}

export interface ProgressTracker {
  now(): RunnerProgress;
  /** Returns the time that the runner has spent in each phase, in seconds. */
  seconds(): Record<Phase, number>;
  update(changes: Partial<Omit<RunnerProgress, 'phase'>> & { readonly measured?: true }): void;
}

/** Creates a progress tracker. The time of the first phase counts from this call. */
export function createProgressTracker(): ProgressTracker {
  let known: Omit<RunnerProgress, 'phase'> = {
    hostsReady: 0,
    hosts: 0,
    runsDone: 0,
    runs: 0,
    runsKnown: 0,
    folder: null,
  };
  let measured = false;
  const spent: Record<Phase, number> = { measuring: 0, waiting: 0, playing: 0 };
  let since = performance.now();

  const phase = () =>
    !measured ? 'measuring' : known.hostsReady < known.hosts ? 'waiting' : 'playing';

  function count(): void {
    const now = performance.now();
    spent[phase()] += (now - since) / 1000;
    since = now;
  }

  return {
    now: () => ({ phase: phase(), ...known }),
    seconds() {
      count();
      return { ...spent };
    },
    update({ measured: isMeasured = false, ...changes }) {
      count();
      measured ||= isMeasured;
      known = { ...known, ...changes };
    },
  };
}

/** Counts finished runs. A run that is reported repeatedly counts only once. */
export interface FinishedRuns {
  add(part: Part): void;
  /** Returns the number of finished runs in total (`all`) and among those assigned to this worker (`ofShare`). */
  now(): { readonly all: number; readonly ofShare: number };
}

/** Creates a counter for `runs` runs, all initially unfinished. `share` is the range assigned to this worker. */
export function createFinishedRunCounter(runs: number, share: Part): FinishedRuns {
  const isFinished = new Uint8Array(runs);
  let all = 0;
  let ofShare = 0;
  const count = ({ first, end }: Part) => {
    let fresh = 0;
    for (let place = first; place < end; place++) fresh += 1 - isFinished[place];
    return fresh;
  };
  return {
    add(part) {
      all += count(part);
      ofShare += count(intersectParts(part, share));
      isFinished.fill(1, part.first, part.end);
    },
    now: () => ({ all, ofShare }),
  };
}

const COUNTS = {
  runs: ['gossip_runner_runs', 'Runs assigned to this runner.'],
  runsDone: ['gossip_runner_runs_done', 'Assigned runs that are finished.'],
  hosts: [
    'gossip_runner_hosts',
    'Number of hosts that run the graph nodes; 0 if runs are executed in memory.',
  ],
  hostsReady: ['gossip_runner_hosts_ready', 'Hosts that are ready.'],
} as const;

export function runnerMetrics(progress: ProgressTracker): Metric[] {
  return [
    ...Object.entries(COUNTS).map(
      ([field, [name, help]]): Metric => ({
        name,
        type: 'gauge',
        help,
        read: () => progress.now()[field as keyof typeof COUNTS],
      }),
    ),
    {
      name: 'gossip_runner_phase',
      type: 'gauge',
      help: 'Phase of the runner: 1 for the current phase, 0 for the others.',
      labels: ['phase'],
      read: () => PHASES.map((phase) => [{ phase }, Number(progress.now().phase === phase)]),
    },
    {
      name: 'gossip_runner_phase_seconds',
      type: 'gauge',
      help: 'Time that the runner has spent in each phase.',
      labels: ['phase'],
      read: () => Object.entries(progress.seconds()).map(([phase, spent]) => [{ phase }, spent]),
    },
  ];
}
