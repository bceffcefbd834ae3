import { MIN_WORK_FOR_THREADS } from '../plan/index.ts';
import {
  NODE_SERVICE,
  OPERATOR,
  POD_WARM_UP,
  START_HOST,
  START_POD,
  START_PROGRAM,
} from './costs.ts';
import { workOfTimedRun } from './events.ts';
import type { GraphSizes, SimulationSizes } from './sizes.ts';
import {
  configureSeconds,
  type HostSizes,
  measureSeconds,
  readSeconds,
  runInMemory,
  runOnHosts,
  storeSeconds,
  wallSeconds,
} from './work.ts';

/** The estimated time of a simulation by phase, in seconds. */
export interface TimeNeeds {
  /** Starting the program, its processes or its pods. */
  readonly starting: number;
  /** Reading graphs, and computing measures and weights. In a cluster, this overlaps with starting the hosts. */
  readonly measuring: number;
  /** Sending graphs and settings to the hosts, which happens once per execution. 0 if the simulation uses no hosts. */
  readonly configuring: number;
  readonly playing: number;
  readonly storing: number;
  /** The total time, which is less than the sum if phases overlap. */
  readonly total: number;
}

/**
 * Scales a time to a machine that is `slowdown` times as slow as costs.ts assumes. Live runs follow the clock, so they
 * take the same time on every machine.
 */
export function scaleTime(time: TimeNeeds, slowdown: number, isLive: boolean): TimeNeeds {
  const running = time.playing * (isLive ? 1 : slowdown);
  return {
    starting: time.starting * slowdown,
    measuring: time.measuring * slowdown,
    configuring: time.configuring * slowdown,
    playing: running,
    storing: time.storing * slowdown,
    total: (time.total - time.playing) * slowdown + running,
  };
}

/** Returns how many of `jobs` threads a simulation has enough work for. */
export function threadsWorthStarting(sizes: SimulationSizes, jobs: number): number {
  const runs = sizes.executions * sizes.repetitions;
  const rounds = 1 + (sizes.earlierRounds ?? 0);
  const work =
    runs * sum(sizes, ({ nodes, inTime }) => (inTime ? workOfTimedRun(inTime) : nodes * rounds));
  return work > MIN_WORK_FOR_THREADS ? Math.min(jobs, runs * sizes.graphs.length) : 1;
}

/**
 * Estimates the time of a simulation that runs in a single process, with up to `jobs` threads.
 *
 * @param rounds the rounds per run, by graph
 */
export function timeInMemory(
  sizes: SimulationSizes,
  rounds: readonly number[],
  jobs: number,
): TimeNeeds {
  const threads = threadsWorthStarting(sizes, jobs);
  const load = sizes.graphs.reduce((max, { inTime }) => Math.max(max, inTime?.loadSeconds ?? 0), 0);
  // Worker threads start after the main thread has loaded the program and the protocol, and load both again.
  const starting = (START_PROGRAM + load) * (threads > 1 ? 2 : 1);
  const measuring = measuringAll(sizes, jobs);
  const { playing, storing } = inMemory(sizes, rounds, 'folder');
  // Worker threads simulate while the main thread writes results.
  const busy = threads > 1 ? Math.max(playing / threads, storing) : playing + storing;
  const total = starting + measuring + busy;
  return { starting, measuring, configuring: 0, playing: playing / threads, storing, total };
}

/**
 * Estimates the time on processes of this machine.
 *
 * @param shares how each graph is divided among the processes
 */
export function timeOnProcesses(
  sizes: SimulationSizes,
  rounds: readonly number[],
  shares: readonly HostSizes[],
  cores: number,
): TimeNeeds {
  let starting = START_PROGRAM;
  // The processes of node services serve all graphs.
  if (shares[0].areNodeServices)
    starting += Math.max(...shares.map(({ processes }) => processes)) * NODE_SERVICE.start;
  for (const [index, { processes, areNodeServices }] of shares.entries()) {
    if (areNodeServices) starting += sizes.graphs[index].nodes * NODE_SERVICE.startNode;
    // The hosts of the previous graph are reused if this graph needs the same number of processes.
    else if (processes !== shares[index - 1]?.processes) starting += processes * START_HOST;
  }
  const measuring = measuringAll(sizes, cores);
  const work = onHosts(sizes, rounds, shares, cores, 'folder');
  const { configuring, playing, storing } = work;
  return {
    starting,
    measuring,
    ...work,
    total: starting + measuring + configuring + playing + storing,
  };
}

/**
 * Estimates the time on host pods.
 *
 * @param shares how each graph is divided among the pods
 * @param cores the cores per machine
 */
export function timeOnPods(
  sizes: SimulationSizes,
  rounds: readonly number[],
  shares: readonly HostSizes[],
  machines: number,
  cores: number,
): TimeNeeds {
  const starting = shares.reduce(
    (sum, { processes }) => sum + podSeconds(processes + 1, machines),
    0,
  );
  // Each graph gets its own runner pod. Every runner computes the measures of all graphs, because the manifest contains
  // the measures of every graph.
  const measuring = shares.length * measuringAll(sizes, 1);
  const { playing, storing, ...work } = onHosts(sizes, rounds, shares, machines * cores, 'minio');
  const first = shares.reduce((sum, { processes }) => sum + processes * POD_WARM_UP, 0);
  const configuring = work.configuring + first / (machines * cores);
  const total = Math.max(starting, measuring) + configuring + playing + storing;
  return { starting, measuring, configuring, playing, storing, total };
}

/**
 * Estimates the time on worker pods.
 *
 * @param cores the cores per machine
 */
export function timeOnWorkers(
  sizes: SimulationSizes,
  rounds: readonly number[],
  workers: number,
  machines: number,
  cores: number,
): TimeNeeds {
  const atOnce = Math.min(workers, machines * cores);
  const starting = podSeconds(workers, machines);
  const measuring = (measuringAll(sizes, 1) * workers) / atOnce;
  const { playing, storing } = inMemory(sizes, rounds, 'minio');
  const total = starting + measuring + (playing + storing) / atOnce;
  return {
    starting,
    measuring,
    configuring: 0,
    playing: playing / atOnce,
    storing: storing / atOnce,
    total,
  };
}

function podSeconds(pods: number, machines: number): number {
  return OPERATOR + START_POD.first + (pods * START_POD.each) / machines;
}

function inMemory(sizes: SimulationSizes, rounds: readonly number[], where: 'folder' | 'minio') {
  const runs = sizes.executions * sizes.repetitions;
  return {
    playing: sum(sizes, (graph, index) => runs * runInMemory(sizes, graph, rounds[index])),
    storing: sum(sizes, (graph, index) => runs * storeSeconds(sizes, graph, rounds[index], where)),
  };
}

function onHosts(
  sizes: SimulationSizes,
  rounds: readonly number[],
  shares: readonly HostSizes[],
  cores: number,
  where: 'folder' | 'minio',
) {
  const { executions, repetitions, live } = sizes;
  const runs = executions * repetitions;
  return {
    configuring: sum(
      sizes,
      (graph, index) =>
        wallSeconds(configureSeconds(graph, sizes, shares[index]), cores) * executions,
    ),
    playing: sum(
      sizes,
      (graph, index) =>
        (live?.seconds ??
          wallSeconds(runOnHosts(sizes, graph, rounds[index], shares[index]), cores)) * runs,
    ),
    storing: sum(sizes, (graph, index) => runs * storeSeconds(sizes, graph, rounds[index], where)),
  };
}

function measuringAll(sizes: SimulationSizes, threads: number): number {
  return sum(sizes, (graph) => readSeconds(graph) + measureSeconds(sizes, graph, threads));
}

function sum(
  { graphs }: SimulationSizes,
  of: (graph: GraphSizes, index: number) => number,
): number {
  return graphs.reduce((total, graph, index) => total + of(graph, index), 0);
}
