import { GossipError } from '../../../base/errors/index.ts';
import { countRuns } from '../../../simulation/index.ts';
import { type Cluster, watchAll } from '../api/index.ts';
import {
  SIMULATION,
  type Simulation,
  type SimulationStatus,
  seenSimulation,
} from '../operator/index.ts';
import type { Begun } from './begin.ts';
import { describeChange, type End, endOf, runsDone } from './status.ts';

/**
 * How long to wait for an operator to process a Simulation, in milliseconds: until a warning, and until the command
 * fails. A running operator reacts within a second, and a replacement takes 15 seconds to start.
 */
const SILENCE = { told: 5000, longest: 30_000 };

/** Shows the progress of simulations. */
export interface Progress {
  /** Counts one more finished run. */
  step(): void;
  say(line: string): void;
}

/** A finished simulation. */
export interface Ended extends Begun, End {
  readonly status: SimulationStatus;
}

/** Follows simulations until all are finished. Adds each to `ended` as soon as it is finished. */
export async function follow(
  begun: readonly Begun[],
  cluster: Cluster,
  namespace: string,
  {
    progress,
    signal,
    ended,
    silence = SILENCE,
  }: { progress: Progress; signal: AbortSignal; ended: Ended[]; silence?: typeof SILENCE },
): Promise<void> {
  const { promise: over, resolve, reject } = Promise.withResolvers<void>();
  const stop = new AbortController();
  const states = new Map(
    begun.map((one) => [one.name, { one, status: {} as SimulationStatus, runs: 0 }]),
  );
  const say = (name: string, line: string) =>
    progress.say(`gossip: ${begun.length === 1 ? '' : `${name}: `}${line}`);

  function end(one: Begun, status: SimulationStatus, { problem }: End): void {
    ended.push({ ...one, status, problem });
    states.delete(one.name);
    if (problem !== null) {
      progress.say(
        `gossip: ${one.name}: ${problem.message} (to run it again, first delete it: kubectl delete simulation ${one.name} -n ${namespace})`,
      );
    }
    if (states.size === 0) resolve();
  }

  function change(name: string, object: Simulation | null): void {
    const followed = states.get(name);
    if (followed === undefined) return;
    const { one, status: before } = followed;
    const seen = object === null ? null : seenSimulation(object);
    if (seen === null || seen.uid !== one.uid || seen.going) {
      const message = `it was deleted from the namespace ${namespace}`;
      end(one, before, { problem: { code: 'failed', message } });
      return;
    }
    const { status } = seen;
    const { plan } = one.asked;
    const done = runsDone(status, countRuns([plan]));
    for (; followed.runs < done; followed.runs++) progress.step();
    const pods = one.deployment.deployment === 'memory' ? 'workers' : 'hosts';
    for (const line of describeChange(before, status, pods)) say(name, line);
    followed.status = status;
    const how = endOf(status);
    if (how !== null) end(one, status, how);
  }

  const watch = watchAll(cluster, SIMULATION, {
    namespaces: [namespace],
    onChange: (key, object) => change(key.slice(namespace.length + 1), object),
    notice: (text) => progress.say(`gossip: ${text}`),
    signal: AbortSignal.any([signal, stop.signal]),
  });
  const ifSilent = (after: number, tell: (name: string) => void) =>
    setTimeout(() => {
      const silent = [...states.values()].find(({ status }) => status.state === undefined);
      if (silent !== undefined) tell(silent.one.name);
    }, after);
  const timers = [
    ifSilent(silence.told, (name) =>
      say(name, `no operator has processed it yet; ${remedy(namespace)}`),
    ),
    ifSilent(silence.longest, (name) => reject(noOperator(name, namespace))),
  ];
  const aborted = () => reject(signal.reason);
  signal.addEventListener('abort', aborted);
  try {
    signal.throwIfAborted();
    // The watch reports no change for objects that were deleted before it started.
    const gone = () => {
      for (const name of [...states.keys()])
        if (!watch.objects.has(`${namespace}/${name}`)) change(name, null);
    };
    watch.synced.then(gone, () => {});
    await over;
  } finally {
    signal.removeEventListener('abort', aborted);
    timers.forEach(clearTimeout);
    stop.abort();
    await watch.ended;
  }
}

function noOperator(name: string, namespace: string): Error {
  return new GossipError(
    'failed',
    `no operator has processed ${name}; ${remedy(namespace)}. Run the same command to follow the Simulation again, or delete it with kubectl delete simulation ${name} -n ${namespace}`,
  );
}

function remedy(namespace: string): string {
  return `check that one is installed and runs Simulations of the namespace ${namespace} (see "Several namespaces" in docs/kubernetes.md)`;
}
