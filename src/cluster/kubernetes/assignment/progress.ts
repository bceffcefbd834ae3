/** The phases of a runner: it measures graphs, waits for its hosts, plays. */
export const PHASES = ['measuring', 'waiting', 'playing'] as const;
export type Phase = (typeof PHASES)[number];

/** A problem that prevents a runner from using its storage. */
export interface StorageTrouble {
  readonly message: string;
  /** The reason of its error. */
  readonly reason: string | null;
  /** ISO 8601. */
  readonly since: string;
}

/** The progress of a runner's own share. */
export interface RunnerProgress {
  readonly phase: Phase;
  /** Number of hosts that are ready, and of all hosts; 0 if it plays in memory. */
  readonly hostsReady: number;
  readonly hosts: number;
  readonly runsDone: number;
  readonly runs: number;
  /** Runs of the whole simulation that are known to be finished, whichever worker played them. There may be more. */
  readonly runsKnown: number;
  /** The simulation's folder in the results; null until it is known. */
  readonly folder: string | null;
  /** Absent if the storage works or has not been used yet. */
  readonly trouble?: StorageTrouble | undefined;
}

/** Tracks a runner's progress. */
export interface ProgressKeeper {
  now(): RunnerProgress;
  /** Returns the time that it has spent in each phase, in seconds. */
  seconds(): Record<Phase, number>;
  update(changes: Partial<Omit<RunnerProgress, 'phase'>> & { readonly measured?: true }): void;
}

/** Creates the progress of a runner that begins now. */
export function createProgressKeeper(): ProgressKeeper {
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
