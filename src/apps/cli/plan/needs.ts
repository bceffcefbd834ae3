import { availableParallelism } from 'node:os';
import { memoryRoom } from '../../../base/runtime/memory.ts';
import { refuseOnProcesses } from '../../../cluster/index.ts';
import {
  type Limits,
  liveTimeText,
  type Needs,
  needsOf,
  type SimulationSizes,
  sizesOf,
  type Way,
} from '../../../simulation/estimate/index.ts';
import { createMeasurer } from '../../../simulation/index.ts';
import type {
  HistoryKind,
  PlannedSimulation,
  SimulationPlan,
} from '../../../simulation/plan/index.ts';
import { tryInTime, tryRounds } from '../../../simulation/run/pilot-run.ts';
import { deploymentOf } from '../flags/on-kubernetes-flags.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import { processesOf, type WhereFlags } from '../run.ts';

/** A simulation and where it will run. */
export interface Planned {
  readonly plan: SimulationPlan;
  readonly way: Way;
}

/** Determines where each of these simulations will run. Throws GossipError `input` if any of them cannot run there. */
export function waysOf(
  asked: readonly PlannedSimulation[],
  flags: WhereFlags & Pick<RunFlags, 'jobs'>,
): Planned[] {
  if (flags.on === 'kubernetes') {
    return asked.map((one) => ({
      plan: one.plan,
      way: { on: 'kubernetes', deployment: deploymentOf(one, flags) },
    }));
  }
  const plans = asked.map(({ plan }) => plan);
  const way = localWay(plans, flags);
  return plans.map((plan) => ({ plan, way }));
}

/** Determines how simulations will run on this machine. Throws the same errors as `waysOf`. */
export function localWay(
  plans: readonly SimulationPlan[],
  flags: WhereFlags & Pick<RunFlags, 'jobs'>,
): Way {
  const settings = processesOf(plans, flags, () => {});
  if (settings === null) return { on: 'memory', jobs: flags.jobs };
  refuseOnProcesses(plans, settings);
  const { nodesPerHost, processes, runsAtOnce } = settings;
  return { on: 'processes', cores: availableParallelism(), nodesPerHost, processes, runsAtOnce };
}

/** Estimates the resources that each simulation needs, from pilot runs in memory. */
export async function* needsOfEach(
  all: readonly Planned[],
  {
    jobs,
    sample = null,
    history = null,
  }: {
    readonly jobs: number;
    readonly sample?: number | null;
    readonly history?: HistoryKind | null;
  },
  limits: Limits,
): AsyncGenerator<Planned & { readonly sizes: SimulationSizes; readonly needs: Needs }> {
  const measurer = createMeasurer({ jobs, exact: true, sample, notice: () => {} });
  for (const { plan, way } of all) {
    const guessed = sizesOf(plan, history);
    const sizes = plan.timedKind ? await tryInTime(plan, guessed, measurer) : guessed;
    const rounds = plan.timedKind ? undefined : await tryRounds(plan, measurer);
    const needs = needsOf(sizes, way, limits, rounds);
    const notes = [liveTimeText([plan]) ?? [], needs.notes].flat();
    yield { plan, way, sizes, needs: { ...needs, notes } };
  }
}

/** The flags that describe the available capacity. */
export interface RoomFlags {
  readonly mostPods?: number;
  readonly machines?: number;
  readonly cpu?: number;
  readonly memory?: number;
}

/** The flags that limit the capacity of a cluster, each with its spelling on the command line. */
const ROOM_GIVEN = [
  ['mostPods', '--most-pods'],
  ['cpu', '--cpu'],
  ['memory', '--memory'],
] as const;

/** Returns the available capacity, and the sentences to print if a simulation fits. */
export async function roomOf(
  flags: WhereFlags & RoomFlags,
): Promise<{ limits: Limits; fits: string }> {
  const { on, mostPods: pods, machines, cpu, memory } = flags;
  if (on !== 'kubernetes')
    return { limits: memory === undefined ? memoryRoom() : { memory }, fits: 'It fits.' };
  // Imported lazily, because the module is large.
  const { roomInCluster } = await import('./cluster.ts');
  const found = await roomInCluster(flags);
  const given = ROOM_GIVEN.filter(([flag]) => flags[flag] !== undefined).map(
    ([, written]) => written,
  );
  const fits = given.length === 0 ? [] : [`It fits the limits of ${given.join(', ')}.`];
  const limits = { pods, machines, cpu, memory, ...found.limits };
  return { limits, fits: [...fits, found.fits].join(' ') };
}
