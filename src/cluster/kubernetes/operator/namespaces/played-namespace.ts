import { setTimeout as sleep } from 'node:timers/promises';
import { type Cluster, JOB, type Job, watchAll } from '../../api/index.ts';
import { SIMULATION, type Simulation } from '../kinds.ts';
import { LABELS, MANAGER } from '../names.ts';
import { seenSimulation } from '../seen-simulation.ts';
import { holdsPods } from '../status.ts';
import { untilAllowed } from './until-allowed.ts';

export interface PlayedNamespaceOptions {
  /** Called for each change, with the key `namespace/name`. Null: the Simulation was deleted, or is no longer played. */
  readonly onSimulation: (key: string, simulation: Simulation | null) => void;
  readonly onJob: (key: string, job: Job | null) => void;
  /** Called when the namespace is closed and its last Simulation has ended. It is no longer watched then. */
  readonly onLeft: () => void;
  readonly notice: (text: string) => void;
  readonly signal: AbortSignal;
  /** Milliseconds between two attempts to read a forbidden namespace, and before an idle one is left. */
  readonly pause?: number;
}

/** A namespace whose Simulations are played. */
export interface PlayedNamespace {
  /** `refused` means that the operator's Roles are missing there; it waits for them. */
  readonly state: 'unknown' | 'played' | 'refused';
  /** Resolves when the state is first known, or the signal has aborted. */
  readonly settled: Promise<void>;
  /** Starts no further Simulations. Playing ones continue to their end. */
  close(): void;
  /** Starts new Simulations again. */
  reopen(): void;
  /** Resolves after the signal has aborted and all work has finished. */
  readonly ended: Promise<void>;
}

const PAUSE = 5000;

/** Watches the Simulations of a namespace and their Jobs. Calls `onSimulation` only after all Jobs are known. */
export function playedNamespace(
  cluster: Cluster,
  namespace: string,
  options: PlayedNamespaceOptions,
): PlayedNamespace {
  const { onSimulation, onLeft, notice, pause = PAUSE } = options;
  const left = new AbortController();
  const signal = AbortSignal.any([options.signal, left.signal]);
  const { promise: settled, resolve: settle } = Promise.withResolvers<void>();
  const told = new Set<string>();
  const jobs = new Set<string>();
  let simulations: ReadonlyMap<string, Simulation> = new Map();
  let state: PlayedNamespace['state'] = 'unknown';
  let closed = false;

  function tell(key: string, simulation: Simulation | null): void {
    const meant = simulation !== null && (!closed || holdsPods(seenSimulation(simulation).status));
    if (meant) told.add(key);
    else if (!told.delete(key)) return;
    onSimulation(key, meant ? simulation : null);
  }

  function tellAll(): void {
    for (const [key, simulation] of simulations) tell(key, simulation);
    void leaveIfIdle();
  }

  function onJob(key: string, job: Job | null): void {
    if (job === null) jobs.delete(key);
    else jobs.add(key);
    options.onJob(key, job);
  }

  /** Leaves a closed namespace if nothing plays there. Waits a moment first, because a Simulation may have just started. */
  async function leaveIfIdle(): Promise<void> {
    const isIdle = () => closed && told.size === 0 && state !== 'unknown';
    if (isIdle()) await sleep(pause, undefined, { signal }).catch(() => {});
    if (!isIdle() || signal.aborted) return;
    left.abort();
    for (const key of jobs) onJob(key, null);
    notice(`left the namespace ${namespace}`);
    onLeft();
  }

  /** Reads an object of each kind to check whether this is allowed. The objects need not exist. */
  function look(): Promise<unknown> {
    const key = { namespace, name: MANAGER };
    return Promise.all([SIMULATION, JOB].map((kind) => cluster.get(kind, key, { signal })));
  }

  function onRefused(): void {
    state = 'refused';
    settle();
    notice(
      `Simulations of the namespace ${namespace} are not played: the operator's Roles are missing there; install deploy/namespace; trying again …`,
    );
    void leaveIfIdle();
  }

  async function follow(): Promise<void> {
    await untilAllowed(look, { onRefused, notice, signal, pause });
    const watching = { namespaces: [namespace], notice, signal };
    const made = watchAll<Job>(cluster, JOB, {
      ...watching,
      labels: { [LABELS.managedBy]: MANAGER },
      onChange: onJob,
    });
    const watched = watchAll<Simulation>(cluster, SIMULATION, {
      ...watching,
      onChange(key, simulation) {
        if (state !== 'played') return;
        tell(key, simulation);
        void leaveIfIdle();
      },
    });
    const ended = Promise.all([made.ended, watched.ended]);
    try {
      await Promise.all([made.synced, watched.synced]);
      notice(`plays Simulations of the namespace ${namespace}`);
      state = 'played';
      simulations = watched.objects;
      tellAll();
      settle();
    } finally {
      await ended;
    }
  }

  return {
    get state() {
      return state;
    },
    settled,
    close() {
      closed = true;
      tellAll();
    },
    reopen() {
      if (!closed) return;
      closed = false;
      tellAll();
    },
    ended: follow().catch((error) => {
      settle();
      if (!signal.aborted) throw error;
    }),
  };
}
