import { inputError } from '../../base/errors/index.ts';
import type { SimulationPlan } from './plan.ts';

/** The minimum amount of work, in nodes × runs, at which threads save time. */
export const MIN_WORK_FOR_THREADS = 2_000_000;
/** How many units of that work (see `MIN_WORK_FOR_THREADS`) one event in a timed run counts as. */
export const WORK_PER_EVENT = 2;

/** How nodes and runs are distributed over processes. */
export interface Sharing {
  readonly nodesPerHost: number;
  /** Number of processes for the hosts; null for one process per host. */
  readonly processes: number | null;
  /** Number of concurrent runs; null to choose the fastest number automatically. */
  readonly runsAtOnce: number | null;
}

/** Default limit on the number of processes. More could exhaust the machine's memory. */
const MAX_PROCESSES = 256;
/**
 * Maximum number of concurrent runs. Waking a process costs more than its work for one run, so batching runs saves
 * time.
 */
export const MAX_CONCURRENT_RUNS = 32;
/** The number of nodes × concurrent runs that keeps one process busy. */
const SATURATING_NODES = 500;
/** Default limit on the nodes × runs that each process plans ahead. */
const MAX_PLANNED_NODES = 400_000;

/**
 * Returns the number of processes for a graph. Throws GossipError `input` if `processes` is not set and the result
 * would exceed the default limit.
 */
export function processesFor(nodeCount: number, { nodesPerHost, processes }: Sharing): number {
  const hosts = Math.ceil(nodeCount / nodesPerHost);
  if (processes !== null) return Math.min(processes, hosts);
  if (hosts <= MAX_PROCESSES) return hosts;
  throw inputError(
    `${nodeCount} nodes with ${nodesPerHost} per host need ${hosts} processes, more than the default limit of ${MAX_PROCESSES}: raise --nodes-per-host, or set --processes`,
  );
}

/**
 * Throws GossipError `input` for a timed simulation that is not live, because its runs cannot be split among hosts.
 *
 * @param fix how to run the simulation instead
 */
export function rejectTimedOnHosts({ name, timedKind, spec }: SimulationPlan, fix: string): void {
  if (timedKind === undefined || spec.live) return;
  throw inputError(
    `${name} is a timed simulation, so the nodes of a run cannot be split among hosts: ${fix}`,
  );
}

/** Returns the number of concurrent runs. By default, it decreases as the number of nodes per process grows. */
export function concurrentRunsFor(nodeCount: number, settings: Sharing): number {
  if (settings.runsAtOnce !== null) return settings.runsAtOnce;
  const runsToSaturate = (SATURATING_NODES * processesFor(nodeCount, settings)) / nodeCount;
  const limit = Math.min(MAX_CONCURRENT_RUNS, runsToSaturate, MAX_PLANNED_NODES / nodeCount);
  return Math.max(1, Math.floor(limit));
}
