import { onProcesses } from '../../hosts/executor/on-processes.ts';
import type { Processes } from '../../hosts/executor/processes.ts';
import type { Assignment } from '../../simulator/manifests/index.ts';
import { processesFor, type SimulationPlan } from '../../simulator/plan/index.ts';
import type { RemoteExecutors } from '../../simulator/run/run-options.ts';
import type { AssignmentDependencies } from './dependencies.ts';
import { hostNames } from './dns.ts';

/**
 * Maximum number of retries after a host is lost. It is high because pods are often replaced, and losing one pod makes
 * all runs in progress fail.
 */
export const RETRIES = 10;
/**
 * How long a host may go without responding, in milliseconds. The timeout is long because many hosts may share a busy
 * machine. A dead host is still detected immediately, because its connections close.
 */
const LIVENESS_TIMEOUT_MS = 120_000;

/** The hosts or node services of an assignment. */
export interface AssignedPods {
  readonly executors: RemoteExecutors;
  /** Stops waiting for the pods, and closes the connections to them. */
  end(): Promise<void>;
}

/**
 * Starts waiting for an assignment's hosts to become ready. Returns null if the assignment has no hosts. When the
 * executor calls `start` again after losing a host, that call waits for all hosts again.
 *
 * @param fail called if the hosts are not ready before the start deadline
 */
export function waitForHosts(
  { play, simulation: { namespace } }: Assignment,
  plan: SimulationPlan,
  { identity, domain, hostPort: port, lookup, progress, signal, notice }: AssignmentDependencies,
  fail: (error: unknown) => void,
): AssignedPods | null {
  if (play.on === 'memory') return null;
  const { nodesPerHost, startDeadlineSeconds, hosts: processes } = play;
  const sharing = { nodesPerHost, processes, runsAtOnce: null };
  const count = processesFor(plan.graphs[play.graph].source.graph.nodeCount, sharing);
  const names = hostNames({ ...play, namespace }, count, domain);
  const deadline = startDeadlineSeconds * 1000;
  const onReady = (hostsReady: number) => progress.update({ hostsReady, hosts: count });
  const ended = new AbortController();
  const combinedSignal = AbortSignal.any([signal, ended.signal]);
  const open = () => {
    const begin = performance.now();
    // Imported lazily, because in-memory runs do not need the host client.
    const opened = import('./host-pods.ts').then(({ openHostPods }) =>
      openHostPods({ ...identity, names, port, deadline, lookup, onReady }, combinedSignal),
    );
    // Attach handlers for success and failure here, because the executor may not be awaiting `opened` yet.
    opened.then(
      () => {
        const seconds = (performance.now() - begin) / 1000;
        notice(`all ${count} hosts are ready after ${seconds.toFixed(1)} s`);
      },
      (error) => combinedSignal.aborted || fail(error),
    );
    return opened;
  };
  let first: Promise<Processes> | null = open();
  const start = (_: number, closed: AbortSignal) => {
    closed.addEventListener('abort', () => ended.abort(closed.reason));
    const opened = first ?? open();
    first = null;
    return opened;
  };
  return {
    executors: onProcesses({
      ...sharing,
      retries: RETRIES,
      notice,
      start,
      livenessTimeoutMs: LIVENESS_TIMEOUT_MS,
    }),
    async end() {
      ended.abort(new Error('the executor is closed'));
      await first?.then(
        (hosts) => hosts.kill(),
        () => {},
      );
    },
  };
}
