import { setTimeout as sleep } from 'node:timers/promises';
import { errorText, type Message, msg, setting } from '../../../base/errors/index.ts';
import { retry } from '../../../base/runtime/index.ts';
import {
  JOB,
  type Job,
  type KubeClient,
  KubernetesError,
  NAMESPACE,
  type Namespace,
  type RawSimulation,
  SIMULATION,
  watchAll,
} from '../../api/index.ts';
import { LABELS, MANAGER } from '../names.ts';
import { parseRawSimulation } from '../simulation.ts';
import { holdsPods } from '../status.ts';

interface WatchSettings {
  readonly notice: (text: Message) => void;
  readonly signal: AbortSignal;
  /**
   * How long to wait, in milliseconds, before retrying a forbidden read, and before ending the watch of an idle
   * namespace that the operator no longer manages.
   */
  readonly pause?: number;
}

export interface ManagedNamespacesOptions extends Omit<ManagedNamespaceOptions, 'onLeft'> {
  /** Namespaces whose Simulations are always run. */
  readonly namespaces: readonly string[];
  /**
   * A label selector for namespaces. The operator runs the Simulations in all matching namespaces, in addition to those
   * in `namespaces`.
   */
  readonly selector?: string;
}

/** The namespaces whose Simulations the operator runs, with the Simulations and Jobs in them. */
export interface ManagedNamespaces {
  /** The Simulations and Jobs, keyed by `namespace/name`. */
  readonly simulations: ReadonlyMap<string, RawSimulation>;
  readonly jobs: ReadonlyMap<string, Job>;
  /**
   * Counts the namespaces whose Simulations are run (`played`) and the namespaces that lack the operator's Roles
   * (`refused`).
   */
  counts(): Record<'played' | 'refused', number>;
  /** Resolves once every namespace has either been listed or been found to lack the operator's Roles. */
  readonly synced: Promise<void>;
  /** Resolves after the signal has aborted and all work has finished. */
  readonly ended: Promise<void>;
}

/** Watches the Simulations and Jobs of the given namespaces, and of those that match the selector. */
export function watchManagedNamespaces(
  cluster: KubeClient,
  options: ManagedNamespacesOptions,
): ManagedNamespaces {
  const { namespaces, selector, notice, signal, pause } = options;
  const simulations = new Map<string, RawSimulation>();
  const jobs = new Map<string, Job>();
  const entered = new Map<string, ManagedNamespace>();
  const common = { notice, signal, pause };

  function enter(namespace: string): void {
    if (entered.has(namespace)) {
      entered.get(namespace)?.reopen();
      return;
    }
    const managed = watchManagedNamespace(cluster, namespace, {
      onSimulation: mirroredIn(simulations, options.onSimulation),
      onJob: mirroredIn(jobs, options.onJob),
      onLeft: () => void entered.delete(namespace),
      ...common,
    });
    entered.set(namespace, managed);
  }

  for (const namespace of namespaces) enter(namespace);
  const labeled =
    selector === undefined
      ? null
      : labeledNamespaces(cluster, {
          selector,
          onLabeled: enter,
          onUnlabeled(namespace) {
            if (!namespaces.includes(namespace)) entered.get(namespace)?.close();
          },
          ...common,
        });

  const all = (what: 'settled' | 'ended') =>
    Promise.all([...entered.values()].map((managed) => managed[what])).then(() => {});
  return {
    simulations,
    jobs,
    counts() {
      const states = [...entered.values()].map(({ state }) => state);
      const count = (wanted: string) => states.filter((state) => state === wanted).length;
      return { played: count('played'), refused: count('refused') };
    },
    synced: Promise.resolve(labeled?.synced).then(() => all('settled')),
    ended: Promise.resolve(labeled?.ended).then(() => all('ended')),
  };
}

/** Returns a watch handler that mirrors the watched objects in a map and forwards each change to `onChange`. */
function mirroredIn<T>(objects: Map<string, T>, onChange: (key: string, object: T | null) => void) {
  return (key: string, object: T | null) => {
    if (object === null) objects.delete(key);
    else objects.set(key, object);
    onChange(key, object);
  };
}

interface ManagedNamespaceOptions extends WatchSettings {
  /**
   * Called for each change, with the key `namespace/name`. `simulation` is null if it was deleted or the operator no
   * longer manages it.
   */
  readonly onSimulation: (key: string, simulation: RawSimulation | null) => void;
  readonly onJob: (key: string, job: Job | null) => void;
  /**
   * Called when `close()` has been called for the namespace and its last running Simulation has ended. The namespace is
   * no longer watched after that.
   */
  readonly onLeft: () => void;
}

/** A namespace whose Simulations the operator runs. */
interface ManagedNamespace {
  /**
   * `played` means that the operator runs the namespace's Simulations. `refused` means that the namespace lacks the
   * operator's RBAC Roles, in which case the operator keeps retrying until they exist.
   */
  readonly state: 'unknown' | 'played' | 'refused';
  /** Resolves when `state` is no longer `unknown`, or when the signal has aborted. */
  readonly settled: Promise<void>;
  /**
   * Prevents new Simulations from starting in this namespace. Simulations that are already running continue until they
   * end.
   */
  close(): void;
  /** Undoes `close`, so that new Simulations start again. */
  reopen(): void;
  /** Resolves after the signal has aborted and all work has finished. */
  readonly ended: Promise<void>;
}

const DEFAULT_PAUSE_MS = 5000;

/** Watches the Simulations of a namespace and their Jobs. Calls `onSimulation` only after all Jobs are known. */
function watchManagedNamespace(
  cluster: KubeClient,
  namespace: string,
  options: ManagedNamespaceOptions,
): ManagedNamespace {
  const { onSimulation, onLeft, notice, pause = DEFAULT_PAUSE_MS } = options;
  const left = new AbortController();
  const signal = AbortSignal.any([options.signal, left.signal]);
  const { promise: settled, resolve: settle } = Promise.withResolvers<void>();
  const reported = new Set<string>();
  const jobs = new Set<string>();
  let simulations: ReadonlyMap<string, RawSimulation> = new Map();
  let state: ManagedNamespace['state'] = 'unknown';
  let closed = false;

  function report(key: string, simulation: RawSimulation | null): void {
    const isManaged =
      simulation !== null && (!closed || holdsPods(parseRawSimulation(simulation).status));
    if (isManaged) reported.add(key);
    else if (!reported.delete(key)) return;
    onSimulation(key, isManaged ? simulation : null);
  }

  function reportAll(): void {
    for (const [key, simulation] of simulations) report(key, simulation);
    void leaveIfIdle();
  }

  function onJob(key: string, job: Job | null): void {
    if (job === null) jobs.delete(key);
    else jobs.add(key);
    options.onJob(key, job);
  }

  /**
   * Stops watching the namespace if `close()` has been called and no Simulation is running in it. Waits briefly first,
   * because a Simulation may have just started.
   */
  async function leaveIfIdle(): Promise<void> {
    const isIdle = () => closed && reported.size === 0 && state !== 'unknown';
    if (isIdle()) await sleep(pause, undefined, { signal }).catch(() => {});
    if (!isIdle() || signal.aborted) return;
    left.abort();
    for (const key of jobs) onJob(key, null);
    notice(`stopped watching the namespace ${namespace}`);
    onLeft();
  }

  /** Checks read permission by getting one Simulation and one Job. The objects need not exist. */
  function probe(): Promise<unknown> {
    const key = { namespace, name: MANAGER };
    return Promise.all([SIMULATION, JOB].map((kind) => cluster.get(kind, key, { signal })));
  }

  function onRefused(): void {
    state = 'refused';
    settle();
    notice(
      `cannot run Simulations in the namespace ${namespace}: the operator's Roles are missing there; install deploy/namespace in that namespace; trying again …`,
    );
    void leaveIfIdle();
  }

  async function follow(): Promise<void> {
    await untilAllowed(probe, onRefused, { notice, signal, pause });
    const watching = { namespaces: [namespace], notice, signal };
    const jobWatch = watchAll<Job>(cluster, JOB, {
      ...watching,
      labels: { [LABELS.managedBy]: MANAGER },
      onChange: onJob,
    });
    const watched = watchAll<RawSimulation>(cluster, SIMULATION, {
      ...watching,
      onChange(key, simulation) {
        if (state !== 'played') return;
        report(key, simulation);
        void leaveIfIdle();
      },
    });
    const ended = Promise.all([jobWatch.ended, watched.ended]);
    try {
      await Promise.all([jobWatch.synced, watched.synced]);
      notice(`running Simulations in the namespace ${namespace}`);
      state = 'played';
      simulations = watched.objects;
      reportAll();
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
      reportAll();
    },
    reopen() {
      if (!closed) return;
      closed = false;
      reportAll();
    },
    ended: follow().catch((error) => {
      settle();
      if (!signal.aborted) throw error;
    }),
  };
}

interface LabeledNamespacesOptions extends WatchSettings {
  /** A label selector in the syntax of kubectl's `-l`. */
  readonly selector: string;
  /** Called whenever a namespace that matches the selector appears or changes. */
  readonly onLabeled: (namespace: string) => void;
  /** Called when a namespace no longer matches, or is being deleted. */
  readonly onUnlabeled: (namespace: string) => void;
}

/** Watches the namespaces that match a label selector until the signal aborts. */
function labeledNamespaces(
  cluster: KubeClient,
  options: LabeledNamespacesOptions,
): { readonly synced: Promise<void>; readonly ended: Promise<void> } {
  const { selector, onLabeled, onUnlabeled, notice, signal, pause = DEFAULT_PAUSE_MS } = options;
  const { promise: synced, resolve: settle } = Promise.withResolvers<void>();

  function onRefused(): void {
    settle();
    notice(
      msg`${setting({ namespaceSelector: selector })}: the operator is not allowed to read namespaces; install deploy/cluster-reader, which contains the required ClusterRole; trying again …`,
    );
  }

  function onChange(key: string, namespace: Namespace | null): void {
    const name = key.slice('/'.length);
    if (namespace === null || namespace.metadata?.deletionTimestamp) onUnlabeled(name);
    else onLabeled(name);
  }

  async function follow(): Promise<void> {
    // The namespace `default` exists in every cluster.
    const probe = () => cluster.get(NAMESPACE, { name: 'default' }, { signal });
    await untilAllowed(probe, onRefused, { notice, signal, pause });
    const watching = { namespaces: null, labels: selector, onChange, notice, signal };
    const { synced, ended } = watchAll<Namespace>(cluster, NAMESPACE, watching);
    await synced.finally(settle).finally(() => ended);
  }

  const ended = follow().catch((error) => {
    settle();
    if (!signal.aborted) throw error;
  });
  return { synced, ended };
}

/**
 * Retries a request until the API server allows it. Throws the signal's reason if the signal aborts. Of the errors
 * other than 403 Forbidden, only the first is logged.
 *
 * @param onRefused called the first time that the request fails with 403 Forbidden
 */
async function untilAllowed(
  request: () => Promise<unknown>,
  onRefused: () => void,
  { notice, signal, pause = DEFAULT_PAUSE_MS }: WatchSettings,
): Promise<void> {
  let refused = false;
  let failed = false;
  await retry(request, {
    delayOf: () => 0,
    patience: Number.POSITIVE_INFINITY,
    initialBackoffMs: pause,
    maxBackoffMs: pause,
    onRetry(error) {
      if (error instanceof KubernetesError && error.status === 403) {
        if (!refused) onRefused();
        refused = true;
      } else if (!failed) {
        notice(msg`${errorText(error)}; trying again …`);
        failed = true;
      }
    },
    signal,
  });
}
