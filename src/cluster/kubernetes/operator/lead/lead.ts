import type { Cluster, Job } from '../../api/index.ts';
import { firstQueued } from '../decide/index.ts';
import type { Happening, Recorder } from '../events.ts';
import { knownSimulations } from '../known-simulations.ts';
import { createLongestQueued, type LeaderFigures, type StateTrace } from '../monitoring/index.ts';
import { playedNamespaces } from '../namespaces/index.ts';
import { ownerOf } from '../owner.ts';
import { createLosses } from '../pods/index.ts';
import { createProgressPolls } from '../progress/index.ts';
import type { OperatorSettings } from '../settings.ts';
import { holdsPods } from '../status.ts';
import { look } from './look.ts';
import { createQueue } from './queue.ts';

/** The dependencies of a leader. */
export interface Leading {
  readonly cluster: Cluster;
  readonly namespaces: readonly string[];
  /** A label selector. Simulations in namespaces that match it are played too. */
  readonly namespaceSelector?: string;
  readonly settings: OperatorSettings;
  readonly recorder: Recorder;
  readonly reconciled: (result: 'done' | 'failed', seconds: number) => void;
  readonly notice: (text: string, fields?: Readonly<Record<string, unknown>>) => void;
  /** Records traces, if they are enabled. */
  readonly trace?: StateTrace | null;
}

/** A leader at work. */
export interface Led {
  /** Whether it has listed all Simulations and Jobs. Until then it does nothing. */
  readonly synced: boolean;
  figures(): LeaderFigures;
  /** Resolves after the signal has aborted and all work has finished. */
  readonly ended: Promise<void>;
}

/** Reconciles all Simulations of some namespaces until the signal aborts. */
export function lead(leading: Leading, signal: AbortSignal): Led {
  const { cluster, settings, recorder, notice, trace } = leading;
  const queue = createQueue({
    // One at a time: which Simulation may start depends on what was decided for the others.
    workers: 1,
    work,
    onFailure: (key, error, pause) =>
      notice(`${key}: ${(error as Error).message}`, { tryingAgainInSeconds: pause / 1000 }),
  });
  const polls = createProgressPolls(cluster, queue.add, signal);
  const losses = createLosses(cluster, signal);
  const longestQueued = createLongestQueued();
  const owners = new Map<string, string>();
  const played = playedNamespaces(cluster, {
    namespaces: leading.namespaces,
    selector: leading.namespaceSelector,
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
  const known = knownSimulations(played.simulations);
  let synced = false;

  function onJob(key: string, job: Job | null): void {
    const owner = job === null ? owners.get(key) : ownerOf(job);
    if (owner === undefined) return;
    if (job === null) owners.delete(key);
    else owners.set(key, owner);
    queue.add(owner);
    // Nothing depends on this Event, so it is omitted if the pods cannot be read.
    losses.look(key, job).then(
      (loss) => loss && tell(owner, loss),
      () => {},
    );
  }

  function tell(key: string, happening: Happening): void {
    const resource = known.get(key);
    if (resource === null) return;
    recorder.record(resource, happening);
    notice(`${key}: ${happening.message}`, { reason: happening.reason });
  }

  /** Writes an Event for each playing Simulation, so that its users learn of the change of leader. */
  function tellOfTakeover(): void {
    const message = 'an operator became the leader and continues this Simulation';
    for (const { namespace, name, status } of known.all())
      if (holdsPods(status))
        tell(`${namespace}/${name}`, { type: 'Normal', reason: 'LeaderChanged', message });
  }

  /** Checks the first Simulation in the queue: it may start when another one has started or ended. */
  function wakeNext(): void {
    const next = firstQueued(known.all());
    if (next !== null) queue.add(`${next.namespace}/${next.name}`);
  }

  async function work(key: string): Promise<number | undefined> {
    const begin = performance.now();
    let result: 'done' | 'failed' = 'failed';
    try {
      const again = await look(key, {
        hands: { cluster, settings, signal },
        known,
        jobs: played.jobs,
        polls,
        tell: (happening) => tell(key, happening),
        onState(before, after) {
          trace?.changed(before, after);
          wakeNext();
        },
      });
      result = 'done';
      return again;
    } finally {
      leading.reconciled(result, (performance.now() - begin) / 1000);
    }
  }

  async function all(): Promise<void> {
    await played.synced;
    synced = true;
    tellOfTakeover();
    await queue.run(signal);
    await played.ended;
  }

  return {
    ended: all(),
    get synced() {
      return synced;
    },
    figures: () => ({
      queueDepth: queue.depth,
      simulations: known.states(),
      namespaces: played.counts(),
      longestQueued: longestQueued(known.all()),
      podFailures: losses.failures,
    }),
  };
}
