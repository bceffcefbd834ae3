import { readdirSync } from 'node:fs';
import { inputError, msg, setting } from '../../base/errors/index.ts';
import { readOpenFileLimit } from '../../base/runtime/open-files.ts';
import { MAX_LIVE_HOSTS } from '../../simulator/model/time/settings.ts';
import {
  processesFor,
  rejectUnsplittable,
  type SimulationPlan,
} from '../../simulator/plan/index.ts';
import type { RemoteExecutors } from '../../simulator/run/run-options.ts';
import type { ProcessSettings } from './process-executor.ts';

/** Returns the backend through which the runner executes runs on hosts in separate processes. */
export function onProcesses(settings: ProcessSettings): RemoteExecutors {
  return {
    refuse: (plans) => validatePlansForProcesses(plans, settings),
    idleText: settings.start ? 'nothing ran on the hosts' : 'no host was started',
    async createExecutor(onStarting) {
      // Imported lazily, because loading the host client takes longer than many in-memory simulations take to run.
      const { createProcessExecutor } = await import('./process-executor.ts');
      return createProcessExecutor(settings, onStarting);
    },
  };
}

/**
 * Rejects plans that cannot run on processes, before anything is started or written.
 *
 * @throws GossipError `input`
 */
export function validatePlansForProcesses(
  plans: readonly SimulationPlan[],
  settings: ProcessSettings,
): void {
  for (const plan of plans) {
    const orLive = msg`add ${setting({ live: true })} to measure it with real clocks, or `;
    rejectUnsplittable(
      plan,
      msg`${plan.timedKind ? orLive : ''}simulate it in memory by using "gossip run" without ${setting({ on: 'processes' })}, ${setting('nodesPerHost')} and ${setting('hosts')}`,
    );
    if (plan.spec.live) validateLiveSharing(plan, settings);
  }
  for (const { name, algorithm, aggregate, schedule, graphs } of plans) {
    const isFixed = algorithm.memory === 'none' && algorithm.strategy.learning === undefined;
    if (schedule === 'synchronous' && aggregate === 'mean' && !isFixed) {
      throw inputError(
        msg`${name}: hosts in several processes cannot run ${algorithm.name} with ${setting({ schedule })} and ${setting({ aggregate })}: this algorithm picks partners based on earlier contacts, so no single host can work out how many contacts each node has in a round. Choose another schedule or aggregate, or use ${setting({ on: 'memory' })}`,
      );
    }
    for (const { source } of graphs) {
      const count = processesFor(source.graph.nodeCount, settings);
      if (settings.start === undefined) checkOpenFileLimit(count);
    }
  }
}

function validateLiveSharing({ name, graphs }: SimulationPlan, settings: ProcessSettings): void {
  const { nodesPerHost, processes, runsAtOnce, start } = settings;
  if ((runsAtOnce ?? 1) > 1) {
    throw inputError(
      msg`${setting('runsAtOnce')} cannot be combined with ${setting('live')}, because concurrent live runs would delay each other: remove ${setting('runsAtOnce')}`,
    );
  }
  for (const { source } of graphs) {
    const count = Math.min(processes ?? Infinity, Math.ceil(source.graph.nodeCount / nodesPerHost));
    if (count <= MAX_LIVE_HOSTS) continue;
    const fix = start
      ? msg`list fewer ${setting('hosts')}`
      : msg`use ${setting({ processes: MAX_LIVE_HOSTS })} or fewer`;
    throw inputError(
      msg`${name} would have ${count} processes, but a live run can have at most ${MAX_LIVE_HOSTS}: ${fix}`,
    );
  }
}

/**
 * Number of file descriptors that the parent needs for each child process: three standard streams and one connection.
 */
const FILES_PER_CHILD = 4;
/** File descriptors reserved for files that are open briefly, such as results that are being written. */
const RESERVED_FILES = 20;

/**
 * Checks that this process's open file limit is high enough for the given number of child processes. Does nothing
 * unless the system reports its limit (Linux).
 *
 * @throws GossipError `input`
 */
export function checkOpenFileLimit(processes: number): void {
  if (process.platform !== 'linux') return;
  const limit = readOpenFileLimit();
  const needed = readdirSync('/proc/self/fd').length + RESERVED_FILES + FILES_PER_CHILD * processes;
  if (needed <= limit) return;
  throw inputError(
    msg`starting ${processes} processes needs about ${needed} open files in this process, but the limit is ${limit}: raise the limit (ulimit -n ${needed}), or use fewer processes with ${setting('processes')}`,
  );
}
