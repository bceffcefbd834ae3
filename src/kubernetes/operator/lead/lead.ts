import { errorText, type Message, msg } from '../../../base/errors/index.ts';
import { drawSeed } from '../../../base/random/seeds.ts';
import type { Job, KubeClient } from '../../api/index.ts';
import { firstQueued } from '../decide/queue.ts';
import { createPodLosses } from '../diagnose/losses.ts';
import type { EventRecorder, NewEvent } from '../events.ts';
import { currentJobs, findOwnerKey, isOwner } from '../jobs.ts';
import { createQueueTimeTracker, type LeaderStats } from '../monitoring/metrics.ts';
import type { StateTrace } from '../monitoring/trace-states.ts';
import { reconcile } from '../reconcile.ts';
import type { OperatorSettings } from '../settings.ts';
import { holdsPods } from '../status.ts';
import { knownSimulations } from './known-simulations.ts';
import { watchManagedNamespaces } from './namespaces.ts';
import { createProgressPolls } from './progress.ts';
import { createQueue } from './work-queue.ts';

/** The dependencies of a leader. */
export interface LeaderDependencies {
  readonly cluster: KubeClient;
  readonly namespaces: readonly string[];
  /**
   * A label selector for namespaces. The operator runs the Simulations in all matching namespaces, in addition to those
   * in `namespaces`.
   */
  readonly namespaceSelector?: string;
  readonly settings: OperatorSettings;
  readonly recorder: EventRecorder;
  readonly reconciled: (result: 'done' | 'failed', seconds: number) => void;
  readonly notice: (text: Message, fields?: Readonly<Record<string, unknown>>) => void;
  /** Records the state changes of Simulations as trace spans. Null or absent if tracing is disabled. */
  readonly trace?: StateTrace | null;
}

/** A running leader. */
export interface Leader {
  /** Whether the leader has listed all Simulations and Jobs. It reconciles nothing until then. */
  readonly synced: boolean;
  figures(): LeaderStats;
  /** Resolves after the signal has aborted and all work has finished. */
  readonly ended: Promise<void>;
}

/** Reconciles all Simulations in the configured namespaces until the signal aborts. */
export function lead(dependencies: LeaderDependencies, signal: AbortSignal): Leader {
  const { cluster, settings, recorder, notice, trace } = dependencies;
  const queue = createQueue({
    // Reconcile one Simulation at a time, because whether a Simulation may start depends on what was decided for the
    // others.
    workers: 1,
    work,
    onFailure: (key, error, pause) =>
      notice(msg`${key}: ${errorText(error)}`, { tryingAgainInSeconds: pause / 1000 }),
  });
  const polls = createProgressPolls(cluster, queue.add, signal);
  const losses = createPodLosses(cluster, signal);
  const longestQueueTime = createQueueTimeTracker();
  const owners = new Map<string, string>();
  const lastReady = new Map<string, string>();
  const managed = watchManagedNamespaces(cluster, {
    namespaces: dependencies.namespaces,
    selector: dependencies.namespaceSelector,
    onSimulation(key, simulation) {
      queue.add(key);
      if (simulation !== null) return;
      trace?.forget(key);
      wakeNext();
    },
    onJob,
    notice,
    signal,
  });
  const known = knownSimulations(managed.simulations);
  let synced = false;

  function onJob(key: string, job: Job | null): void {
    const owner = job === null ? owners.get(key) : findOwnerKey(job);
    if (owner === undefined) return;
    if (job === null) owners.delete(key);
    else owners.set(key, owner);
    queue.add(owner);
    // Ignore a failure to read the pods, because nothing depends on the Event for a lost pod.
    losses.check(key, job).then(
      (loss) => loss && recordEvent(owner, loss),
      () => {},
    );
  }

  function recordEvent(key: string, event: NewEvent): void {
    const resource = known.get(key);
    if (resource === null) return;
    recorder.record(resource, event);
    notice(`${key}: ${event.message}`, { reason: event.reason });
  }

  /** Records an Event on each starting or running Simulation, to inform its users that the leader has changed. */
  function recordTakeover(): void {
    const message = 'an operator instance became the leader and now manages this Simulation';
    for (const { namespace, name, status } of known.all())
      if (holdsPods(status))
        recordEvent(`${namespace}/${name}`, { type: 'Normal', reason: 'LeaderChanged', message });
  }

  /**
   * Schedules a reconciliation of the first queued Simulation, which may be able to start now that another Simulation
   * has started or ended.
   */
  function wakeNext(): void {
    const next = firstQueued(known.all());
    if (next !== null) queue.add(`${next.namespace}/${next.name}`);
  }

  /**
   * Reconciles the Simulation with the key `namespace/name`. Returns the delay until its next reconciliation, in
   * milliseconds, or undefined if none needs to be scheduled.
   */
  async function reconcileKey(key: string): Promise<number | undefined> {
    const resource = known.get(key);
    const simulation = known.parsed(key);
    if (resource === null || simulation === null) {
      polls.forget(key);
      lastReady.delete(key);
      return undefined;
    }
    const jobs = [...managed.jobs.values()].filter((job) => isOwner(simulation, job));
    const observation = {
      ...settings,
      simulation,
      jobs,
      others: known.all().filter(({ uid }) => uid !== simulation.uid),
      progress: polls.of(key),
      lastReady: lastReady.get(key),
      now: new Date(),
      drawnSeed: drawSeed(),
      lookups: {},
    };
    const version = resource.metadata?.resourceVersion ?? '';
    const { written, decision } = await reconcile(
      observation,
      version,
      { cluster, settings, signal },
      (event) => recordEvent(key, event),
    );
    if (written !== null) known.written(key, written);
    const after = known.parsed(key) ?? simulation;
    if ((after.status.hosts?.ready ?? 0) > (simulation.status.hosts?.ready ?? 0))
      lastReady.set(key, observation.now.toISOString());
    const { executor } = currentJobs(after, jobs);
    if (!holdsPods(after.status)) polls.forget(key);
    else if (executor !== undefined) polls.follow(key, executor);
    if (after.status.state !== simulation.status.state) {
      trace?.changed(simulation, after);
      wakeNext();
    }
    return decision.again;
  }

  async function work(key: string): Promise<number | undefined> {
    const begin = performance.now();
    let result: 'done' | 'failed' = 'failed';
    try {
      const again = await reconcileKey(key);
      result = 'done';
      return again;
    } finally {
      dependencies.reconciled(result, (performance.now() - begin) / 1000);
    }
  }

  async function run(): Promise<void> {
    await managed.synced;
    synced = true;
    recordTakeover();
    await queue.run(signal);
    await managed.ended;
  }

  return {
    ended: run(),
    get synced() {
      return synced;
    },
    figures: () => ({
      queueDepth: queue.depth,
      simulations: known.states(),
      namespaces: managed.counts(),
      oldestQueued: longestQueueTime(known.all()),
      podFailures: losses.failures,
    }),
  };
}
