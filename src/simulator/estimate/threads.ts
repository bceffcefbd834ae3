/** Decides before a simulation starts whether its runs fit in memory, and in how many threads. */
import { inputError } from '../../base/errors/index.ts';
import { getMemoryLimits } from '../../base/runtime/memory.ts';
import { plannedSetup, type SimulationPlan } from '../plan/plan.ts';
import { WORKER } from './costs.ts';
import { guessEvents } from './events.ts';
import { findHeapProblem, mayExceedHeap } from './heap.ts';
import { declaredCost } from './protocol-cost.ts';
import {
  computeViewSizes,
  estimateRunHeap,
  findViewsProblem,
  threadsFor,
  type ViewSizes,
  viewBytes,
} from './views.ts';

/**
 * Every machine is assumed to have at least this many bytes of memory available. If a run needs less than this, the
 * actual available memory is not queried.
 */
const ASSUMED_AVAILABLE_BYTES = 2 ** 28;

/**
 * Returns how many threads, at most `jobs`, can execute the runs of these plans concurrently.
 *
 * @param getAvailableMemory returns the available memory
 * @throws GossipError `input` if even a single run cannot fit
 */
export function threadsThatFit(
  plans: readonly SimulationPlan[],
  jobs: number,
  getAvailableMemory = getMemoryLimits,
): number {
  let threads = jobs;
  for (const plan of plans) {
    const sizes = computeViewSizes(plan);
    checkFit(plan, sizes, getAvailableMemory);
    const external = guessExternalBytes(plan, sizes);
    if (sizes === undefined && external === 0) continue;
    const bytesWith = (count: number) =>
      (sizes ? viewBytes(sizes, countNodes(plan), count) : WORKER.process) + count * external;
    if (bytesWith(threads) > ASSUMED_AVAILABLE_BYTES)
      threads = threadsFor(bytesWith, threads, getAvailableMemory().memory);
  }
  return threads;
}

/** Throws GossipError `input` if any of these plans has a run that cannot fit on this machine. */
export function rejectTooLarge(
  plans: readonly SimulationPlan[],
  getAvailableMemory = getMemoryLimits,
): void {
  for (const plan of plans) checkFit(plan, computeViewSizes(plan), getAvailableMemory);
}

function checkFit(
  plan: SimulationPlan,
  sizes: ViewSizes | undefined,
  getAvailableMemory: typeof getMemoryLimits,
): void {
  const nodes = countNodes(plan);
  // Skip the heap check for a live run, because its nodes run in other processes.
  const heap = plan.spec.live ? undefined : estimateRunHeap(plan);
  const isLarge =
    mayExceedHeap(heap) || (sizes && viewBytes(sizes, nodes) > ASSUMED_AVAILABLE_BYTES);
  const room = isLarge ? getAvailableMemory() : { memory: Infinity };
  const problem = (sizes && findViewsProblem(sizes, nodes, room)) ?? findHeapProblem(heap, room);
  if (problem !== null) throw inputError(problem, { field: 'spec.nodes', reason: 'DoesNotFit' });
}

/** Returns the number of nodes of a plan's largest graph. */
function countNodes({ graphs }: SimulationPlan): number {
  return Math.max(0, ...graphs.map(({ source }) => source.graph.nodeCount));
}

/** Estimates the most bytes that a thread holds outside the heap. */
function guessExternalBytes(plan: SimulationPlan, views?: ViewSizes): number {
  const cost = declaredCost(plan);
  if (!cost.externalBytes) return 0;
  const guesses = plan.graphs.map((graph) => guessEvents(plannedSetup(plan, graph), views, cost));
  return Math.max(0, ...guesses.map(({ externalBytes }) => externalBytes!));
}
