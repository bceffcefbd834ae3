import { inputError, type Message, msg, setting } from '../../base/errors/index.ts';
import { explainUnsplittable } from '../requests/deployment.ts';
import type { SimulationPlan } from './plan.ts';

/**
 * The amount of work above which worker threads save time. Work is measured as the number of nodes times the number of
 * runs.
 */
export const MIN_WORK_FOR_THREADS = 2_000_000;
/** The cost of one event in a timed run, in the units of work that `MIN_WORK_FOR_THREADS` uses. */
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
 * Maximum number of concurrent runs. Running several at once saves time, because waking a process costs more than the
 * work that it does for a single run.
 */
export const MAX_CONCURRENT_RUNS = 32;
/** A process is fully busy once (nodes in the process) × (concurrent runs) reaches this value. */
const SATURATING_NODES = 500;
/**
 * The default number of concurrent runs is limited so that (nodes in the graph) × (concurrent runs) does not exceed
 * this value. That product is the number of nodes for which each process plans ahead.
 */
const MAX_PLANNED_NODES = 400_000;

/**
 * Returns the number of processes for a graph. Throws GossipError `input` if `processes` is not set and one process per
 * host would exceed `MAX_PROCESSES`.
 */
export function processesFor(nodeCount: number, { nodesPerHost, processes }: Sharing): number {
  const hosts = Math.ceil(nodeCount / nodesPerHost);
  if (processes !== null) return Math.min(processes, hosts);
  if (hosts <= MAX_PROCESSES) return hosts;
  throw inputError(
    msg`${nodeCount} nodes, at ${nodesPerHost} per host, need ${hosts} processes, more than the default limit of ${MAX_PROCESSES}: raise ${setting('nodesPerHost')}, or set ${setting('processes')}`,
  );
}

/**
 * Throws GossipError `input` for a simulation whose runs cannot be split among hosts.
 *
 * @param fix how to run the simulation instead
 */
export function rejectUnsplittable({ name, spec }: SimulationPlan, fix: Message): void {
  const reason = explainUnsplittable(spec);
  if (reason === null) return;
  throw inputError(
    msg`${name} ${reason}, so the nodes of a run cannot be split among hosts: ${fix}`,
  );
}

/** Returns the number of concurrent runs. By default, it decreases as the number of nodes per process grows. */
export function concurrentRunsFor(nodeCount: number, settings: Sharing): number {
  if (settings.runsAtOnce !== null) return settings.runsAtOnce;
  const runsToSaturate = (SATURATING_NODES * processesFor(nodeCount, settings)) / nodeCount;
  const limit = Math.min(MAX_CONCURRENT_RUNS, runsToSaturate, MAX_PLANNED_NODES / nodeCount);
  return Math.max(1, Math.floor(limit));
}
