import { readdirSync, readFileSync } from 'node:fs';
import { inputError } from '../../base/errors/index.ts';
import { MOST_LIVE_HOSTS } from '../../model/time/settings.ts';
import {
  processesFor,
  refuseTimeOnHosts,
  type SimulationPlan,
} from '../../simulation/plan/index.ts';
import type { RemotePlayers } from '../../simulation/run/run-options.ts';
import type { ProcessSettings } from './process-player.ts';

/** Returns the backend through which the runner executes runs on hosts in separate processes. */
export function onProcesses(settings: ProcessSettings): RemotePlayers {
  return {
    refuse: (plans) => refuseOnProcesses(plans, settings),
    async createPlayer() {
      // Imported lazily, because loading the host client takes longer than many in-memory simulations take to run.
      const { createProcessPlayer } = await import('./process-player.ts');
      return createProcessPlayer(settings);
    },
  };
}

/**
 * Rejects plans that cannot run on processes, before anything is started or written.
 *
 * @throws GossipError `input`
 */
export function refuseOnProcesses(
  plans: readonly SimulationPlan[],
  settings: ProcessSettings,
): void {
  for (const plan of plans) {
    refuseTimeOnHosts(
      plan,
      'add --live to measure it with real clocks, or use gossip run without --on processes, --nodes-per-host and --hosts',
    );
    if (plan.spec.live) refuseLiveSharing(plan, settings);
  }
  for (const { name, algorithm, aggregate, schedule, graphs } of plans) {
    const isFixed = algorithm.memory === 'none' && algorithm.strategy.learning === undefined;
    if (schedule === 'synchronous' && aggregate === 'mean' && !isFixed) {
      throw inputError(
        `${name}: hosts in several processes cannot run ${algorithm.name} with schedule synchronous and aggregate mean: its choice of partners depends on earlier contacts, so no single host can count the contacts in a round. Choose another schedule or aggregate, or --on memory`,
      );
    }
    for (const { source } of graphs) {
      const count = processesFor(source.graph.nodeCount, settings);
      if (settings.start === undefined) refuseWithoutFiles(count);
    }
  }
}

function refuseLiveSharing({ name, graphs }: SimulationPlan, settings: ProcessSettings): void {
  const { nodesPerHost, processes, runsAtOnce, start } = settings;
  if ((runsAtOnce ?? 1) > 1) {
    throw inputError(
      '--runs-at-once cannot be combined with --live, because concurrent live runs would delay each other: remove --runs-at-once',
    );
  }
  for (const { source } of graphs) {
    const count = Math.min(processes ?? Infinity, Math.ceil(source.graph.nodeCount / nodesPerHost));
    if (count <= MOST_LIVE_HOSTS) continue;
    const fix = start ? 'list fewer --hosts' : `use --processes ${MOST_LIVE_HOSTS} or fewer`;
    throw inputError(
      `${name} would have ${count} processes, but a live run has at most ${MOST_LIVE_HOSTS}: ${fix}`,
    );
  }
}

/** Number of file descriptors that the parent needs for each child process: three standard streams and one connection. */
const FILES_EACH = 4;
/** File descriptors reserved for files that are open briefly, such as results that are being written. */
const FILES_AT_TIMES = 20;

/**
 * Checks that this process's open file limit is high enough for the given number of child processes. Does nothing
 * unless the system reports its limit (Linux).
 *
 * @throws GossipError `input`
 */
export function refuseWithoutFiles(processes: number): void {
  if (process.platform !== 'linux') return;
  const limits = readFileSync('/proc/self/limits', 'utf8');
  const most = Number(/^Max open files +(\d+)/m.exec(limits)?.[1] ?? Number.POSITIVE_INFINITY);
  const needed = readdirSync('/proc/self/fd').length + FILES_AT_TIMES + FILES_EACH * processes;
  if (needed <= most) return;
  throw inputError(
    `${processes} processes need about ${needed} open files here, but the limit is ${most}: raise it (ulimit -n ${needed}), or use fewer processes with --processes P`,
  );
}
