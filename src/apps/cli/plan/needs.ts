import { availableParallelism } from 'node:os';
import { type Message, render } from '../../../base/errors/index.ts';
import { readSources } from '../../../base/plugins/sources.ts';
import { getMemoryLimits } from '../../../base/runtime/memory.ts';
import { toGeneratedResource } from '../../../graph/formats/index.ts';
import { resolveModuleFields } from '../../../kubernetes/submit/module.ts';
import {
  chooseDeployment,
  computeSimulationSizes,
  type ExecutionTarget,
  estimateNeeds,
  hasUnknownQueues,
  type Limits,
  liveTimeText,
  measureSlowdown,
  type Needs,
  type SimulationSizes,
  scaleTime,
} from '../../../simulator/estimate/index.ts';
import { createMeasurer } from '../../../simulator/index.ts';
import type { HistoryKind } from '../../../simulator/manifests/index.ts';
import type {
  PlannedSimulation,
  SimulationPlan,
  SimulationRequest,
} from '../../../simulator/plan/index.ts';
import { estimateRoundsByPilot, estimateTimedByPilot } from '../../../simulator/run/pilot-run.ts';
import { resolveDeployment } from '../flags/on-kubernetes-flags.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import { spellForCommand } from '../program/running-command.ts';
import { resolveExecutors, resolveProcessSettings, type WhereFlags } from '../run/command.ts';
import { findNodeDeployment, packLocalNodes } from '../run/on-node-services.ts';

/** A simulation and where it will run. */
export interface Planned {
  readonly plan: SimulationPlan;
  readonly way: ExecutionTarget;
}

/** Determines where each of these simulations will run. Throws GossipError `input` if any of them cannot run there. */
export function resolvePlacements(
  requested: readonly PlannedSimulation[],
  flags: WhereFlags & Pick<RunFlags, 'jobs'>,
  { quotas }: Limits,
): Planned[] {
  if (flags.on === 'kubernetes') {
    return requested.map((planned) => {
      const { plan } = planned;
      const fields = { ...resolveDeployment(planned, flags), ...resolveModuleFields(planned) };
      const isGenerated =
        plan.spec.nodes !== undefined ||
        plan.graphs.some(({ given }) => toGeneratedResource(given));
      // Of these limits, the operator is sure to know only the quotas.
      const deployment = chooseDeployment(plan, fields, { quotas }, isGenerated);
      return { plan, way: { on: 'kubernetes', deployment: { ...fields, deployment } } };
    });
  }
  const way = resolveLocalPlacement(requested, flags);
  return requested.map(({ plan }) => ({ plan, way }));
}

/** Determines how simulations will run on this machine. Throws the same errors as `resolvePlacements`. */
export function resolveLocalPlacement(
  requests: readonly SimulationRequest[],
  flags: WhereFlags & Pick<RunFlags, 'jobs'>,
): ExecutionTarget {
  const plans = requests.map(({ plan }) => plan);
  const local = { on: 'processes', cores: availableParallelism() } as const;
  const deployment = findNodeDeployment(requests, flags);
  if (deployment !== null) {
    const { nodesPerHost } = packLocalNodes(plans, deployment);
    return { ...local, nodesPerHost, processes: null, runsAtOnce: 1, areNodeServices: true };
  }
  resolveExecutors(requests, flags, () => {})?.refuse(plans);
  const settings = resolveProcessSettings(plans, flags, () => {});
  if (settings === null) return { on: 'memory', jobs: flags.jobs };
  const { nodesPerHost, processes, runsAtOnce } = settings;
  return { ...local, nodesPerHost, processes, runsAtOnce };
}

/**
 * Estimates the resources that each simulation needs. The estimates are based on pilot runs, which are simulated in
 * memory and not stored. Times on this machine are scaled to its measured speed.
 */
export async function* estimateEach(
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
  spell = spellForCommand,
): AsyncGenerator<Planned & { readonly sizes: SimulationSizes; readonly needs: Needs<string> }> {
  const toText = (message: Message) => render(message, spell);
  const measurer = createMeasurer({ jobs, exact: true, sample, notice: () => {} });
  const here = all.some(({ way }) => way.on !== 'kubernetes') ? measureSlowdown() : 1;
  for (const { plan, way } of all) {
    const slowdown = way.on === 'kubernetes' ? 1 : here;
    const guessed = {
      ...computeSimulationSizes(plan, history),
      codeBytes: await listCodeBytes(plan),
    };
    const sizes = plan.timedKind
      ? await estimateTimedByPilot(plan, guessed, measurer, slowdown)
      : guessed;
    const rounds = plan.timedKind ? undefined : await estimateRoundsByPilot(plan, measurer);
    const needs = estimateNeeds(sizes, way, limits, rounds);
    const uncounted = plan.protocol.isExecutable
      ? `each node also runs one process of ${plan.protocol.name}, which the figures for processes and memory do not include`
      : [];
    const unknown = hasUnknownQueues(sizes)
      ? 'no pilot run finished, so it is unknown how much data queues in the uplinks, and a run may need more memory'
      : [];
    const notes = [liveTimeText([plan]) ?? [], uncounted, unknown, needs.notes.map(toText)].flat();
    const problems = needs.problems.map(toText);
    const time = scaleTime(needs.time, slowdown, sizes.live !== undefined);
    yield { plan, way, sizes, needs: { ...needs, problems, time, notes } };
  }
}

/** Returns the sizes of the files of a custom protocol, which timed results store. */
async function listCodeBytes({ protocol, timedKind }: SimulationPlan): Promise<number[]> {
  if (protocol.sha256 === null || timedKind === undefined) return [];
  const { entry, imports } = await readSources(protocol.file);
  return [entry, ...imports.values()].map(({ bytes }) => bytes.length);
}

/** The flags that describe the available capacity. */
export interface CapacityFlags {
  readonly maxPods?: number;
  readonly machines?: number;
  readonly cpu?: number;
  readonly memory?: number;
}

/** The flags that limit the capacity of a cluster, each with its spelling on the command line. */
const CAPACITY_FLAGS = [
  ['maxPods', '--max-pods'],
  ['cpu', '--cpu'],
  ['memory', '--memory'],
] as const;

/** Returns the available capacity, and the sentences to print if a simulation fits. */
export async function resolveCapacity(
  flags: WhereFlags & CapacityFlags,
): Promise<{ limits: Limits; fits: string }> {
  const { on, maxPods: pods, machines, cpu, memory } = flags;
  if (on !== 'kubernetes')
    return { limits: memory === undefined ? getMemoryLimits() : { memory }, fits: 'It fits.' };
  // Imported lazily, because the module is large.
  const { readKubernetesCapacity } = await import('./kubernetes-capacity.ts');
  const found = await readKubernetesCapacity(flags);
  const given = CAPACITY_FLAGS.filter(([flag]) => flags[flag] !== undefined).map(
    ([, written]) => written,
  );
  const fits = given.length === 0 ? [] : [`It fits the limits of ${given.join(', ')}.`];
  const limits = { pods, machines, cpu, memory, ...found.limits };
  return { limits, fits: [...fits, found.fits].join(' ') };
}
