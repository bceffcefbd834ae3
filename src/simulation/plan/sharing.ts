import { inputError } from '../../base/errors/index.ts';
import type { SimulationPlan } from './plan.ts';

/** Minimum nodes times runs for which threads save time. */
export const FEW_EXCHANGES = 2_000_000;
/** How many of them an event of a run in time counts. */
export const EXCHANGES_AN_EVENT = 2;

/** How nodes and runs are distributed over processes. */
export interface Sharing {
  readonly nodesPerHost: number;
  /** Number of processes for the hosts; null for one process per host. */
  readonly processes: number | null;
  /** Number of runs to play at once; null for the fastest number. */
  readonly runsAtOnce: number | null;
}

/** Maximum number of processes by default. More could exceed the memory of the machine. */
const MOST_PROCESSES = 256;
/** Maximum number of runs at once. Waking a process costs more than its work for one run, so several runs save time. */
export const RUNS_AT_ONCE = 32;
/** Nodes times runs with which a process always has work. */
const ENOUGH_NODES = 500;
/** Maximum nodes times runs that each process plans ahead by default. */
const MOST_PLANNED = 400_000;

/** Returns the number of processes for a graph. Throws GossipError `input` if it is too high to be intended. */
export function processesFor(nodeCount: number, { nodesPerHost, processes }: Sharing): number {
  const hosts = Math.ceil(nodeCount / nodesPerHost);
  if (processes !== null) return Math.min(processes, hosts);
  if (hosts <= MOST_PROCESSES) return hosts;
  throw inputError(
    `${nodeCount} nodes with ${nodesPerHost} per host need ${hosts} processes, more than the default limit of ${MOST_PROCESSES}: raise --nodes-per-host, or set --processes`,
  );
}

/**
 * Throws GossipError `input` for a simulation in time, unless it is live: its runs cannot be split among hosts.
 *
 * @param fix how to play it instead
 */
export function refuseTimeOnHosts({ name, timedKind, spec }: SimulationPlan, fix: string): void {
  if (timedKind === undefined || spec.live) return;
  throw inputError(`${name} is played in time, so hosts cannot share the nodes of a run: ${fix}`);
}

/** Returns the number of runs to play at once. By default it is lower the more nodes a process has. */
export function runsFor(nodeCount: number, settings: Sharing): number {
  if (settings.runsAtOnce !== null) return settings.runsAtOnce;
  const inHand = (ENOUGH_NODES * processesFor(nodeCount, settings)) / nodeCount;
  const most = Math.min(RUNS_AT_ONCE, inHand, MOST_PLANNED / nodeCount);
  return Math.max(1, Math.floor(most));
}
